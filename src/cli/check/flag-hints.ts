// Suggests a flag where a history may be invalid only because the flag is missing.

import type { Anomaly } from '../../../checkers/checker.ts';
import { findHistoryJudge } from '../../../workloads/histories.ts';
import { initialHintOfEvents } from '../../check/initial-hint.ts';
import type { Events } from '../../history/events.ts';
import type { CheckOptions } from '../options/check.ts';

export function flagHints(
  workload: string,
  options: CheckOptions,
  history: Events,
  anomalies: readonly Anomaly[],
): readonly string[] {
  if (workload === 'register') {
    return initialHintOfEvents(history, '--model cas-register --initial 0');
  }
  const settings = findHistoryJudge(workload)?.settings ?? [];
  const hints: string[] = [];
  if (settings.includes('initial') && options.initial === undefined) {
    hints.push(...initialHintOfEvents(history, '--initial 0'));
  }
  if (!options.bufferedWrites && anomalies.some(({ kind }) => kind === 'internal')) {
    hints.push('if transactions are not meant to see their own writes, use --buffered-writes');
  }
  return hints;
}
