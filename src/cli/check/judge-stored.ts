// Chooses the checkers for one test of a `store/` folder. A test that `ordeal maelstrom` wrote keeps
// what its history does not show: the run's settings, and its reasons for `unknown`.

import {
  AVAILABILITY,
  availabilityPromise,
  checkAvailability,
} from '../../../checkers/availability.ts';
import type { Checker } from '../../../checkers/checker.ts';
import { findHistoryJudge } from '../../../workloads/histories.ts';
import { findWorkload } from '../../../workloads/index.ts';
import { ordealRunOf, recordedOptions, type StoredTest } from '../../check/jepsen-store.ts';
import type { HistoryFileSettings } from '../../check/judge-history-file.ts';
import { createWork } from '../../run/clients/create-work.ts';
import type { RunSpec } from '../../run/types.ts';
import { reasonOf } from '../../verdict/reasons.ts';
import type { CheckOptions } from '../options/check.ts';
import { judgingBy } from './judge-named.ts';

/** With `--workload`, only the history counts. */
export function judgingOfStored(
  test: StoredTest,
  options: CheckOptions,
): HistoryFileSettings['judging'] {
  const run = options.workload === null ? ordealRunOf(test) : null;
  if (run === null) return judgingBy(options, recordedOptions(test));
  const { spec } = run.test;
  const judge = findHistoryJudge(spec.workload);
  const recorded = judge?.settings.includes('consistency') ? spec.settings?.consistency : null;
  const consistency = options.consistency ?? recorded ?? null;
  const judgingOf = judgingBy({ ...options, workload: spec.workload, consistency });
  const workload = judge === null ? findWorkload(spec.workload) : null;
  // The checkers run again, and report their own reasons if those still apply.
  const kept = (run.results?.doubts ?? []).filter(
    ({ code }) => reasonOf(code).source !== 'checker',
  );
  return (history, file) => {
    const judging = judgingOf(history, file);
    const { checkers } = workload === null ? judging : createWork(workload, spec);
    return {
      ...judging,
      // Ordeal's clients record no statuses, so such a value is the node's own reply.
      malformed: undefined,
      checkers: [...checkers, ...availabilityCheckers(spec)],
      doubts: (ops) => [
        ...kept,
        ...judging.doubts(ops).filter(({ text }) => kept.every((doubt) => doubt.text !== text)),
      ],
    };
  };
}

function availabilityCheckers({ availability }: RunSpec): readonly Checker[] {
  if (availability === undefined) return [];
  const check: Checker['check'] = (history) => checkAvailability(history, availability);
  return [{ name: AVAILABILITY, promise: availabilityPromise, check }];
}
