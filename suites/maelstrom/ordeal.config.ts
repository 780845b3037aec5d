// Any program that speaks Maelstrom's protocol: `ordeal run maelstrom --binary ./node`.

import { defineConfig, maelstrom } from 'ordeal';

/** A JSON array, or words separated by spaces. */
function argumentsOf(text: string): readonly string[] {
  try {
    const parsed: unknown = JSON.parse(text);
    if (Array.isArray(parsed)) return parsed.map(String);
  } catch {
    // Not JSON, so these are plain words.
  }
  return text.split(' ').filter((word) => word !== '');
}

const program = maelstrom(null, {
  options: [
    { name: 'args', summary: 'arguments for the program: words, or a JSON array', default: '' },
  ],
  args: (options) => argumentsOf(String(options['args'])),
});

export default defineConfig({ systems: [program] });
