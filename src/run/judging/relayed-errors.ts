// An HTTP fault may send an error status after the callee did the work. If a gateway relays only that
// status, a client that lists it in `fail` records finished work as failed. That looks the same as an
// application that wrongly refuses, so a violation that depends on such a result is inconclusive.

import type { CheckResult } from '../../../checkers/checker.ts';
import { kindNamed } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { httpStatusOf } from '../../history/expected-error.ts';
import { isInMemory, type RecordedHistory } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import { unconfirmed } from '../interruption.ts';

type Results = Readonly<Record<string, CheckResult>>;

/** Repeats a check that found a violation, with the suspect failures as indeterminate results. */
export async function checkDespiteRelayedErrors(
  history: RecordedHistory,
  faults: readonly FaultRecord[],
  results: Results,
  check: (history: RecordedHistory) => Promise<Results>,
): Promise<Results> {
  if (Object.values(results).every(({ verdict }) => verdict !== 'invalid')) return results;
  const suspects = findSuspects(history, faults);
  const [status] = suspects.values();
  if (status === undefined) return results;
  const repeated = await check(
    mapped(history, (op) => (suspects.has(op.index) ? { ...op, type: 'info' } : op)),
  );
  const why = `requests failed with status ${status} while a fault injected it, and a gateway may have relayed it (remove ${status} from fail and definite)`;
  return Object.fromEntries(
    Object.entries(results).map(([name, result]) => [
      name,
      repeated[name]?.verdict === 'invalid' ? repeated[name] : unconfirmed(result, why),
    ]),
  );
}

/** A long history stays on disk. */
function mapped(history: RecordedHistory, change: (op: Op) => Op): RecordedHistory {
  if (isInMemory(history)) return history.map(change);
  return {
    length: history.length,
    slice: (from, to) => history.slice(from, to).map(change),
    *[Symbol.iterator]() {
      for (const op of history) yield change(op);
    },
  };
}

/** The status of each suspect failure, by its index. */
function findSuspects(
  history: RecordedHistory,
  faults: readonly FaultRecord[],
): ReadonlyMap<number, number> {
  const injected = faults.flatMap((fault) =>
    (kindNamed(fault.kind)?.lateStatuses?.(fault.resolved) ?? []).map((status) => ({
      ...fault,
      status,
    })),
  );
  const suspects = new Map<number, number>();
  if (injected.length === 0) return suspects;
  const invokedAt = new Map<Op['process'], number>();
  for (const op of history) {
    if (op.type === 'invoke') invokedAt.set(op.process, op.time);
    if (op.type !== 'fail') continue;
    const start = invokedAt.get(op.process) ?? op.time;
    const fault = injected.find(
      ({ status, injectedAt, healedAt }) =>
        start <= healedAt && op.time >= injectedAt && status === httpStatusOf(op),
    );
    if (fault !== undefined) suspects.set(op.index, fault.status);
  }
  return suspects;
}
