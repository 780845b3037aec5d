// Splits a Dockerfile into instructions, and those into words.

import { InputError } from '../../../../base/errors.ts';
import { createMeter, LIMITS, type Meter, overLimit } from '../../../../base/input/limits.ts';
import { readText } from '../../../../base/input/read-file.ts';
import { isFile } from '../../../../base/node-package.ts';
import type { Variables } from './command-line.ts';

export interface Instruction {
  /** In upper case. */
  readonly name: string;
  /** Its flags without the dashes, such as `from=build`. */
  readonly flags: readonly string[];
  readonly text: string;
  readonly place: string;
  /** Limits the text that variables add, in the whole file. */
  readonly meter: Meter;
}

const WORD = /(?:\\.|'[^']*'|"(?:[^"\\]|\\.)*"|\$\{[^}]*\}|[^\s\\'"])+/g;
const PIECE = /\\.|'[^']*'|"(?:[^"\\]|\\.)*"|\$\w+|\$\{[^}]*\}/g;
const QUOTED_PIECE = /\\["$\\]|\$\w+|\$\{[^}]*\}/g;
const VARIABLE = /^\$\{?(\w+)(?::([-+])([^$'"\\}]*))?\}?$/;

export function instructionsOf(path: string): readonly Instruction[] {
  if (!isFile(path)) {
    throw new InputError({ message: `there is no file ${path}`, hint: 'name a Dockerfile' });
  }
  const joined: { text: string; readonly place: string }[] = [];
  let isContinued = false;
  let heredocEnd: string | undefined;
  const lines = readText(path, LIMITS.settings).split(/\r?\n/);
  const lastIndexes = new Map(lines.map((line, index) => [line.trim(), index]));
  for (const [index, line] of lines.entries()) {
    const previous = joined.at(-1);
    if (heredocEnd !== undefined && previous !== undefined) {
      if (line.trim() === heredocEnd) heredocEnd = undefined;
      else previous.text += `\n${line}`;
      continue;
    }
    // The `escape` directive changes the syntax, so it is kept as an unknown instruction.
    if (/^\s*(#(?!\s*escape\s*=)|$)/i.test(line)) continue;
    const text = line.replace(/\\\s*$/, '');
    if (isContinued && previous !== undefined) previous.text += text;
    else joined.push({ text, place: `${path}:${index + 1}` });
    isContinued = text !== line;
    const delimiter = /\s<<-?["']?([A-Za-z_]\w*)/.exec(text)?.[1];
    // Without a closing line it is ordinary text, as in `RUN echo "cat <<EOF"`.
    if (delimiter !== undefined && (lastIndexes.get(delimiter) ?? 0) > index)
      heredocEnd = delimiter;
  }
  if (joined.length > LIMITS.instructions.max) throw overLimit(path, LIMITS.instructions);
  const expanded = createMeter(LIMITS.expansion);
  return joined.map(({ text: line, place }) => {
    const [, name = '', options = '', text = ''] =
      /^(\S+)\s*((?:--\S+\s+)*)(.*)$/s.exec(line.trim()) ?? [];
    const flags = options.match(/(?<=(^|\s)--)\S+/g) ?? [];
    return {
      name: name.toUpperCase(),
      flags,
      text,
      place,
      meter: (amount) => expanded(amount, place),
    };
  });
}

/** The words of the form `["node", "app.js"]`; null for the shell form. */
export function jsonWords(text: string): readonly string[] | null {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) ? value.map(String) : null;
  } catch {
    return null;
  }
}

/** Removes quotes, and substitutes `$A`, `${A}`, `${A:-b}` and `${A:+b}`. Null for other forms. */
export function wordsOf(
  text: string,
  variables: Variables,
  meter: Meter,
): readonly string[] | null {
  let isUnderstood = text.replace(WORD, '').trim() === '';
  const expand = (piece: string): string => {
    if (piece.startsWith('\\')) return piece.slice(1);
    if (piece.startsWith("'")) return piece.slice(1, -1);
    if (piece.startsWith('"')) return piece.slice(1, -1).replace(QUOTED_PIECE, expand);
    const [, name = '', operator, other = ''] = VARIABLE.exec(piece) ?? [];
    isUnderstood &&= name !== '';
    const value = (Object.hasOwn(variables, name) && variables[name]) || '';
    meter(value.length);
    return operator === '+' ? value && other : value || other;
  };
  const words = (jsonWords(text) ?? text.match(WORD) ?? []).map((word) =>
    word.replace(PIECE, expand),
  );
  return isUnderstood ? words : null;
}
