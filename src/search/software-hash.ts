// Identifies the software on which a hunt's seeds passed. A needless change of the hash only repeats
// seeds, so it covers whole directories: programs also read data files, and compute their imports.

import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { randomSeed } from '../base/random.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { findSystem, projectFolder, type Registry } from '../registry/registry.ts';
import { runDefaults } from '../run/defaults.ts';
import type { RunSpec } from '../run/types.ts';
import { identifyProgram } from '../runtime/sim/nodejs/program-hash.ts';
import { programInputs } from '../runtime/sim/os/program-inputs.ts';
import { addFiles, ENTRIES_MAX } from './file-hash.ts';

const CONTENT_BYTES_MAX = 2 ** 20;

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
    const project = projectFolder(registry);
    if (config !== undefined)
      inputs.unshift({ settings: identifyProgram({ file: config }), paths: [project] });
    // Two checkouts of one project can share a corpus.
    const text = JSON.stringify([process.version, inputs]).replaceAll(project, '');
    const hash = createHash('sha256').update(text);
    const outputs = [corpus, resolve(runDefaults.out)].filter(existsSync);
    const seen = new Set(outputs.map((path) => realpathSync(path)));
    for (const path of inputs.flatMap(({ paths }) => paths))
      addFiles({ hash, seen, contentBytesMax: CONTENT_BYTES_MAX }, path);
    if (seen.size <= ENTRIES_MAX) return hash.digest('hex').slice(0, 16);
  } catch {
    // If the error matters to the program, the first run reports it.
  }
  return `unidentified-${randomSeed()}`;
}
