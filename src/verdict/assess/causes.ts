// What the codes and causes of a run's reasons say about the course of that run.

import type { Doubt, DoubtCause, RunResults } from '../../results/run.ts';

export function hasCause({ causes = [] }: Doubt, ...wanted: readonly DoubtCause[]): boolean {
  return causes.some((cause) => wanted.includes(cause));
}

/** The sweep's other clusters may be the reason. */
export function wasOverloaded({ doubts }: RunResults): boolean {
  return doubts.some((doubt) => hasCause(doubt, 'overloaded'));
}

/** The failed recovery that the run attributed to an overloaded host, if it had one. */
export function overloadedRecoveryOf({ doubts }: RunResults): Doubt | undefined {
  return doubts.find((doubt) => doubt.code === 'no-recovery' && hasCause(doubt, 'overloaded'));
}

/** Whether the sweep made the run stop waiting for an effect or a response. */
export function wasHurried({ doubts }: RunResults): boolean {
  return doubts.some((doubt) => hasCause(doubt, 'cut-short'));
}

/** Whether the run left this question to the confirmation of its suspects. */
export function isDeferred(doubt: Doubt): boolean {
  return hasCause(doubt, 'cut-short', 'unconfirmed');
}

export function isRecoveryUndecided({ doubts }: RunResults): boolean {
  return doubts.some(({ code }) => code === 'no-recovery');
}
