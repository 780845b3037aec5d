// Hides the tokens that no client received, by their likeness to those that one did. After a fault,
// a server often logs the failed statement that should have stored a new session.

import { looksGenerated } from '../../base/secrets/looks-generated.ts';

/** Shorter random words are mostly ids, which a reader of the log needs. */
const LENGTH_MIN = 32;
/** A JSON escape is not part of the next word. */
const WORD = /\\u.{4}|\\.|eyJ[\w.-]+|[\w-]+/g;
/** Tokens and the ids of rows share this form. */
const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-/i;

/** Returns a function for a line of JSON, or undefined if no token has a distinctive form. */
export function lookalikeRedactor(
  tokens: readonly string[],
): ((line: string) => string) | undefined {
  const forms = new Set(tokens.map(formOf));
  forms.delete(null);
  if (forms.size === 0) return undefined;
  return (line) => line.replace(WORD, (word) => (forms.has(formOf(word)) ? '[redacted]' : word));
}

function formOf(word: string): string | null {
  if (word.length < LENGTH_MIN) return null;
  if (/^eyJ[\w-]+\.[\w-]+\.[\w-]/.test(word)) return 'jwt';
  if (!/^[\w-]+$/.test(word) || UUID.test(word) || !looksGenerated(word)) return null;
  return `${/^[\da-f]+$/i.test(word) ? 'hex' : 'text'} ${word.length}`;
}
