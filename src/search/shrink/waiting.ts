// What clients asked over and over in the end, they were waiting for: nodes have a while to tell
// each other everything. Who cut that wait out would be left with a run that any system fails:
//
//   add 1 ─ … ─ read [] ─ read [] ─ … 10 s … ─ read []      is a failure
//   add 1 ─ read []                                         is none, though a checker says the same
//
// So each client keeps one such question, as late as the last of all.

import type { ScriptedOp } from '../../generator/script.ts';
import type { RunSpec } from '../../run/types.ts';
import type { Attempts } from './attempts.ts';

/** Who asks again within less has only tried once more. */
const WAIT_NS_MIN = 2e9;

/** To come before all other passes. */
export async function keepWaiting(attempts: Attempts): Promise<void> {
  const { best } = attempts;
  const { main = [], final = [] } = best.script ?? {};
  const firsts = new Map<string, ScriptedOp>();
  let hasWaited = false;
  for (const op of final) {
    const first = firsts.get(askingOf(op)) ?? op;
    firsts.set(askingOf(op), first);
    hasWaited ||= op.at - first.at >= WAIT_NS_MIN;
  }
  if (!hasWaited) return;
  const at = final.at(-1)?.at ?? 0;
  const late = [...firsts.values()].map((op) => ({ ...op, at }));
  if ((await attempts.take([{ ...best, script: { main, final: late } }], 0)) === null) return;
  const questions = new Set(final.map(questionOf));
  attempts.admits = (candidate) =>
    impatientIn(candidate, questions) <= impatientIn(attempts.best, questions);
}

function questionOf({ f, key, value }: ScriptedOp): string {
  return JSON.stringify([f, key, value]);
}

/** Who asks what. */
function askingOf(op: ScriptedOp): string {
  return `${op.thread} ${questionOf(op)}`;
}

/** How often a client asks one of these questions, and does not ask it again in the end. */
function impatientIn({ script }: RunSpec, questions: ReadonlySet<string>): number {
  const askedIn = (ops: readonly ScriptedOp[] = []): readonly string[] =>
    ops.flatMap((op) => (questions.has(questionOf(op)) ? [askingOf(op)] : []));
  const late = new Set(askedIn(script?.final));
  return new Set(askedIn(script?.main).filter((each) => !late.has(each))).size;
}
