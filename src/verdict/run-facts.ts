// What the reasons of one run say about the course of that run.

import { count } from '../base/text.ts';
import type { Doubt, RunResults } from '../results/run.ts';
import { reasonOf } from './reasons.ts';

type Doubted = Pick<RunResults, 'doubts'>;

function find({ doubts }: Doubted, ...codes: readonly Doubt['code'][]): Doubt | undefined {
  return doubts.find(({ code }) => codes.includes(code));
}

function has(run: Doubted, ...codes: readonly Doubt['code'][]): boolean {
  return find(run, ...codes) !== undefined;
}

export function wasInterrupted(run: Doubted): boolean {
  return has(run, 'interrupted');
}

/** Whether `validate` ended the main phase, because an operation never succeeded. */
export function wasEndedByValidate(run: Pick<RunResults, 'doubts' | 'durationsMs'>): boolean {
  return has(run, 'rehearsal-failed') && run.durationsMs.main !== undefined;
}

/** Whether the user or a failure of the harness ended the run. */
export function wasCutShort(run: Doubted): boolean {
  return wasInterrupted(run) || run.doubts.some(({ endedRun }) => endedRun);
}

export function haveFinalReadsFailed(run: Doubted): boolean {
  return has(run, 'final-reads-failed');
}

/** Whether the run was cut short, or a failure prevented some of its final reads. */
export function endedEarly(run: Pick<RunResults, 'doubts' | 'faults' | 'phasesNs'>): boolean {
  const isDown = run.faults.some(({ recovery }) => recovery?.outcome === 'not-recovered');
  const hasFailed =
    has(run, 'no-recovery') || run.doubts.some(({ code }) => reasonOf(code).endsRun);
  const lacksReads = run.phasesNs.final === undefined || haveFinalReadsFailed(run);
  return wasCutShort(run) || ((isDown || hasFailed) && lacksReads);
}

/** If so, the system is not responsible for a lack of progress. */
export function wereClientsCutOff(run: Doubted): boolean {
  return has(run, 'tunnel-stalled') || run.doubts.some(({ endedRun }) => endedRun);
}

/** If so, the runtime may have caused the exits and errors of the nodes. */
export function hasRuntimeFailed(doubts: readonly Doubt[]): boolean {
  return doubts.some(({ code }) => reasonOf(code).source === 'runtime');
}

/** If so, the system is not responsible for staying down. */
export function hasHookFailed(run: Doubted): boolean {
  return has(run, 'hook-failed');
}

export function wasEngineLost(run: Doubted): boolean {
  return lostRuntimeOf(run) !== undefined;
}

/** The failure of the engine, of an agent, or of a call to either. */
export function lostRuntimeOf(run: Doubted): Doubt | undefined {
  return find(run, 'engine-lost');
}

/** If so, any later call to the runtime is expected to fail. */
export function hasRuntimeStopped(run: Doubted): boolean {
  return has(run, 'engine-lost', 'node-stuck');
}

export function usedUnsimulatedFeature(run: Doubted): boolean {
  return has(run, 'not-simulated');
}

export function failedRehearsalOf(run: Doubted): Doubt | undefined {
  return find(run, 'rehearsal-failed');
}

/** After a failed rehearsal, every check would only report that it had nothing to check. */
export function isCheckable(run: Doubted): boolean {
  return !has(run, 'rehearsal-failed') && !run.doubts.some(({ voidsRun }) => voidsRun);
}

export function hasUndecidedCheck(run: Doubted): boolean {
  return has(run, 'checker-undecided');
}

/** A check that is `invalid` for one key reports no reason for the keys that it could not decide. */
export function undecidedKeysOf({ checkers }: Pick<RunResults, 'checkers'>): readonly Doubt[] {
  return Object.entries(checkers).flatMap(([check, { verdict, statistics }]): Doubt[] => {
    const keys = (statistics as { readonly 'undecided-keys'?: number } | undefined)?.[
      'undecided-keys'
    ];
    if (verdict !== 'invalid' || !keys) return [];
    return [
      {
        code: 'checker-undecided',
        check,
        text: `checker ${check} could not decide ${count(keys, 'other key')}`,
      },
    ];
  });
}

/** How a replay differed from the run, if it did. */
export function nondeterminismOf(run: Doubted): string | undefined {
  return find(run, 'nondeterminism')?.text;
}

export function missedStoredData(run: Doubted): boolean {
  return has(run, 'no-stored-data-hit');
}

/** Whether the run's only problem is that some faults had nothing to act on. */
export function hasOnlyIdleFaults({ doubts }: Doubted): boolean {
  return (
    doubts.length > 0 &&
    doubts.every(({ code }) => code === 'no-stored-data-hit' || code === 'fault-without-evidence')
  );
}
