// The other values that a replay can try in a request.

import type { Call, Slot } from './call.ts';
import { type Choice, type Draft, fieldOf, useOf } from './draft.ts';
import { isSecret, isSmall, isTrivial, REQUEST_KEY, TEXT_KEY } from './words.ts';

/**
 * Each field costs one of a search's 40 drafts, and a large form must leave some for the other
 * kinds of variation.
 */
const FIELDS_MAX = 5;

/** A value that looks new may name seeded data, such as a coupon, or have a strict format. */
export function withRecordedValues(draft: Draft, call: Call): readonly Draft[] {
  const slots = call.slots.filter(({ origin, key }) =>
    origin === undefined
      ? TEXT_KEY.test(key)
      : origin.kind !== 'issued' &&
        origin.call === call &&
        !origin.mayBeHandler &&
        !REQUEST_KEY.test(key),
  );
  const references = slots.filter(({ origin }) => origin?.kind === 'reference');
  return choosing(draft, call, 'recorded', [references, ...singly(slots), slots]);
}

/** Any other value may have to be unique. */
export function withFreshValues(draft: Draft, call: Call, withNumbers: boolean): readonly Draft[] {
  const slots = call.slots.filter(
    ({ origin, place, key, text }) =>
      !origin &&
      !isTrivial(text) &&
      (place === 'header' ? /^x-|key|id$/.test(key) : place === 'body' || place === 'query'),
  );
  // A plain word is more often one of a few allowed values.
  const texts = slots.filter(({ text }) => !isSmall(text));
  const unusual = texts.filter((slot) => /[^a-z_]/i.test(slot.text) && !isSecret(slot));
  const ranked = new Set([...unusual, ...texts, ...(withNumbers ? slots : [])]);
  return choosing(draft, call, 'fresh', [...singly([...ranked]), unusual]);
}

export function withRivals(draft: Draft, { slots }: Call): readonly Draft[] {
  return slots.flatMap((slot): Draft | [] =>
    slot.origin?.kind === 'issued' && slot.origin.rival
      ? { ...draft, choices: { ...draft.choices, [useOf(slot, slot.origin)]: 'rival' } }
      : [],
  );
}

/** A small number may be the id in any response that has it, or in none. */
export function withOtherIds(draft: Draft, call: Call): readonly Draft[] {
  const slots = call.slots.filter(({ text, sources }) => isSmall(text) && sources?.length);
  const [traced, untraced] = [
    slots.filter(({ origin }) => origin),
    slots.filter(({ origin }) => !origin),
  ];
  return [
    ...choosing(draft, call, 0, [...singly(untraced), untraced]),
    ...([1, 2, 'recorded'] as const).flatMap((choice) =>
      choosing(draft, call, choice, singly(traced)),
    ),
  ];
}

/** An update changes nothing if the row already has its values. */
export function withContrasts(draft: Draft): readonly Draft[] {
  const { slots, exchange } = draft.target;
  const fields = slots.filter(
    (slot) => slot.place === 'body' && slot.origin?.kind !== 'issued' && !isSecret(slot),
  );
  const flags = /\b(true|false)\b/.test(String(exchange.body)) ? (['flags'] as const) : [];
  return [...fields.slice(0, FIELDS_MAX), ...flags].map((contrast) => ({ ...draft, contrast }));
}

function singly(slots: readonly Slot[]): readonly Slot[][] {
  return slots.slice(0, FIELDS_MAX).map((slot) => [slot]);
}

function choosing(
  draft: Draft,
  call: Call,
  choice: Choice,
  groups: readonly Slot[][],
): readonly Draft[] {
  return groups.map((slots) => {
    const changed = Object.fromEntries(slots.map((slot) => [fieldOf(slot, call), choice]));
    return { ...draft, choices: { ...draft.choices, ...changed } };
  });
}
