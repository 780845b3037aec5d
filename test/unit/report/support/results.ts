// The results of a run, for tests of reports.

import type { RunResults } from '../../../../src/results/run.ts';

export function resultsWith(parts: Partial<RunResults>): RunResults {
  return {
    verdict: 'valid',
    checkers: {},
    doubts: [],
    faults: [],
    operations: { invoked: 1, ok: 1, fail: 0, info: 0 },
    nodes: {},
    durationsMs: {},
    phasesNs: {},
    stopped: null,
    ...parts,
  };
}
