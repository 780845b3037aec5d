// Runs whose load or checkers could not have revealed a violation. Faults that tested nothing are
// covered in verdict.ts, and operations that mostly fail in failure-rate.ts.

import { baseName } from '../../checkers/result-names.ts';
import { statsChecker } from '../../checkers/stats.ts';
import type { HistoryContract } from '../../workloads/histories.ts';
import type { OperationShape, WorkloadRun } from '../../workloads/workload.ts';
import { errorWithRequest } from '../history/expected-error.ts';
import { eventsWith, firstEvent, lastEvent, someEvent } from '../history/recorded-history.ts';
import { isRead, isSteps, type ReplyCheck, type ResultContract } from '../history/replies.ts';
import type { Op } from '../history/types.ts';
import type { Doubt, RunResults } from '../results/run.ts';
import type { RunSpec } from './types.ts';
import { doubtRequired } from './verdict.ts';

export interface LoadContext {
  readonly work: Pick<WorkloadRun, 'required'>;
  readonly operations: ResultContract;
  readonly rate: RunSpec['rate'];
  readonly phasesNs: RunResults['phasesNs'];
}

export function doubtLoad(history: Iterable<Op>, context: LoadContext): readonly Doubt[] {
  // Final reads alone could satisfy a workload.
  if (context.rate === 0) return [untested('the rate is 0')];
  const { operations, work } = context;
  const missing = doubtEvidence(history, { operations, required: work.required });
  if (missing.length > 0) return missing;
  if (!someEvent(history, (op) => op.type === 'ok' && isOfClient(op))) {
    return [untested('no operation succeeded')];
  }
  const { liveness, heal = Number.POSITIVE_INFINITY } = context.phasesNs;
  if ((firstEvent(history, isOfClient) as Op).time >= (liveness ?? heal)) {
    return [untested('no operation began before the time limit')];
  }
  return [];
}

/** The evidence that a workload requires and a history lacks, for runs and files alike. */
export function doubtEvidence(
  history: Iterable<Op>,
  { operations, required }: HistoryContract,
): readonly Doubt[] {
  const missing = doubtRequired(history, required);
  if (missing.length > 0) return missing;
  const functions = Object.keys(operations).filter((f) => operations[f]?.repeats === 'steps');
  if (functions.length === 0) {
    // A custom workload may have transactions without declaring their steps.
    const hasWrites =
      'txn' in operations && someEvent(eventsWith(history, 'f', 'txn'), isWritingTransaction);
    return hasWrites ? doubtCommitted(history, 'write', isWritingTransaction) : [];
  }
  return (['write', 'read'] as const).flatMap((access) =>
    doubtCommitted(
      history,
      access,
      ({ f, value }) =>
        functions.includes(f) &&
        isSteps(value) &&
        value.some((step) => isRead(step) === (access === 'read')),
    ),
  );
}

export function doubtReplies({ mismatch }: ReplyCheck): readonly Doubt[] {
  return mismatch === null ? [] : [{ code: 'client-misspoke', text: mismatch }];
}

function isOfClient({ process }: Op): boolean {
  return process !== 'nemesis';
}

/** A run needs a checker that can find a violation, or invariants. */
export function doubtCheckers(checkers: WorkloadRun['checkers']): readonly Doubt[] {
  if (checkers.some(({ name }) => baseName(name) !== statsChecker.name)) return [];
  return [{ code: 'no-checker', text: 'the workload has no checker, so nothing was checked' }];
}

/** Reads alone, or writes alone, are consistent under every isolation level. */
function doubtCommitted(
  history: Iterable<Op>,
  access: 'read' | 'write',
  hasAccess: (op: Op) => boolean,
): readonly Doubt[] {
  if (someEvent(history, (op) => op.type === 'ok' && hasAccess(op))) return [];
  const last = lastEvent(history, (op) => op.type !== 'invoke' && hasAccess(op));
  return [
    untested(`no transaction with a ${access} committed`, last?.error && errorWithRequest(last)),
  ];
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
