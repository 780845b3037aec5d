// Fencing: tokens grow with every grant, and what they protect never goes back.
//
// Of the grants (see lock-grants.ts), for each lock: no token twice, and a later grant has a larger
// one. One is later where it was asked for after the other was told; or where both were released
// with success, which shows that each was held from when it was told until then, and the one ended
// before the other was told.
//
// Of the store: `write` {token, value}, `read` ok {token, value} or null. Values are written once.
// Under one token writes take effect in the order in which their holder made them. So every write
// has a rank, (token, turn), and what the store holds may only rise. That is linearizability, made
// easy by the ranks:
//
//   order by rank; each operation takes effect at the earliest moment that is possible after all
//   before it; where that is later than its end, an operation of no higher rank began too late
//
// A write that is indeterminate counts where it was read.

import type { Json, JsonObject } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { tokenAnomalies } from './fencing-tokens.ts';
import { readLockHistory } from './lock-grants.ts';
import { type OpNames, opNames } from './op-names.ts';

/**
 * Checks a lock's fencing tokens.
 *
 * Operations: `acquire`, `extend`, `enqueue`, `await` and `release` take `{owner}` and return
 * `{token}`; `write` of `{token, value}` and `read` access the protected resource. Finds
 * `token-reused`, `token-not-grown`, `older-token-accepted`, `lost-write` and `unwritten-value`.
 * Statistics: the number of grants, protected writes and reads checked.
 */
export const fencingChecker: Checker = {
  name: 'fencing',
  needsCompleteRun: false,
  promise:
    'fencing tokens increase with every grant, and no write with an older token follows one with a newer token',
  check: diagnosable(checkFencing, async (history, budget) => {
    const { proposeForLocks } = await import('./diagnosis/locks/propose.ts');
    return proposeForLocks(history, 'fencing', budget);
  }),
};

