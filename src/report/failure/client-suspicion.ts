// Of a run that broke a promise: whether its client did what can look just like that. Nothing is
// guessed: only what was seen of the client is said.

import type { Doubt, RunResults } from '../../results/run.ts';
import { codedText } from '../../verdict/coded-text.ts';

const CLIENT_DOUBTS: readonly string[] = [
  'client-answered-late',
  'client-misspoke',
  'client-went-on',
];

/** Sentences to read before the violation; empty where the client did nothing of the kind. */
export function clientSuspicions(results: RunResults): readonly string[] {
  const rest = new Set(otherDoubts(results));
  const texts = results.doubts.filter((doubt) => !rest.has(doubt)).map(codedText);
  if (texts.length === 0) return [];
  return [
    `Check the client first, because a client bug can cause this result: ${texts.join('; ')}.`,
  ];
}

/** The doubts that these sentences leave out. */
export function otherDoubts({ verdict, doubts }: RunResults): readonly Doubt[] {
  return doubts.filter(({ code }) => verdict !== 'invalid' || !CLIENT_DOUBTS.includes(code));
}
