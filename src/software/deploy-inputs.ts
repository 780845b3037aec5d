// Lists the settings, variables and local files that decide what a deploy command deploys.

import { statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { PodDeployment } from '../runtime/attachment.ts';
import type { ProgramInputs } from '../runtime/sim/os/program-inputs.ts';
import { VOLATILE } from './client-variables.ts';

/** A word of the shell, which may have quoted parts. A path may follow `=`, as in `--values=a,b`. */
const WORDS = /(?:"[^"]*"|'[^']*'|\\.|[^\s"'=,;&|()<>`\\])+/g;
const QUOTED = /"([^"]*)"|'([^']*)'|\\(.)/g;
/** Such as `$NAME`, `${NAME}` or `${NAME:-fallback}`. */
const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?[-=]([^${}]*)|[^${}]*)\}?)/g;
/** Each checkout and each machine has other contents there. */
const NOT_SOFTWARE = /^\/(tmp\/?|(dev|proc|sys)(\/.*)?)?$/;

/** A shell command cannot be analysed exactly, so each word that names an existing path counts. */
export function deployInputs({ folder, ...deployment }: PodDeployment): ProgramInputs {
  const { deploy } = deployment;
  const expand = (name: string): string => (name === 'PWD' ? folder : (process.env[name] ?? ''));
  const variables = [...deploy.matchAll(VARIABLE)]
    .map(([, bare, braced = '']) => bare ?? braced)
    .filter((name) => !VOLATILE.has(name))
    .map((name) => [name, process.env[name]]);
  const words = wordsIn(
    deploy.replace(
      VARIABLE,
      (_, bare, braced, fallback = '') => expand(bare ?? braced) || fallback,
    ),
  );
  const paths = words
    // A pattern stands for its directory.
    .map((word) => (/[*?[]/.test(word) ? dirname(word.replace(/[*?[].*/s, 'x')) : word))
    .map((word) => resolve(folder, word.replace(/^~(?=\/)/, expand('HOME'))))
    .filter((path) => !NOT_SOFTWARE.test(path) && isFileOrDirectory(path));
  return { settings: [deployment, variables], paths: [...new Set(paths)] };
}

/** Quoted text may be a path, or a command for another shell, as in `sh -c 'helm install …'`. */
function wordsIn(command: string): readonly string[] {
  return (command.match(WORDS) ?? []).flatMap((written) => {
    const word = written.replace(QUOTED, '$1$2$3');
    if (word !== written) return word === '' ? [] : [word, ...wordsIn(word)];
    // A short flag needs no space before its value.
    return [word.replace(/^-[a-z](?=[./])/, '')];
  });
}

function isFileOrDirectory(path: string): boolean {
  try {
    const stats = statSync(path);
    return stats.isFile() || stats.isDirectory();
  } catch {
    return false;
  }
}
