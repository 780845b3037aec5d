// Decides whether a sweep can continue after its first runs. An obstacle ends the sweep.

import { gapOfRun, sweepGap } from './gaps.ts';
import type { NamedRun, SweepGap } from './types.ts';

/** Unless the run without faults passes, no later failure can be attributed to a fault. */
export function obstaclesOfControl({ name, results }: NamedRun): readonly SweepGap[] {
  return results.verdict === 'invalid'
    ? [sweepGap('the checks fail without faults, so none was tried')]
    : results.doubts.map((doubt) => ({ ...gapOfRun(name, doubt), text: doubt.text }));
}

/** If a cluster lacks a failover that it should have, every scenario would wait for one in vain. */
export function obstaclesOfFirstScenario({ name, results }: NamedRun): readonly SweepGap[] {
  const { scenarios = [], doubts } = results;
  return doubts
    .filter(
      ({ code }) =>
        scenarios.length === 0 || ['no-failover', 'topology-unconfirmed'].includes(code),
    )
    .map((doubt) => gapOfRun(name, doubt));
}
