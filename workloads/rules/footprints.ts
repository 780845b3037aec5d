// The workload of actions without checks. A run with points drives it, and records the footprints.

import { footprintsChecker } from '../../checkers/footprints/checker.ts';
import { PREPARE, READ_FOOTPRINT } from '../../checkers/footprints/reading.ts';
import { statsChecker } from '../../checkers/stats.ts';
import type { ProbedRun, Probes } from '../probes.ts';
import type { Workload, WorkloadOptions } from '../workload.ts';
import type { ActionLoad } from './actions.ts';
import { rulesWorkload } from './rules.ts';

/** A request that timed out could change rows during the next one. */
const REQUEST_MS = 10_000;
const READING_MS = 60_000;

export function footprintsWorkload(name: string, declared: readonly ActionLoad[]): Workload {
  const actions = declared.map((each) => ({
    ...each,
    timeoutMs: Math.max(each.timeoutMs, REQUEST_MS),
  }));
  const { operations } = rulesWorkload(name, actions, []);
  const create = (options: WorkloadOptions, used: readonly ActionLoad[]): ProbedRun => {
    const { generator, required, probes }: ProbedRun = rulesWorkload(name, used, []).create(
      options,
    );
    return {
      generator,
      required,
      final: null,
      checkers: [footprintsChecker, statsChecker],
      // The sweep lists the actions without a footprint.
      probes: {
        ...(probes as Probes),
        gaps: () => ({ untested: [], uncheckedActions: [], warnings: [] }),
      },
      only(names) {
        const named = actions.filter((each) => names.includes(each.name));
        const renewals = actions.filter((each) =>
          named.some(({ renewal }) => renewal?.action === each.name),
        );
        return create(
          options,
          named.length === 0 ? actions : [...new Set([...renewals, ...named])],
        );
      },
    };
  };
  return {
    name,
    summary: 'the actions of a config, compared with their footprints; for sweeps only',
    promise: footprintsChecker.promise as string,
    operations: {
      ...Object.fromEntries(Object.entries(operations).filter(([, { idempotent }]) => !idempotent)),
      [PREPARE]: {
        summary: 'performs all steps of an action but the last',
        key: true,
        takes: 'its id and its values, by name',
        gives: null,
        // It must not count as a write that the system has served.
        idempotent: true,
        timeoutMs: Math.max(...actions.map(({ timeoutMs }) => timeoutMs)),
      },
      [READ_FOOTPRINT]: {
        summary: 'reads the rows that a request has changed',
        key: true,
        takes: 'the request and the stage',
        gives: 'its responses and changes, without their values',
        idempotent: true,
        timeoutMs: READING_MS,
      },
    },
    create: (options) => create(options, actions),
  };
}
