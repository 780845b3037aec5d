// Reads all data after a crash, before a later write can hide a loss, and checks the history so far.

import type { Verdict } from '../../../../checkers/checker.ts';
import type { Workload } from '../../../../workloads/workload.ts';
import type { Generator } from '../../../generator/generator.ts';
import { done } from '../../../generator/step.ts';
import { isInMemory } from '../../../history/recorded-history.ts';
import type { Op } from '../../../history/types.ts';
import { isWritingTransaction } from '../../../history/writes.ts';
import { DEFAULT_CHECK_MEMORY_BYTES, runCheckers } from '../../judging/run-checkers.ts';
import type { Stepper } from '../stepper.ts';

const READS_MS = 10_000;
const CHECK_MS = 2_000;

export function isWrite(op: Pick<Op, 'f' | 'value'>, { operations }: Workload): boolean {
  if (op.f === 'txn' && Array.isArray(op.value)) return isWritingTransaction(op);
  return operations[op.f]?.idempotent !== true;
}

/** Performs the workload's final operations, as far as they only read. True if all succeeded. */
export async function readBack(stepper: Stepper, workload: Workload): Promise<boolean> {
  const { work, live } = stepper;
  // Business rules have observations instead.
  if (work.final === null || work.probes !== undefined || stepper.isStopped) return false;
  let hasWrite = false;
  const reading = (inner: Generator): Generator => ({
    next(context) {
      const step = inner.next(context);
      if (step.kind === 'done') return step;
      if (step.kind === 'pending') return { ...step, rest: reading(step.rest) };
      hasWrite = isWrite(step.op, workload);
      return hasWrite ? done : { ...step, rest: reading(step.rest) };
    },
    update: (context, event) => reading(inner.update(context, event)),
  });
  const { ended } = await live.clients.interpret(reading(work.final()), READS_MS);
  return ended && !hasWrite;
}

/** Only meaningful after a complete `readBack`. It never decides the run's verdict. */
export async function checkSoFar(stepper: Stepper): Promise<Verdict> {
  const { history } = stepper.live.recording.recorder;
  if (!isInMemory(history)) return 'unknown';
  const results = await runCheckers(stepper.work.checkers, [...history], {
    timeMsMax: CHECK_MS,
    memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
    now: () => stepper.now / 1e6,
  });
  const verdicts = Object.values(results).map(({ verdict }) => verdict);
  return (['invalid', 'unknown'] as const).find((each) => verdicts.includes(each)) ?? 'valid';
}
