// Hides the tokens that no client received, by their likeness to those that one did. After a fault,
// a server often logs the failed statement that should have stored a new session.

import { looksGenerated } from '../../base/secrets/looks-generated.ts';

/** Shorter random words are mostly ids, which a reader of the log needs. */
const LENGTH_MIN = 32;
/** A JSON escape is not part of the next word. */
const DOTTED_WORDS = /\\u.{4}|\\.|[\w.-]+/g;
const WORD = /eyJ[\w.-]+|[\w-]+/g;
/** The parts of a word such as `sess_TOKEN`. */
const PART = /[a-z\d]+/gi;
/** The letters and digits that end an escape sequence, and so adjoin the next word. */
const ESCAPE_END = new RegExp(
  [
    // Terminal codes: ESC[1;32m and ESC(B. Loggers spell ESC in many ways.
    /(?<=[[\x9b][\d;:?]*)\d*[a-z]|(?<=\()B/,
    // URL encoding, possibly repeated: %20 and %2520.
    /(?<=%)(?:25)*[\da-f]{2}/,
    // A string that the server quoted: \u003d, \x20, \040, \n, and syslog's #012.
    /(?<=\\)(?:u[\da-f]{4}|x[\da-f]{2}|[a-z])|(?<=[\\#])[0-7]{3}/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'iy',
);
/** Tokens and the ids of rows share this form. */
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-/i;

/** Returns a function for a line of JSON, or undefined if no token has a distinctive form. */
export function lookalikeRedactor(
  tokens: readonly string[],
): ((line: string) => string) | undefined {
  const forms = new Set(tokens.map(formOf));
  forms.delete(null);
  if (forms.size === 0) return undefined;
  const hideWord = (word: string): string => (forms.has(formOf(word)) ? '[redacted]' : word);
  return (line) =>
    line.replace(DOTTED_WORDS, (text: string, at: number) => {
      if (text.length < LENGTH_MIN) return text;
      ESCAPE_END.lastIndex = at;
      const skipped = ESCAPE_END.exec(line)?.[0].length ?? 0;
      // Both readings are tried: in LIKE '%b6d7…', the apparent escape is the start of the token.
      const hide = (words: string, pattern: RegExp): string => {
        const rest = words.slice(skipped).replace(pattern, hideWord);
        return (words.slice(0, skipped) + rest).replace(pattern, hideWord);
      };
      return hide(hide(text, WORD), PART);
    });
}

function formOf(word: string): string | null {
  if (word.length < LENGTH_MIN) return null;
  if (/^eyJ[\w-]+\.[\w-]+\.[\w-]/.test(word)) return 'jwt';
  if (!/^[\w-]+$/.test(word) || UUID.test(word) || !looksGenerated(word)) return null;
  return `${/^[\da-f]+$/i.test(word) ? 'hex' : 'text'} ${word.length}`;
}
