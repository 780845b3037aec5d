// Long fork: two readers see two independent writes in opposite orders, which parallel snapshot
// isolation allows and snapshot isolation forbids. Counterpart: jepsen.tests.long-fork.
//
// Each key is written once. Keys come in groups of n; a read is of all keys of one group: `[['r',
// key, value|null]…]`. Of any two reads of a group, one must have seen everything that the other
// saw.

import { canonicalJson, type Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { type OpNames, opNames } from './op-names.ts';

/** How the keys are grouped. */
export interface LongForkOptions {
  /** Keys per group. Default: the number of keys in the first read. */
  readonly groupSize?: number;
}

/** The number of forks can be quadratic in the number of reads, so the search ends here. */
const FORKS_MAX = 1_000;

interface GroupRead {
  readonly op: Op;
  /** Key to value, null where nothing was seen. */
  readonly values: ReadonlyMap<string, Json>;
}

/**
 * Checks for the long fork anomaly. Counterpart: jepsen.tests.long-fork.
 *
 * Operations: `write` of `[['w', key, value]]`, once per key; `read` of all keys in one group,
 * `[['r', key, value | null] …]`. Statistics: the number of reads, of reads that saw nothing
 * (early) or everything (late), and up to 1,000 forks.
 */
export function longForkChecker(options: LongForkOptions): Checker {
  return {
    name: 'long-fork',
    promise: 'no two reads see two independent writes in opposite orders',
    check: (history) => checkLongFork(history, options),
  };
}

function checkLongFork(history: History, options: LongForkOptions): CheckResult {
  let { groupSize } = options;
  const written = new Set<string>();
  const groups = new Map<string, GroupRead[]>();
  const counts = { reads: 0, early: 0, late: 0 };
  for (const op of history) {
    if (op.f !== 'read' && op.f !== 'write') continue;
    if (op.type === (op.f === 'read' ? 'ok' : 'invoke') && !areMops(op.value)) {
      return unknown(op, 'its value must be a list of micro-operations, [name, key, value]');
    }
    const mops = op.value as readonly (readonly Json[])[];
    if (op.f === 'write' && op.type === 'invoke') {
      const key = canonicalJson(mops[0]?.[1] ?? null);
      if (written.has(key)) return unknown(op, `key ${key} is written more than once`);
      written.add(key);
    }
    if (op.f !== 'read' || op.type !== 'ok') continue;
    const values = new Map(
      mops.map(([, key, value]) => [canonicalJson(key ?? null), value ?? null]),
    );
    groupSize ??= mops.length;
    if (values.size !== groupSize || mops.length !== groupSize) {
      return unknown(op, `a read must cover ${groupSize} keys`);
    }
    const seen = [...values.values()].filter((value) => value !== null).length;
    counts.reads += 1;
    if (seen === 0) counts.early += 1;
    if (seen === groupSize) counts.late += 1;
    const group = [...values.keys()].sort().join(' ');
    const reads = groups.get(group) ?? [];
    reads.push({ op, values });
    groups.set(group, reads);
  }
  const forks: (readonly [GroupRead, GroupRead])[] = [];
  for (const reads of groups.values()) {
    const problem = addForks(reads, forks);
    if (problem !== undefined) return problem;
  }
  const statistics: Json = {
    'reads-count': counts.reads,
    'early-read-count': counts.early,
    'late-read-count': counts.late,
    forks: forks.map(([a, b]) => [a.op.index, b.op.index]),
  };
  const nameOf = opNames(history);
  const anomalies = forks.map((fork) => describe(fork, nameOf));
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

/**
 * Adds the pairs of reads of which neither saw all that the other did; reads that saw the same
 * count once.
 */
function addForks(
  reads: readonly GroupRead[],
  forks: (readonly [GroupRead, GroupRead])[],
): CheckResult | undefined {
  const distinct: GroupRead[] = [];
  for (const read of reads) {
    let isNew = true;
    for (const other of distinct) {
      if (forks.length === FORKS_MAX) return undefined;
      const more = [...read.values].filter(
        ([key, value]) => value !== null && other.values.get(key) === null,
      );
      const less = [...read.values].filter(
        ([key, value]) => value === null && other.values.get(key) !== null,
      );
      for (const [key, value] of read.values) {
        const theirs = other.values.get(key) ?? null;
        if (value !== null && theirs !== null && canonicalJson(value) !== canonicalJson(theirs)) {
          return unknown(read.op, `key ${key} is read with two values, but is written once`);
        }
      }
      if (more.length > 0 && less.length > 0) forks.push([other, read]);
      if (more.length === 0 && less.length === 0) isNew = false;
    }
    if (isNew) distinct.push(read);
  }
  return undefined;
}

function describe([a, b]: readonly [GroupRead, GroupRead], nameOf: OpNames): Anomaly {
  const onlySeenBy = (one: GroupRead, other: GroupRead) =>
    [...one.values].find(([key, value]) => value !== null && other.values.get(key) === null)?.[0];
  return {
    kind: 'long-fork',
    summary:
      `${nameOf(a.op.index)} saw key ${onlySeenBy(a, b)} but not ${onlySeenBy(b, a)}, and ` +
      `${nameOf(b.op.index)} saw the opposite.`,
    ops: [a.op.index, b.op.index].sort((x, y) => x - y),
  };
}

function areMops(value: Json | undefined): boolean {
  return Array.isArray(value) && value.length > 0 && value.every((mop) => Array.isArray(mop));
}

function unknown(op: Op, problem: string): CheckResult {
  return {
    verdict: 'unknown',
    reason: `operation ${op.index}: ${problem}`,
    statistics: { [MALFORMED_OPERATION]: op.index },
  };
}
