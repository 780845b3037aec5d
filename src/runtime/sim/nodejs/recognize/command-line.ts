// Reads command lines that start Node.js.

import { basename } from 'node:path';
import { InputError } from '../../../../base/errors.ts';
import { splitCommand } from '../../../../base/split-command.ts';

export type Variables = Readonly<Record<string, string>>;

/** The worker reads these from NODE_OPTIONS. */
const SUPPORTED_FLAG = /^--(require=.+|enable-source-maps)$/;
/** These change only how warnings are printed, or the heap limit, which the simulator sets. */
const IGNORED_FLAG =
  /^--((no|trace)-(warnings|deprecation)|trace-uncaught|max[-_](old|semi)[-_]space[-_]size=\d+)$/;

interface NodeArguments {
  readonly script: string;
  readonly args: readonly string[];
  readonly env: Variables;
}

export function cannotSimulate(reason: string, remedy: string): InputError {
  return new InputError({
    message: `cannot simulate the Node.js program: ${reason}`,
    hint: `${remedy}, or use another runtime`,
  });
}

export function isNode(program: string): boolean {
  return /^node(js|\.exe)?$/.test(basename(program));
}

/** Splits the words after `node`, and moves its flags into NODE_OPTIONS, or throws. */
export function splitNodeArguments(words: readonly string[], env: Variables): NodeArguments {
  const [first, ...args] = words;
  if (first === undefined) throw cannotSimulate('node has no file to run', 'write node FILE');
  if (!first.startsWith('-')) return { script: first, args, env };
  if (first === '--') return splitNodeArguments(args, env);
  const flag = ['-r', '--require'].includes(first) ? `--require=${args.shift()}` : first;
  checkFlag(flag, 'the command');
  const options = `${env['NODE_OPTIONS'] ?? ''} ${flag.replace(/=(.*\s.*)/, '="$1"')}`;
  return splitNodeArguments(args, { ...env, NODE_OPTIONS: options.trim() });
}

export function checkNodeOptions(env: Variables): void {
  const options = env['NODE_OPTIONS']?.replace(/(?<=^|\s)(-r|--require)\s+/g, '--require=');
  for (const flag of options?.match(/("[^"]*"|\S)+/g) ?? []) checkFlag(flag, 'NODE_OPTIONS');
}

function checkFlag(flag: string, where: string): void {
  if (SUPPORTED_FLAG.test(flag) || IGNORED_FLAG.test(flag)) return;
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
