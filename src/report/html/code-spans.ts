// Renders the parts of a sentence that are in backticks as code.

import { type Content, markup } from './markup.ts';

export function codeSpans(text: string): Content {
  return text
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? part : markup`<code>${part}</code>`));
}
