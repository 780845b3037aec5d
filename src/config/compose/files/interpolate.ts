// Variables in Compose files and env files: `${VAR:-default}` and its relatives, with the same
// results as compose-go. Errors never contain the text, which may be a secret.

import { createMeter, LIMITS, type Meter } from '../../../base/input/limits.ts';

/** The value of a variable; undefined if it is not set. */
export type Variables = (name: string) => string | undefined;

/** Receives the name of an unset variable, or null if the name may be part of a password. */
export type OnUnset = (name: string | null) => void;

/** `$$`, `$NAME`, `${NAME}`, `${NAME:-…}` up to the line's last brace, or a malformed `${`. */
const REFERENCE = /\$(?:\$|([a-z_]\w*)|\{(?:([a-z_]\w*)(?:(:?[-+?])[^\n]*)?\})?)/gi;

/**
 * Replaces the variables in a text. `$$` stands for `$`, and a `$` that starts no variable is kept.
 * Throws an `Error` if a required variable is missing, or a `${` is malformed. The texts of one
 * file share a `meter`, because each variable can double the previous one.
 */
export function interpolate(
  text: string,
  variables: Variables,
  onUnset: OnUnset = () => undefined,
  meter: Meter = createMeter(LIMITS.expansion),
): string {
  meter(text.length);
  const expand = (part: string): string => interpolate(part, variables, onUnset, meter);
  return text.replace(
    REFERENCE,
    (
      match,
      bare: string | undefined,
      braced: string | undefined,
      operator: string | undefined,
      offset: number,
    ) => {
      if (match === '$$') return '$';
      const name = bare ?? braced;
      if (name === undefined) {
        throw new Error('invalid variable: expected a name and a closing brace after "${"');
      }
      const value = variables(name);
      meter(value?.length ?? 0);
      if (operator === undefined) {
        const isDeliberate = braced !== undefined || looksDeliberate(name, text[offset - 1]);
        if (value === undefined) onUnset(isDeliberate ? name : null);
        return value ?? '';
      }
      const end = closingBrace(match);
      const word = match.slice(`\${${name}${operator}`.length, end);
      const isSet = value !== undefined && !(operator.startsWith(':') && value === '');
      if (operator.endsWith('?') && !isSet) {
        throw new Error(`${name} is required${word === '' ? '' : `: ${word}`}`);
      }
      const usesWord = operator.endsWith('+') ? isSet : !isSet;
      return (usesWord ? expand(word) : (value ?? '')) + expand(match.slice(end + 1));
    },
  );
}

/** False for the `$word` in `pa$word`. */
function looksDeliberate(name: string, before = ''): boolean {
  return /^[A-Z][A-Z_]*\d?$/.test(name) && !/\w/.test(before);
}

/** The index of the brace that closes the first one, or else of the last brace. */
function closingBrace(reference: string): number {
  let depth = 0;
  for (let index = 0; index < reference.length; index++) {
    if (reference[index] === '}' && --depth === 0) return index;
    if (reference[index] !== '{') continue;
    depth += 1;
    // Compose does not count the character after an opening brace.
    index += 1;
  }
  return reference.length - 1;
}
