// Parses JSON from files. V8 aborts the process if a value overflows the heap, and code that walks
// a deep value overflows the stack, so the text is measured first.

import { heapLimitBytes, overHeap } from './heap-limit.ts';
import { LIMITS, type Limit, overLimit } from './limits.ts';
import { reading, readText } from './read-file.ts';

/** The least that V8 allocates, so that no text is refused that would fit. */
const HEAP_BYTES = { container: 32, emptyObject: 56, member: 8 };

/** Throws an `InputError` that names the file. */
export function readJson(path: string, limit: Limit): unknown {
  return reading(path, () => JSON.parse(readJsonText(path, limit)));
}

/** The text of a file, safe to parse, for a caller that reports syntax errors itself. */
export function readJsonText(path: string, limit: Limit): string {
  // Some editors on Windows start a file with a byte order mark.
  const text = readText(path, limit).replace(/^\ufeff/, '');
  checkJsonSize(text, path);
  return text;
}

/** Throws a `RefusedInputError` if the text is nested too deeply, or cannot fit in the heap. */
export function checkJsonSize(text: string, name: string): void {
  if (text.length <= LIMITS.jsonDepth.max) return;
  const heapBytesMax = heapLimitBytes();
  let heapBytes = 0;
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '"') {
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === '\\') at++;
    } else if (character === '{' || character === '[') {
      if (++depth > LIMITS.jsonDepth.max) throw overLimit(name, LIMITS.jsonDepth);
      heapBytes += text[at + 1] === '}' ? HEAP_BYTES.emptyObject : HEAP_BYTES.container;
    } else if (character === '}' || character === ']') depth--;
    else if (character === ',') heapBytes += HEAP_BYTES.member;
    if (heapBytes > heapBytesMax) throw overHeap(name, heapBytesMax, 2 * heapBytesMax);
  }
}
