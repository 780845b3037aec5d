// Splits Redis commands into arguments before filling them in, so a value stays one argument.

import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { fillKnown, type Scope } from '../template.ts';

export type RedisCommand = readonly [name: string, ...args: string[]];

const QUOTED = /"((?:[^"\\]|\\.)*)"|'([^']*)'/gs;
const WORD = new RegExp(`(?:${QUOTED.source}|\\$\\{[^}]*\\}|[^\\s"'])+|[\\n"']`, 'gs');
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** `template` is a text with a command on each line, or the arguments of one command. */
export function fillRedis(template: Json, scope: Scope): readonly RedisCommand[] {
  const commands = Array.isArray(template) ? [template.map(String)] : split(String(template));
  if (commands.length === 0) throw new InputError({ message: 'expected a Redis command' });
  return commands.map(([first = '', ...args]) => {
    const name = first.toUpperCase();
    const filled = args.map((arg, index) => {
      if (name.startsWith('EVAL') && !name.includes('SHA') && index === 0) {
        return fillKnown(arg, scope, refuseInScript);
      }
      const isMatch = name.endsWith('SCAN') && args[index - 1]?.toUpperCase() === 'MATCH';
      return fillKnown(arg, scope, isMatch || name === 'KEYS' ? escapeGlob : String);
    });
    return [name, ...filled];
  });
}

function split(text: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  for (const [word] of text.matchAll(WORD)) {
    if (word === '"' || word === "'") {
      const hint = 'close it, or write the arguments as a list';
      throw new InputError({ message: 'the command has a quote that is not closed', hint });
    }
    if (word === '\n') commands.push([]);
    else commands.at(-1)?.push(unquote(word));
  }
  return commands.filter((words) => words.length > 0);
}

/** Only quotes around the whole word are removed, so that JSON stays intact. */
function unquote(word: string): string {
  const [whole, double, single = ''] = [...word.matchAll(QUOTED)][0] ?? [];
  if (whole !== word) return word;
  return double?.replace(/\\(.)/gs, (_, letter: string) => ESCAPES[letter] ?? letter) ?? single;
}

function escapeGlob(text: string): string {
  return text.replace(/[\\*?[\]]/g, '\\$&');
}

function refuseInScript(): never {
  const hint = 'pass it as an argument, and read it from KEYS or ARGV';
  throw new InputError({ message: 'a Lua script cannot contain a placeholder', hint });
}