function checkFencing(history: History): CheckResult {
  const nameOf = opNames(history);
  const locks = readLockHistory(history);
  if (typeof locks === 'string') return { verdict: 'unknown', reason: locks };
  const told = locks.grants.filter(({ token }) => token !== null);
  const { byKey, problem } = readStore(history, nameOf);
  if (problem !== null) return { verdict: 'unknown', reason: problem };
  const stores = [...byKey.values()];
  const anomalies = [
    ...tokenAnomalies(told),
    ...stores.flatMap(({ accesses, strange }) => [...strange, ...judgeStore(accesses, nameOf)]),
  ];
  const all = stores.flatMap(({ accesses }) => accesses);
  const statistics: Json = {
    grants: told.length,
    writes: all.filter(({ isWrite }) => isWrite).length,
    reads: all.filter(({ isWrite }) => !isWrite).length,
  };
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

/** A read, or a write that took effect. */
interface Access {
  readonly isWrite: boolean;
  readonly token: number;
  /** Which of its token's writes: the index of its invocation. */
  readonly turn: number;
  readonly from: number;
  readonly until: number;
  readonly op: Op;
}

interface Store {
  readonly accesses: Access[];
  readonly strange: Anomaly[];
}

interface Write {
  readonly token: number;
  readonly invoke: Op;
  completion: Op | null;
  wasRead: boolean;
}

function readStore(
  history: History,
  nameOf: OpNames,
): {
  readonly byKey: ReadonlyMap<string, Store>;
  readonly problem: string | null;
} {
  const writes = new Map<string, Map<string, Write>>();
  const reads: { readonly invoke: Op; readonly completion: Op }[] = [];
  const open = new Map<Op['process'], Op>();
  for (const op of history) {
    if (op.process === 'nemesis' || (op.f !== 'write' && op.f !== 'read')) continue;
    if (op.type === 'invoke') {
      open.set(op.process, op);
      if (op.f === 'read') continue;
      const { token, value } = fields(op.value);
      const ofKey = writes.get(op.key ?? '') ?? new Map<string, Write>();
      const name = JSON.stringify(value ?? null);
      if (typeof token !== 'number' || ofKey.has(name)) {
        const reason = `operation ${op.index}: a write must have a token and a unique value`;
        return { byKey: new Map(), problem: reason };
      }
      writes.set(
        op.key ?? '',
        ofKey.set(name, { token, invoke: op, completion: null, wasRead: false }),
      );
      continue;
    }
    const invoke = open.get(op.process);
    open.delete(op.process);
    if (invoke === undefined) continue;
    if (op.f === 'read' && op.type === 'ok') reads.push({ invoke, completion: op });
    const write = writes
      .get(op.key ?? '')
      ?.get(JSON.stringify(fields(invoke.value)['value'] ?? null));
    if (op.f === 'write' && write !== undefined && op.type !== 'info') write.completion = op;
  }
  return { byKey: byKeyOf(writes, reads, nameOf), problem: null };
}

function byKeyOf(
  writes: ReadonlyMap<string, ReadonlyMap<string, Write>>,
  reads: readonly { readonly invoke: Op; readonly completion: Op }[],
  nameOf: OpNames,
): ReadonlyMap<string, Store> {
  const byKey = new Map<string, Store>();
  const storeOf = (key: string): Store => {
    const store = byKey.get(key) ?? { accesses: [], strange: [] };
    byKey.set(key, store);
    return store;
  };
  for (const { invoke, completion } of reads) {
    const key = invoke.key ?? '';
    const { accesses, strange } = storeOf(key);
    const span = { isWrite: false, from: invoke.time, until: completion.time, op: completion };
    if ((completion.value ?? null) === null) {
      accesses.push({ ...span, token: Number.NEGATIVE_INFINITY, turn: 0 });
      continue;
    }
    const { token, value } = fields(completion.value);
    const write = writes.get(key)?.get(JSON.stringify(value ?? null));
    if (write === undefined || write.token !== token || write.completion?.type === 'fail') {
      strange.push({
        kind: 'unwritten-value',
        key,
        summary: `${nameOf(completion.index)} read ${JSON.stringify(completion.value)} from ${key}, which was never written there.`,
        ops: [completion.index],
      });
      continue;
    }
    write.wasRead = true;
    accesses.push({ ...span, token: write.token, turn: write.invoke.index });
  }
  for (const [key, ofKey] of writes) {
    for (const { token, invoke, completion, wasRead } of ofKey.values()) {
      if (completion?.type !== 'ok' && !wasRead) continue;
      const until = completion?.type === 'ok' ? completion.time : Number.POSITIVE_INFINITY;
      const op = completion ?? invoke;
      storeOf(key).accesses.push({
        isWrite: true,
        token,
        turn: invoke.index,
        from: invoke.time,
        until,
        op,
      });
    }
  }
  return byKey;
}

/** The first access that comes too late for what went before it. */
function judgeStore(accesses: readonly Access[], nameOf: OpNames): Anomaly[] {
  const ordered = [...accesses].sort(
    (a, b) => order(a.token, b.token) || a.turn - b.turn || Number(b.isWrite) - Number(a.isWrite),
  );
  let latest: Access | null = null;
  for (const access of ordered) {
    if (latest !== null && latest.from > access.until) return [anomalyOf(access, latest, nameOf)];
    if (latest === null || access.from > latest.from) latest = access;
  }
  return [];
}

/**
 * `low` has the higher place in the order, or the same, and was over before `late`, of a lower one,
 * began.
 */
function anomalyOf(high: Access, late: Access, nameOf: OpNames): Anomaly {
  const ops = [high.op.index, late.op.index].sort((a, b) => a - b);
  const key = late.op.key ?? '';
  const [what, before] = [accessText(late, nameOf), accessText(high, nameOf)];
  if (late.isWrite) {
    const kind = 'older-token-accepted';
    const summary = `${what} was accepted by ${key}, although ${before} completed before it began.`;
    return { kind, key, summary, ops };
  }
  const summary = `${what} of ${key} did not see ${before}, which completed before it began.`;
  return { kind: 'lost-write', key, summary, ops };
}

function accessText({ isWrite, token, op }: Access, nameOf: OpNames): string {
  const what = isWrite ? 'a write' : 'a read';
  return token === Number.NEGATIVE_INFINITY
    ? `an empty read (${nameOf(op.index)})`
    : `${what} with token ${token} (${nameOf(op.index)})`;
}

function order(a: number, b: number): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function fields(value: Json | undefined): JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as JsonObject)
    : {};
}
