// The history files of the `ordeal check` benchmarks, generated from a fixed seed. Those named
// `stale` or `fractured` have one anomaly near their end, and the others are valid.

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
import { staleReads, withAnomalies } from './anomalies.ts';

type MicroOp = [kind: string, key: number, value: number];

const INPUTS = {
  'register-100k.operations.jsonl': () => historyLines(registers(1e5), 'operations'),
  'register-100k.jsonl': () => historyLines(registers(1e5), 'ordeal'),
  'register-1m.operations.jsonl': () => historyLines(registers(1e6), 'operations'),
  'register-1m.jsonl': () => historyLines(registers(1e6), 'ordeal'),
  'sessions-100k.plume.txt': () => plumeLines(sessions(1e5)),
  'sessions-100k.jsonl': () => historyLines(sessions(1e5), 'ordeal'),
  'register-100k-stale.operations.jsonl': () => historyLines(staleRegisters(1e5), 'operations'),
  'register-1m-stale.operations.jsonl': () => historyLines(staleRegisters(1e6), 'operations'),
  'sessions-100k-fractured.plume.txt': () => plumeLines(withFracturedRead(sessions(1e5))),
  'register-100k-extra.operations.jsonl': () =>
    withExtraFields(historyLines(registers(1e5), 'operations')),
  'register-100k-extra.jsonl': () => withExtraFields(historyLines(registers(1e5), 'ordeal')),
  'sessions-100k-extra.jsonl': () => withExtraFields(historyLines(sessions(1e5), 'ordeal')),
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

function staleRegisters(operations: number): History {
  return withAnomalies(registers(operations), staleReads, 'late');
}

function* withExtraFields(lines: Iterable<string>): Generator<string> {
  for (const line of lines) yield `${line.slice(0, -1)},"node":"n1","latency_ms":1.25}`;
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

/**
 * Adds a transaction that sees one write of another, and then a value of its second key that is 250
 * writes older. This violates all three Biswas–Enea models.
 */
function withFracturedRead(history: History): History {
  for (const op of history.slice(history.length * 0.97)) {
    const [first, second] = (op.value as MicroOp[]).filter(([kind]) => kind === 'w').slice(-2);
    if (op.type !== 'ok' || !first || !second || first[1] === second[1]) continue;
    const value = [
      ['r', first[1], first[2]],
      ['r', second[1], second[2] - 250],
    ];
    return history.toSpliced(op.index + 1, 0, { ...op, value });
  }
  throw new Error('expected a transaction that writes two keys');
}

/** Plume's format, which AWDIT also reads. The initial value of a key is 0. */
function* plumeLines(history: History): Generator<string> {
  for (const [id, { process, value }] of history.filter(({ type }) => type === 'ok').entries()) {
    for (const [kind, key, seen] of value as [string, number, number | null][]) {
      yield `${kind}(${key},${seen ?? 0},${process},${id})`;
    }
  }
}
