// Finds the environment variables that a client or hook may read, although no config declares them.

import { resolve } from 'node:path';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { isFile } from '../base/node-package.ts';
import { programModules } from '../runtime/sim/nodejs/program-hash.ts';

const SCRIPT = /\.([cm]?[jt]s|py|rb|go|java|php|sh)$/;
const READS_ENVIRONMENT = /\b(env|environ|getenv|lookupenv)\b|^#!/i;
/** These differ between shells and CI jobs, and do not configure a client. */
export const VOLATILE = new Set([
  '_',
  'HOME',
  'HOSTNAME',
  'OLDPWD',
  'PATH',
  'PWD',
  'SHLVL',
  'TMPDIR',
]);

/**
 * The names that are set, and that occur in the config, the scripts that it names, or their imports.
 * Any occurrence counts, because code also destructures the environment and reads it through helpers.
 */
export function clientVariables(config: string, project: string): readonly string[] {
  const scripts = (readText(config, LIMITS.program).match(/[\w@./-]+/g) ?? [])
    .filter((word) => SCRIPT.test(word))
    .map((word) => resolve(project, word))
    .filter(isFile);
  const modules = new Set([config, ...scripts].flatMap(programModules));
  const texts = [...modules].map((path) => readText(path, LIMITS.program));
  if (!texts.some((text) => READS_ENVIRONMENT.test(text))) return [];
  const words = new Set(texts.flatMap((text) => text.match(/\w+/g) ?? []));
  return Object.keys(process.env).filter((name) => words.has(name) && !VOLATILE.has(name));
}
