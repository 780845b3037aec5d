// A command that is written as one text, taken apart as a shell would, without running one.

/**
 * The words of a command. Quotes hold a word together, a backslash takes the next character as it
 * is; nothing else means anything. Throws an `Error` where a quote is not closed.
 */
export function splitCommand(text: string): readonly string[] {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  for (let at = 0; at < text.length; at++) {
    const character = text[at] as string;
    const next = text[at + 1];
    if (character === '\\' && quote !== "'" && next !== undefined) {
      // Between double quotes it is an ordinary character before most others.
      const isKept = quote === '"' && !'"\\$`'.includes(next);
      word = (word ?? '') + (isKept ? character + next : next);
      at += 1;
    } else if (quote !== null) {
      if (character === quote) quote = null;
      else word += character;
    } else if (character === '"' || character === "'") {
      quote = character;
      word ??= '';
    } else if (/\s/.test(character)) {
      if (word !== null) words.push(word);
      word = null;
    } else {
      word = (word ?? '') + character;
    }
  }
  if (quote !== null) throw new Error(`the quote ${quote} is not closed`);
  return word === null ? words : [...words, word];
}
