// Turns the output of a container with a terminal into plain lines. Colours and carriage returns
// would hide panics, assertions and secrets from the code that searches a log for them.

import { stripVTControlCharacters } from 'node:util';

/** The start of an escape sequence. The bound is above the length of two 24-bit colours. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches terminal output.
const UNFINISHED = /\x1b(\[[\d;:?]{0,64})?$/;

/** The result takes the chunks of the stream in order, and returns the text of each. */
export function createTerminalDecoder(): (chunk: Buffer) => string {
  const decoder = new TextDecoder();
  let pending = '';
  return (chunk) => {
    const text = pending + decoder.decode(chunk, { stream: true });
    pending = UNFINISHED.exec(text)?.[0] ?? '';
    const complete = text.slice(0, text.length - pending.length);
    // A log drops the empty line that results if a chunk ends between \r and \n.
    return stripVTControlCharacters(complete).replace(/\r\n?/g, '\n');
  };
}
