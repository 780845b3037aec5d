// Generates histories of a replicated set or counter, with planted bugs. Clients are concurrent, and
// some additions time out or fail.

import type { Checker, CheckResult } from '../../../../checkers/checker.ts';
import { diagnoseResults } from '../../../../checkers/diagnosis/diagnose.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom, type Random } from '../../../../src/base/random.ts';
import type { History, Op, OpType } from '../../../../src/history/types.ts';

export const BUGS = [
  'diverged-nodes',
  'lost-write',
  'write-applied-twice',
  'refused-write-applied',
  'stale-read',
] as const;
export type Bug = (typeof BUGS)[number];

export interface DataType {
  readonly argument: (random: Random, step: number) => number;
  readonly result: (applied: readonly number[]) => Json;
}

const NODES = ['n1', 'n2', 'n3'];
const STEPS = 120;
const LIMITS = { timeMsMax: 10_000, memoryBytesMax: 1e9, now: () => 0 };

/** Each operation takes effect at its step, and overlaps its neighbours. */
export function replicatedHistory(type: DataType, bugs: readonly Bug[], seed: number): History {
  const random = createRandom(seed);
  const planted = new Map(
    random.shuffle(bugs).map((bug, turn) => [20 + 50 * turn + random.int(10), bug]),
  );
  const log: {
    readonly value: number;
    readonly isVisible: (node: string, step: number) => boolean;
  }[] = [];
  const events: Omit<Op, 'index'>[] = [];
  const record = (step: number, node: string, f: string, ending: OpType, value: Json): void => {
    const op = { process: step, node, f, value };
    events.push({ ...op, type: 'invoke', time: (step * 10 - 1 - random.int(9)) * 1e6 });
    events.push({ ...op, type: ending, time: (step * 10 + 1 + random.int(9)) * 1e6 });
  };
  const read = (step: number, node: string, length = log.length): void => {
    const visible = log.slice(0, length).filter(({ isVisible }) => isVisible(node, step));
    record(step, node, 'read', 'ok', type.result(visible.map(({ value }) => value)));
  };
  for (let step = 1; step <= STEPS; step++) {
    const [bug, node] = [planted.get(step), random.pick(NODES)];
    if (bug === 'stale-read') read(step, node, Math.max(0, log.length - 4));
    else if (bug === undefined && random.chance(2, 5)) read(step, node);
    else {
      const value = type.argument(random, step);
      const lostAt = bug === 'lost-write' ? step + random.int(8) : Infinity;
      const isVisible = (on: string, at: number): boolean =>
        at < lostAt && (bug !== 'diverged-nodes' || on !== 'n3');
      const ending =
        bug === undefined && random.chance(1, 25) ? random.pick<OpType>(['info', 'fail']) : 'ok';
      if (ending === 'ok' || (ending === 'info' && random.chance(1, 2)))
        log.push({ value, isVisible });
      if (bug === 'write-applied-twice') log.push({ value, isVisible });
      record(step, node, 'add', bug === 'refused-write-applied' ? 'fail' : ending, value);
    }
  }
  for (const [turn, node] of [...NODES, ...NODES].entries()) read(2 * (STEPS + turn), node);
  return events.sort((a, b) => a.time - b.time).map((op, index) => ({ ...op, index }));
}

export type Step = readonly [f: string, value: Json, node?: string, ending?: OpType];

/** One operation after the other, with one client for each node. */
export function sequence(...steps: readonly Step[]): History {
  return steps
    .flatMap(([f, value, node = 'n1', ending = 'ok']) =>
      (['invoke', ending] as const).map((type) => ({
        type,
        f,
        value,
        node,
        process: NODES.indexOf(node),
      })),
    )
    .map((op, index) => ({ ...op, index, time: index * 1e6 }));
}

/** The ids of the diagnoses, then the kinds of the unclassified anomalies. */
export async function idsOfResult(checked: CheckResult): Promise<readonly string[]> {
  const { result } = await diagnoseResults({ result: checked }, LIMITS);
  if (result?.verdict !== 'invalid') return [];
  const { anomalies, diagnoses = [], unclassified = anomalies } = result;
  return [
    ...diagnoses.map(({ id }) => id),
    ...new Set(unclassified.map(({ kind }) => `unclassified ${kind}`)),
  ];
}

export async function idsOf(checker: Checker, history: History): Promise<readonly string[]> {
  return idsOfResult(await checker.check(history, LIMITS));
}

export function pairsOf<T>(items: readonly T[]): [T, T][] {
  return items.flatMap((first, at) => items.slice(at + 1).map((second): [T, T] => [first, second]));
}
