// The history files of the `ordeal check` benchmark. All are valid and generated from a fixed seed.

import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRandom } from '../../src/base/random.ts';
import { historyLines } from '../../src/history/export/formats.ts';
import type { History } from '../../src/history/types.ts';
import { defaultLoad, simulate } from '../elle/simulate.ts';
import { registerHistory } from '../import/register-history.ts';

const INPUTS = {
  'register-100k.operations.jsonl': () => historyLines(registers(1e5), 'operations'),
  'register-100k.jsonl': () => historyLines(registers(1e5), 'ordeal'),
  'register-1m.operations.jsonl': () => historyLines(registers(1e6), 'operations'),
  'register-1m.jsonl': () => historyLines(registers(1e6), 'ordeal'),
  'sessions-100k.plume.txt': () => plumeLines(sessions(1e5)),
  'sessions-100k.jsonl': () => historyLines(sessions(1e5), 'ordeal'),
  'list-append-1m.jsonl': () =>
    historyLines(simulate(defaultLoad('list-append', 1e6), createRandom(1)), 'ordeal'),
} as const satisfies Readonly<Record<string, () => Iterable<string>>>;

export type InputName = keyof typeof INPUTS;

/** A directory that is removed on exit. */
export function scratchDirectory(): string {
  const scratch = mkdtempSync(join(tmpdir(), 'ordeal-bench-check-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  return scratch;
}

export function inputFile(directory: string, name: InputName): string {
  return generatedFile(directory, name, INPUTS[name]);
}

/** Returns the path of a file in `directory`, and writes `lines` to it if it is missing. */
export function generatedFile(
  directory: string,
  name: string,
  lines: () => Iterable<string>,
): string {
  mkdirSync(directory, { recursive: true });
  const path = join(directory, name);
  if (existsSync(path)) return path;
  const partial = `${path}.${process.pid}`;
  const file = openSync(partial, 'w');
  const block: string[] = [];
  for (const line of lines()) {
    if (block.push(`${line}\n`) === 10_000) writeFileSync(file, block.splice(0).join(''));
  }
  writeFileSync(file, block.join(''));
  closeSync(file);
  renameSync(partial, path);
  return path;
}

function registers(operations: number): History {
  return registerHistory({ operations, clients: 100, keys: 100 }, createRandom(1));
}

/** The load of bench/elle/weak.ts: 50 sessions, 1,000 keys, 8 operations per transaction. */
function sessions(transactions: number): History {
  return simulate(
    {
      kind: 'rw-register',
      transactions,
      concurrency: 50,
      activeKeys: 1000,
      writesPerKeyMax: Number.POSITIVE_INFINITY,
      mopsMin: 8,
      mopsMax: 8,
    },
    createRandom(1),
  );
}

/** Plume's format, which AWDIT also reads. The initial value of a key is 0. */
function* plumeLines(history: History): Generator<string> {
  for (const [id, { process, value }] of history.filter(({ type }) => type === 'ok').entries()) {
    for (const [kind, key, seen] of value as [string, number, number | null][]) {
      yield `${kind}(${key},${seen ?? 0},${process},${id})`;
    }
  }
}
