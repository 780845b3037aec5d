// How V8 is set for searches. Its defaults suit a program that runs for long, or hardly at all; a
// search has some 600 functions compiled within seconds, and forgets every run when it is over.

import { setFlagsFromString } from 'node:v8';

/** None changes what a program computes. They shorten the warm-up, so short searches gain most. */
export const ENGINE_FLAGS: readonly string[] = [
  // The default, 920, has the same chain of calls compiled anew into each of its callers.
  '--max-inlined-bytecode-size-cumulative=400',
  // Most loops are over nodes or faults, and too short to be worth a second copy.
  '--no-turbo-loop-peeling',
  // Skips the interpreter, in which the first runs would spend most of their time.
  '--always-sparkplug',
  // What lasts as long as a run looks old, and is not.
  '--no-allocation-site-pretenuring',
  // Little survives, and the other cores have runs of their own.
  '--no-parallel-scavenge',
  // Messages and operations have more shapes than the four that a call site remembers.
  '--max-valid-polymorphic-map-count=10',
];

/** The V8 of Node.js 26. A later one may not know the flags. */
const V8_MAJOR_MAX = 14;

/** Holds for the whole process, from now on. */
export function tuneEngine(): void {
  if (Number.parseInt(process.versions.v8, 10) > V8_MAJOR_MAX) return;
  setFlagsFromString(ENGINE_FLAGS.join(' '));
}
