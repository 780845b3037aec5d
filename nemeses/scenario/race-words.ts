// Describes what a race does during its transition.

import { sentenceList } from '../../src/base/text.ts';
import type { RaceParams } from '../../src/faults/vocabulary/race.ts';
import { splitEvent } from '../../src/faults/vocabulary/scenario.ts';

/** More names would not fit into a sentence. The plan lists all of them. */
const NAMED_MAX = 3;

/** "`defragment` runs while `applySnapshot` is delayed". Null if the race adds nothing. */
export function raceText({ operation, functions, holdAt }: RaceParams): string | null {
  const clauses = [
    ...(operation === undefined ? [] : [`\`${operation}\` runs`]),
    ...(holdAt === undefined ? [] : [`the node is held at \`${splitEvent(holdAt)[1]}\``]),
    ...(functions === undefined ? [] : [delayText(functions)]),
  ];
  return clauses.length === 0 ? null : clauses.join(' while ');
}

function delayText(functions: readonly string[]): string {
  // The import path of a Go package is long, and its last part identifies it.
  const names = functions.map((name) => `\`${name.replace(/^[\w./-]*\//, '')}\``);
  if (names.length > NAMED_MAX)
    return `${names[0]} and ${names.length - 1} other functions are delayed`;
  return `${sentenceList(names)} ${names.length === 1 ? 'is' : 'are'} delayed`;
}
