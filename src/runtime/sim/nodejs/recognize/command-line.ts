// Reads command lines that start Node.js.

import { basename } from 'node:path';
import { InputError } from '../../../../base/errors.ts';
import { splitCommand } from '../../../../base/split-command.ts';

export type Variables = Readonly<Record<string, string>>;

/** These change only how warnings and stack traces are printed. */
const DIAGNOSTIC_FLAG = /^--(enable-source-maps|(no|trace)-(warnings|deprecation)|trace-uncaught)$/;

export function cannotSimulate(reason: string, remedy: string): InputError {
  return new InputError({
    message: `cannot simulate the Node.js program: ${reason}`,
    hint: `${remedy}, or use another runtime`,
  });
}

export function isNode(program: string): boolean {
  return /^node(js|\.exe)?$/.test(basename(program));
}

/** Splits the words after `node`. Throws if they contain a flag that changes behaviour. */
export function splitNodeArguments(words: readonly string[]): {
  readonly script: string;
  readonly args: readonly string[];
} {
  const [script, ...args] = words;
  if (script === undefined) throw cannotSimulate('node has no file to run', 'write node FILE');
  if (!script.startsWith('-')) return { script, args };
  if (script !== '--') checkFlag(script, 'the command');
  return splitNodeArguments(args);
}

export function checkNodeOptions(env: Variables): void {
  for (const flag of env['NODE_OPTIONS']?.match(/\S+/g) ?? []) checkFlag(flag, 'NODE_OPTIONS');
}

function checkFlag(flag: string, where: string): void {
  if (DIAGNOSTIC_FLAG.test(flag)) return;
  const [name] = flag.split('=');
  throw cannotSimulate(`the flag ${name} in ${where} is not supported`, 'remove the flag');
}

/** The files that `node PATH` tries, except for the main module of a directory. */
export function mainModuleCandidates(path: string): readonly string[] {
  return [path, `${path}.js`];
}

/** The words of a shell command. Null if it needs a shell for more than splitting them. */
export function simpleWords(line: string): readonly string[] | null {
  if (/[$`*?~#[\\\n]/.test(line.trim())) return null;
  try {
    const { words, cutAt } = splitCommand(line);
    return cutAt === null ? words : null;
  } catch {
    return null;
  }
}
