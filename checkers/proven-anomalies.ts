// The anomalies that stand in a history whose final reads are missing or incomplete. The others of
// these checkers, such as a message that was not delivered yet, might have been resolved later.

import type { Anomaly } from './checker.ts';
import { baseName } from './result-names.ts';

const PROVEN: ReadonlyMap<string, readonly string[]> = new Map([
  ['set', ['unexpected-element']],
  ['set-full', ['unexpected-element', 'duplicate-elements', 'stale-read']],
  ['total-queue', ['unexpected-value']],
  ['delivery', ['unexpected-element', 'delivered-twice']],
  ['delivery-at-least-once', ['unexpected-element']],
  [
    'kafka',
    ['inconsistent-offsets', 'duplicate', 'nonmonotonic-send', 'unwritten-read', 'aborted-read'],
  ],
  ['jobs', ['changed-result', 'wrongly-failed', 'hidden-failure']],
  ['saga', ['overdrawn', 'changed-outcome']],
  ['atomic-commit', ['split-decision', 'applied-twice', 'unrequested-effect']],
  ['search', ['never-logged', 'found-twice', 'out-of-order']],
  ['balance', ['wrong-answer']],
]);

/** Whether a final read can resolve some of this checker's anomalies. */
export function awaitsFinalReads(checker: string): boolean {
  return PROVEN.has(baseName(checker));
}

/** `finalIndex` is the position of the first final read. A set that one of them read is complete. */
export function isProven(checker: string, { kind, ops }: Anomaly, finalIndex: number): boolean {
  const name = baseName(checker);
  if (name === 'set-full' && ops.some((index) => index >= finalIndex)) return true;
  return PROVEN.get(name)?.includes(kind) ?? false;
}
