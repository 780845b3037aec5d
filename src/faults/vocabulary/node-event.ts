// A fault's `moment` may be a node event, which needs no declaration in the system.

import type { NodeEvent } from '../../runtime/faults.ts';

/** Undefined if the text does not have the form of an event. */
export function eventNamed(text = ''): NodeEvent | undefined {
  return /^(logs .+|sends .+|syncs)$/.test(text) ? (text as NodeEvent) : undefined;
}

/** The function of the moment `enters FUNCTION`; undefined for any other text. */
export function enteredFunction(text = ''): string | undefined {
  return /^enters (.+)$/.exec(text)?.[1];
}
