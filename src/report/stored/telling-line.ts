// Chooses the one log line that is most likely to explain a violation. It never affects a verdict.

import type { Anchor, WitnessEvent } from '../failure/witness.ts';
import { readRareLines } from './rare-lines.ts';

/**
 * The most telling first: a crash, discarded data, and a change of leader. Other errors do not count,
 * because every fault causes many, such as refused connections.
 */
const SIGNS: readonly RegExp[] = [
  /\b(panic(ked)?|assertion failed|(?<!(might|may) be )corrupt(ed|ion)?)\b/i,
  /\b(diverged|forked off|rewinding|truncating|starting rollback|flushing old data|discarding \w+ (entries|data))\b/i,
  /\b(stepp(ed|ing) down|demot(ed|ing)|promoted|(became|elected|new|lost) (\w+ )?(leader|primary|master))\b/i,
];

/** Searches the rare lines from the first operation of a witness to its last. */
export function readTellingLine(
  directory: string,
  anchors: readonly Anchor[],
): WitnessEvent | undefined {
  const [first] = anchors;
  if (first === undefined) return undefined;
  const window = {
    from: first.window.from,
    to: Math.max(...anchors.map((each) => each.window.to)),
  };
  const lines = readRareLines(directory, [...anchors, { ...first, window }])
    .all()
    .map((line) => ({ ...line, text: messageOf(line.text) }))
    .sort((a, b) => Math.abs(a.time - first.to) - Math.abs(b.time - first.to));
  return SIGNS.flatMap((sign) => lines.find(({ text }) => sign.test(text)) ?? [])[0];
}

/** The start of a line, up to the end of its timestamp. */
const TIMESTAMP = /^.{0,30}?\d:\d\d:\d\d\S*\s+(UTC\s+)?/;

/** Leaves out the fields that would push the message off the screen. */
function messageOf(line: string): string {
  const quoted = /(?:"(?:@?message|msg)"\s*:\s*|\bmsg=)"((?:[^"\\]|\\.)*)/.exec(line)?.[1];
  return (quoted ?? line.replace(TIMESTAMP, ''))
    .replace(/ {2}stream=\w+$/, '')
    .replace(/\s+/g, ' ');
}
