// Makes one text of a user's node program and its files, for nodes that run where those are not.

import { fileURLToPath } from 'node:url';
import { createJiti } from 'jiti';
import { InputError } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import type { PackedFile, PackedProgram } from '../node/own-program.ts';
import type { ProgramDefinition } from './definition.ts';
import { importFile, OURS } from './import-file.ts';
import { placeOfField, shownFile } from './place-in.ts';

/** Rejects with an `InputError` that names file and line. */
export async function packProgram(program: ProgramDefinition): Promise<string> {
  const main = fileURLToPath(program.module);
  const way = wayTo(program, await importFile(main));
  if (way === null) {
    const place = placeOfField(main, readText(main, LIMITS.program), 'import.meta.url');
    const hint = 'write it as: export const NAME = defineProgram(import.meta.url, …)';
    throw new InputError({ message: `${place}: this hosted node is not exported`, hint });
  }
  const jiti = createJiti(import.meta.url);
  const files: Record<string, PackedFile> = {};
  const pack = (path: string): void => {
    const source = readText(path, LIMITS.program);
    const options = { source, filename: path, ts: /ts$/.test(path), async: true };
    const code = path.endsWith('.json')
      ? `exports.__esModule = true; exports.default = ${source}`
      : jiti.transform({ ...options, retainLines: true });
    const imports: Record<string, string> = {};
    files[path] = { code, imports };
    for (const { 2: name = '', index } of code.matchAll(/\bjitiImport\((["'`])(.+?)\1\)/g)) {
      if (name === OURS) continue;
      if (!/^\.{0,2}\//.test(name)) throw stranger(path, code.slice(0, index), name);
      const target = fileURLToPath(jiti.esmResolve(name, path));
      imports[name] = target;
      if (files[target] === undefined) pack(target);
    }
  };
  pack(main);
  return JSON.stringify({ files, main, way } satisfies PackedProgram);
}

/** `before` is what stands before the import, with as many lines as the file has there. */
function stranger(path: string, before: string, name: string): InputError {
  const place = `${shownFile(path)}:${before.split('\n').length}`;
  return new InputError({
    message: `${place}: a hosted node can import only its own files, but this one imports '${name}'`,
    hint: 'a node may use only its NodeEnv; move client code into another file',
  });
}

/** How deep in what a config file exports a program may be: `default.systems[0].node`. */
const WAY_MAX = 4;

/** The names that lead from an object to something that it holds; null where there is no way. */
function wayTo(wanted: object, from: object, lengthMax = WAY_MAX): readonly string[] | null {
  if (from === wanted) return [];
  if (lengthMax === 0) return null;
  for (const [name, value] of Object.entries(from)) {
    const isObject = typeof value === 'object' && value !== null;
    const rest = isObject ? wayTo(wanted, value, lengthMax - 1) : null;
    if (rest !== null) return [name, ...rest];
  }
  return null;
}
