// Instantiates a workload, in the same way for a run and for a later check of its history.

import type { Checker } from '../../../checkers/checker.ts';
import { claimName } from '../../../checkers/result-names.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import { pointOf } from '../../../nemeses/index.ts';
import { withMaelstromLoad } from '../../../workloads/maelstrom/index.ts';
import type { ProbedRun } from '../../../workloads/probes.ts';
import type { Workload, WorkloadRun } from '../../../workloads/workload.ts';
import { createRandom, type Random } from '../../base/random.ts';
import { INSIDE } from '../../system/invariant.ts';
import type { RunSpec } from '../types.ts';

type WorkSpec = Pick<RunSpec, 'seed' | 'concurrency' | 'keys' | 'operationsPerKeyMax'> &
  Pick<RunSpec, 'settings' | 'options' | 'shape' | 'likeMaelstrom'>;

/** `random` is the run's root stream. The checkers of the result have distinct names. */
export function createWork(
  workload: Workload,
  spec: WorkSpec & Partial<Pick<RunSpec, 'plan'>>,
  random: Random = createRandom(spec.seed),
  nonce?: number,
): WorkloadRun {
  const { concurrency, keys, operationsPerKeyMax, settings, shape } = spec;
  const options = {
    random: random.fork('workload'),
    concurrency,
    keys,
    operationsPerKeyMax,
    systemOptions: spec.options,
    ...(settings === undefined ? {} : { settings }),
    ...(shape === undefined ? {} : { shape }),
    ...(nonce === undefined ? {} : { nonce }),
  };
  const whole: ProbedRun = workload.create(options);
  const actions = (spec.plan ?? [])
    .flatMap((fault) => pointOf(fault)?.point ?? [])
    .flatMap((point) => ('action' in point && point.action) || []);
  const created = whole.only?.(actions) ?? whole;
  const work = spec.likeMaelstrom ? withMaelstromLoad(created, workload.name, options) : created;
  return { ...work, checkers: withDistinctNames(work.checkers) };
}

/** Reports find invariants and statistics by name, so no other checker gets those names. */
function withDistinctNames(checkers: readonly Checker[]): readonly Checker[] {
  const taken = new Set([INSIDE, ...(checkers.includes(statsChecker) ? [statsChecker.name] : [])]);
  return checkers.map((checker) => {
    const name = checker === statsChecker ? checker.name : claimName(checker.name, taken);
    return name === checker.name ? checker : { ...checker, name };
  });
}
