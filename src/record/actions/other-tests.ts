// Moves a write into another test, which may create the state that it changes.
// For example, "reset" changes nothing unless "edit" precedes it.

import { type Call, type Slot, tablesOf } from './call.ts';
import { type Draft, obstacleOf, sequenceOf } from './draft.ts';
import { isDeletion } from './purpose.ts';
import { type Route, requestOf } from './routes.ts';

/** Most routes may write one central table, and each draft costs a replay. */
const DRAFTS_MAX = 8;

/** Uses one request of each route that writes one of `tables`. Those with more values come first. */
export function inOtherTests(
  draft: Draft,
  routes: readonly Route[],
  tables: readonly string[],
): readonly Draft[] {
  const own = sequenceOf(draft).map(requestOf);
  const mayPrepare = (call: Call): boolean =>
    call.succeeded && !isDeletion(call) && tablesOf(call).some((table) => tables.includes(table));
  return routes
    .filter(({ request }) => !own.includes(request))
    .flatMap(({ calls }) => calls.find(mayPrepare) ?? [])
    .sort((a, b) => b.slots.length - a.slots.length)
    .flatMap((call) => movedAfter(call, draft) ?? [])
    .filter((each) => !obstacleOf(each))
    .slice(0, DRAFTS_MAX);
}

/** Gives the target the sender and the resources of `call`. Undefined if one has no counterpart. */
function movedAfter(call: Call, draft: Draft): Draft | undefined {
  const { target } = draft;
  const available = sequenceOf(draft, [call]).flatMap(({ slots }) => slots);
  const slots: Slot[] = [];
  const moved: Call = {
    ...target,
    // Between the call and the reads that follow it.
    index: call.index + 0.5,
    slots,
    template: (writer) =>
      target.template({
        ...writer,
        value: (slot, encode) => writer.value(slots[target.slots.indexOf(slot)] ?? slot, encode),
      }),
  };
  for (const slot of target.slots) {
    const { origin } = slot;
    if (origin === undefined) slots.push({ ...slot, sources: [] });
    else if (origin.call === target) slots.push({ ...slot, origin: { ...origin, call: moved } });
    else {
      const other = available.findLast((each) => sourceOf(each) === sourceOf(slot));
      if (other === undefined) return undefined;
      slots.push({ ...slot, text: other.text, origin: other.origin, sources: other.sources ?? [] });
    }
  }
  const result = { ...draft, target: moved, kept: [call] };
  // The sweep tests the last step, and a later request may have chosen the domain of a name.
  return sequenceOf(result).at(-1) === moved ? result : undefined;
}

function sourceOf({ origin, key }: Slot): string | undefined {
  const field = origin?.kind === 'issued' ? origin.selector : key;
  return origin && JSON.stringify([requestOf(origin.call), origin.kind, field]);
}
