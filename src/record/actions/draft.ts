// A draft of an action: one recorded request, the earlier ones that it keeps, and its fresh values.

import type { Call, Chosen, Issued, Slot } from './call.ts';
import { requestOf } from './routes.ts';

/** Each trial repeats the whole sequence, so a longer one would use up the sweep's time. */
export const STEPS_MAX = 32;

/** A number selects one of a slot's `sources`. */
export type Choice = 'recorded' | 'fresh' | 'rival' | number;

export interface Draft {
  readonly target: Call;
  /** Earlier requests that are kept, although the target uses none of their values. */
  readonly kept: readonly Call[];
  /** The requests that the targets of other routes turned out to need. */
  readonly needs: ReadonlyMap<Call, readonly Call[]>;
  /** Exceptions from the traced origins, by `fieldOf` or `useOf`. */
  readonly choices: Readonly<Record<string, Choice>>;
  /** The target is first sent with another value here, so that it has something to change. */
  readonly contrast?: Slot | 'flags';
  readonly reads?: readonly Call[];
}

export function fieldOf({ place, parent, key }: Slot, call: Call): string {
  return `${requestOf(call)} ${place} ${parent} ${key}`;
}

/** All routes that take a value from one place in a response for the same field agree on its meaning. */
export function useOf({ place, key }: Slot, { call, selector }: Issued): string {
  return JSON.stringify([requestOf(call), selector, place, key]);
}

export function isFresh(
  { slot, call }: Pick<Chosen, 'slot' | 'call'>,
  { choices }: Draft,
): boolean {
  return choices[fieldOf(slot, call)] !== 'recorded';
}

/** Undefined if the slot keeps its recorded value. */
export function originOf(slot: Slot, call: Call, draft: Draft): Slot['origin'] {
  const { origin, sources } = slot;
  if (origin !== undefined && origin.kind !== 'issued')
    return isFresh(origin, draft) ? origin : undefined;
  if (origin?.rival && draft.choices[useOf(slot, origin)] === 'rival') return origin.rival;
  const choice = draft.choices[fieldOf(slot, call)];
  if (choice === 'fresh') return origin ?? { kind: 'name', call, slot };
  return choice === 'recorded'
    ? undefined
    : (sources?.[typeof choice === 'number' ? choice : -1] ?? origin);
}

/** In recorded order, with the requests that supply values. The search stops above `STEPS_MAX`. */
export function sequenceOf(
  draft: Draft,
  calls: readonly Call[] = [draft.target, ...draft.kept],
): readonly Call[] {
  const sequence = new Set(calls);
  for (const call of sequence) {
    if (sequence.size > STEPS_MAX) break;
    for (const needed of draft.needs.get(call) ?? []) sequence.add(needed);
    for (const slot of call.slots) {
      const origin = (slot.origin ?? slot.sources) && originOf(slot, call, draft);
      sequence.add(origin?.call ?? call);
      if (origin?.kind !== 'issued') sequence.add(origin?.domain?.call ?? call);
    }
  }
  return [...sequence].sort((a, b) => a.index - b.index);
}

/** Why steps cannot send the sequence. */
export function obstacleOf(draft: Draft): string | undefined {
  const sequence = sequenceOf(draft);
  if (sequence.length > STEPS_MAX) return `it needs more than ${STEPS_MAX} requests`;
  const call = sequence.findLast(({ obstacle }) => obstacle);
  return call && call !== draft.target
    ? `it needs ${requestOf(call)}, but ${call.obstacle}`
    : call?.obstacle;
}
