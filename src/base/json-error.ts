// Finds the line of a syntax error in JSON. V8 reports no position for an unexpected token.

import { messageOf } from './errors.ts';

/** The line, counted from 1, at which `text` stops being the beginning of a JSON document. */
export function lineOfJsonError(text: string): number {
  const lines = text.trimEnd().split('\n');
  let [low, high] = [1, lines.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isBeginningOfJson(`${lines.slice(0, middle).join('\n')}\n`)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isBeginningOfJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch (error) {
    const message = messageOf(error);
    if (message.startsWith('Unexpected end')) return true;
    const position = / at position (\d+)(?: \(line \d+ column \d+\))?$/.exec(message)?.[1];
    return position !== undefined && Number(position) >= text.length;
  }
}
