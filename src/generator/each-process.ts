// Counterpart: jepsen.generator/each-process.

import { each } from './each.ts';
import type { Generator } from './generator.ts';

/** Runs a fresh copy of `generator` on every process, including replacements for crashed ones. */
export function eachProcess(generator: Generator): Generator {
  return each('process', generator);
}
