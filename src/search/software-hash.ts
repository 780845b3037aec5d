// Identifies the software on which a hunt's seeds passed. A needless change of the hash only repeats
// seeds, so it covers whole directories: programs also read data files, and compute their imports.

import { createHash, type Hash } from 'node:crypto';
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { LIMITS } from '../base/input/limits.ts';
import { readBytes } from '../base/input/read-file.ts';
import { randomSeed } from '../base/random.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { findSystem, type Registry } from '../registry/registry.ts';
import { runDefaults } from '../run/defaults.ts';
import type { RunSpec } from '../run/types.ts';
import { identifyProgram } from '../runtime/sim/nodejs/program-hash.ts';
import { programInputs } from '../runtime/sim/os/program-inputs.ts';
import { COVERAGE_FILE } from './stored-search.ts';

const ENTRIES_MAX = 20_000;
/** A larger file counts by its size and modification time. */
const CONTENT_BYTES_MAX = 2 ** 20;
const UNRELATED = /^(\.git|node_modules)$|\.log$/;
/** A directory with one of these files is the output of a run, a search or a campaign. */
const OUTPUT_FILES = ['history.jsonl', 'journal.jsonl', COVERAGE_FILE];

/** Undefined for a bundled system without a config, which changes only with Ordeal's version. */
export function softwareHash(
  spec: RunSpec,
  registry: Registry,
  corpus: string,
): string | undefined {
  const system = findSystem(spec.system, registry);
  if (system === undefined) return undefined;
  const kind = nodeKindOf(system, spec);
  const config = registry.config?.path;
  if (config === undefined && kind.kind === 'program') return undefined;
  try {
    const inputs = [...programInputs(kind, spec.options)];
    const project = config === undefined ? resolve() : dirname(config);
    if (config !== undefined)
      inputs.unshift({ settings: identifyProgram({ file: config }), paths: [project] });
    // Two checkouts of one project can share a corpus.
    const text = JSON.stringify([process.version, inputs]).replaceAll(project, '');
    const hash = createHash('sha256').update(text);
    const outputs = [corpus, resolve(runDefaults.out)].filter(existsSync);
    const seen = new Set(outputs.map((path) => realpathSync(path)));
    for (const path of inputs.flatMap(({ paths }) => paths)) addFiles(hash, path, '', seen);
    if (seen.size <= ENTRIES_MAX) return hash.digest('hex').slice(0, 16);
  } catch {
    // If the error matters to the program, the first run reports it.
  }
  return `unidentified-${randomSeed()}`;
}

/** `name` is the path below one of the program's directories, and empty for that directory. */
function addFiles(hash: Hash, path: string, name: string, seen: Set<string>): void {
  if (seen.size > ENTRIES_MAX || !existsSync(path)) return;
  const real = realpathSync(path);
  if (seen.has(real)) return;
  seen.add(real);
  const stats = statSync(real);
  if (stats.isFile()) {
    hash.update(`${name}\0${stats.size}\0`);
    hash.update(
      stats.size > CONTENT_BYTES_MAX ? `${stats.mtimeMs}` : readBytes(real, LIMITS.program),
    );
  }
  const children = stats.isDirectory() ? readdirSync(real).sort() : [];
  if (name !== '' && children.some((child) => OUTPUT_FILES.includes(child))) return;
  for (const child of children.filter((one) => !UNRELATED.test(one)))
    addFiles(hash, join(real, child), `${name}/${child}`, seen);
}
