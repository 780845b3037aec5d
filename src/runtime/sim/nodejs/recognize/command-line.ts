// Reads command lines that start Node.js.

import { basename } from 'node:path';
import { parseEnv } from 'node:util';
import { InputError } from '../../../../base/errors.ts';
import { LIMITS } from '../../../../base/input/limits.ts';
import { readBytes } from '../../../../base/input/read-file.ts';
import { isFile } from '../../../../base/node-package.ts';
import { formatNodeOptions, kindOfFlag, parseNodeOptions, splitFlags } from '../node-flags.ts';

export type Variables = Readonly<Record<string, string>>;

/** Returns null if there is no such file. */
export type ReadText = (path: string) => string | null;

export interface NodeArguments {
  readonly script: string;
  readonly args: readonly string[];
  readonly env: Variables;
}

const ENV_FILE = /^--env-file(-if-exists)?=(.*)$/s;

export function cannotSimulate(reason: string, remedy: string): InputError {
  return new InputError({
    message: `cannot simulate the Node.js program: ${reason}`,
    hint: `${remedy}, or use another runtime`,
  });
}

/** The project's files do not show what the container runs, but its image would. */
export class ImageNeeded extends InputError {
  readonly reason: string;
  readonly remedy: string;

  constructor(reason: string, remedy: string) {
    super({ message: `cannot simulate the Node.js program: ${reason}`, hint: remedy });
    this.reason = reason;
    this.remedy = remedy;
  }
}

export function isNode(program: string): boolean {
  return /^node(js|\.exe)?$/.test(basename(program));
}

export function readText(path: string | null): string | null {
  if (path === null || !isFile(path)) return null;
  const isSettings = /^(package\.json|tsconfig\.json|\.gitignore|\.env\..*|.*\.env)$/.test(
    basename(path),
  );
  return readBytes(path, isSettings ? LIMITS.settings : LIMITS.program).toString();
}

/** Splits the words after `node`, applies `--env-file`, and moves other flags into NODE_OPTIONS. */
export function splitNodeArguments(
  words: readonly string[],
  variables: Variables,
  read: ReadText = readText,
): NodeArguments {
  const { flags, rest } = splitFlags(words);
  const options = flags.filter((flag) => !ENV_FILE.test(flag));
  for (const flag of options) checkFlag(flag, 'the command');
  const [script, ...args] = rest;
  if (script === undefined) throw cannotSimulate('node has no file to run', 'write node FILE');
  const env: Record<string, string> = {};
  Object.assign(env, ...flags.map((flag) => readEnvFile(flag, read)), variables);
  checkNodeOptions(env);
  if (options.length > 0) {
    env['NODE_OPTIONS'] = `${env['NODE_OPTIONS'] ?? ''} ${formatNodeOptions(options)}`.trim();
  }
  return { script, args, env };
}

function readEnvFile(flag: string, read: ReadText): object {
  const [, optional, path] = ENV_FILE.exec(flag) ?? [];
  if (path === undefined) return {};
  const text = read(path);
  if (text !== null || optional !== undefined) return parseEnv(text ?? '');
  throw cannotSimulate(`${flag}: the program has no such file`, 'provide the file');
}

export function checkNodeOptions(env: Variables): void {
  for (const flag of parseNodeOptions(env['NODE_OPTIONS'])) checkFlag(flag, 'NODE_OPTIONS');
}

function checkFlag(flag: string, where: string): void {
  const kind = kindOfFlag(flag);
  const [name = ''] = flag.split('=');
  if (kind === undefined) {
    throw cannotSimulate(`the flag ${name} in ${where} is not supported`, 'remove the flag');
  }
  const spellings = [name, name.replace(/^--no-/, '--')];
  if (kind === 'thread' && !spellings.some((one) => process.allowedNodeEnvironmentFlags.has(one))) {
    throw cannotSimulate(
      `the flag ${name} in ${where} does not exist in Node.js ${process.version}`,
      "run Ordeal with the program's version of Node.js",
    );
  }
}

/** The files that `node PATH` tries, except for the main module of a directory. */
export function mainModuleCandidates(path: string): readonly string[] {
  return [path, `${path}.js`];
}
