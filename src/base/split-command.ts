// Splits a command that is written as one string into words, as Compose does. No shell is involved.

export interface SplitCommand {
  readonly words: readonly string[];
  /** The unquoted shell operator at which Compose stops reading; null if there is none. */
  readonly cutAt: string | null;
}

/** An escaped character, a quoted part, a substitution (kept as it is), or one plain character. */
const PIECE = /\\(.)|'([^']*)'|"((?:[^"\\]|\\.)*)"|(`[^`]*`|\$\([^)]*\))|([^\\'"`()])/sy;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

/** Throws an `Error` if a quote is not closed, or a parenthesis is not quoted. */
export function splitCommand(text: string): SplitCommand {
  const words: string[] = [];
  let word: string | null = null;
  let cutAt: string | null = null;
  for (let offset = 0; offset < text.length && cutAt === null; offset = PIECE.lastIndex) {
    PIECE.lastIndex = offset;
    const piece = PIECE.exec(text);
    if (piece === null) throw new Error(complaintAbout(text.charAt(offset)));
    const [, escaped, single, double, substitution, plain = ''] = piece;
    if (/[;&|<>]/.test(plain)) {
      cutAt = plain;
      // The 2 of `2>file` belongs to the operator.
      if (plain === '>' && /^\d/.test(word ?? '')) word = null;
    } else if (/[ \t\r\n]/.test(plain)) {
      if (word !== null) words.push(word);
      word = null;
    } else {
      const quoted = double?.replace(/\\(.)/gs, (_, next: string) => unescaped(next));
      const literal = single ?? quoted ?? substitution ?? plain;
      word = (word ?? '') + (escaped === undefined ? literal : unescaped(escaped));
    }
  }
  return { words: word === null ? words : [...words, word], cutAt };
}

function unescaped(character: string): string {
  return ESCAPES[character] ?? character;
}

function complaintAbout(character: string): string {
  if (character === '\\') return 'the command ends with a backslash';
  if ('()'.includes(character)) return 'a parenthesis is not quoted';
  return `the quote ${character} is not closed`;
}
