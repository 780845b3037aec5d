// Lists the settings, variables and local files that decide what a deploy command deploys.

import { statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { PodDeployment } from '../runtime/attachment.ts';
import type { ProgramInputs } from '../runtime/sim/os/program-inputs.ts';
import { VOLATILE } from './client-variables.ts';

/** A quoted string, or a word. A path may follow `=`, as in `--values=a.yaml,b.yaml`. */
const WORDS = /"([^"]*)"|'([^']*)'|[^\s"'=,;&|()<>`]+/g;
const VARIABLE = /\$\{?(\w+)\}?/g;
/** Each checkout and each machine has other contents there. */
const NOT_SOFTWARE = /^\/(tmp\/?|(dev|proc|sys)(\/.*)?)?$/;

/** A shell command cannot be analysed exactly, so each word that names an existing path counts. */
export function deployInputs({ folder, ...deployment }: PodDeployment): ProgramInputs {
  const { deploy } = deployment;
  const expand = (name: string): string => (name === 'PWD' ? folder : (process.env[name] ?? ''));
  const variables = [...deploy.matchAll(VARIABLE)]
    .map(([, name = '']) => name)
    .filter((name) => !VOLATILE.has(name))
    .map((name) => [name, process.env[name]]);
  const words = [...deploy.replace(VARIABLE, (_, name) => expand(name)).matchAll(WORDS)].map(
    ([word, double, single]) => double ?? single ?? word,
  );
  const paths = words
    // A pattern stands for its directory.
    .map((word) => (/[*?[]/.test(word) ? dirname(word.replace(/[*?[].*/s, 'x')) : word))
    .map((word) => resolve(folder, word.replace(/^~(?=\/)/, expand('HOME'))))
    .filter((path) => !NOT_SOFTWARE.test(path) && isFileOrDirectory(path));
  return { settings: [deployment, variables], paths: [...new Set(paths)] };
}

function isFileOrDirectory(path: string): boolean {
  try {
    const stats = statSync(path);
    return stats.isFile() || stats.isDirectory();
  } catch {
    return false;
  }
}
