// Runs whose load or checkers could not have revealed a violation. Faults that tested nothing are
// covered in verdict.ts, and operations that mostly fail in failure-rate.ts.

import { baseName } from '../../checkers/result-names.ts';
import { statsChecker } from '../../checkers/stats.ts';
import type { OperationShape, WorkloadRun } from '../../workloads/workload.ts';
import { eventsWith, firstEvent, lastEvent, someEvent } from '../history/recorded-history.ts';
import type { Op } from '../history/types.ts';
import type { Doubt, RunResults, RunSpec } from './types.ts';
import { doubtRequired } from './verdict.ts';

export interface LoadContext {
  readonly work: Pick<WorkloadRun, 'required'>;
  readonly rate: RunSpec['rate'];
  readonly phasesNs: RunResults['phasesNs'];
}

export function doubtLoad(history: Iterable<Op>, context: LoadContext): readonly Doubt[] {
  // Final reads alone could satisfy a workload.
  if (context.rate === 0) return [untested('the rate is 0')];
  const missing = doubtRequired(history, context.work.required);
  if (missing.length > 0) return missing;
  if (!someEvent(history, (op) => op.type === 'ok' && isOfClient(op))) {
    return [untested('no operation succeeded')];
  }
  const { liveness, heal = Number.POSITIVE_INFINITY } = context.phasesNs;
  if ((firstEvent(history, isOfClient) as Op).time >= (liveness ?? heal)) {
    return [untested('no operation began before the time limit')];
  }
  return doubtTransactions(history);
}

function isOfClient({ process }: Op): boolean {
  return process !== 'nemesis';
}

/** A run needs a checker that can find a violation, or invariants. */
export function doubtCheckers(checkers: WorkloadRun['checkers']): readonly Doubt[] {
  if (checkers.some(({ name }) => baseName(name) !== statsChecker.name)) return [];
  return [{ code: 'no-checker', text: 'the workload has no checker, so nothing was checked' }];
}

/** Reads of an empty database are consistent under every isolation level. */
function doubtTransactions(history: Iterable<Op>): readonly Doubt[] {
  if (
    someEvent(eventsWith(history, 'f', 'txn'), (op) => op.type === 'ok' && isWritingTransaction(op))
  )
    return [];
  const last = lastEvent(
    eventsWith(history, 'f', 'txn'),
    (op) => op.type !== 'invoke' && isWritingTransaction(op),
  );
  if (last === undefined) return [];
  return [untested('no transaction with a write committed', last.error?.text)];
}

/** False for reads, and for transactions that only read. */
export function changesState(
  { f, value }: Pick<Op, 'f' | 'value'>,
  operations: Readonly<Record<string, Pick<OperationShape, 'idempotent'>>>,
): boolean {
  if (operations[f]?.idempotent === true) return false;
  return (
    f !== 'txn' ||
    !Array.isArray(value) ||
    value.some((step) => !Array.isArray(step) || step[0] !== 'r')
  );
}

export function isWritingTransaction({ f, value }: Pick<Op, 'f' | 'value'>): boolean {
  if (f !== 'txn' || !Array.isArray(value)) return false;
  return value.some((step) => Array.isArray(step) && (step[0] === 'w' || step[0] === 'append'));
}

function untested(reason: string, error?: string): Doubt {
  const text = `${reason}, so nothing was tested${error === undefined ? '' : `: ${error}`}`;
  return { code: 'required-operation-missing', text };
}
