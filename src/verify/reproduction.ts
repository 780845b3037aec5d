// Takes the plan, the premises and the measured rates of a finding from its stored run.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readHistoryFile } from '../history/jsonl.ts';
import type { RunResults } from '../results/run.ts';
import { partsOf } from '../run/parts.ts';
import { RunFile } from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { profileOf } from '../search/simulate.ts';
import { readRecurrences } from '../search/trials/recurrence.ts';
import type { StoredFinding } from '../search/trials/stored-finding.ts';
import { readPlanFile } from '../spec/plan-file.ts';
import { idOf } from '../verdict/outcome.ts';
import { requiredPremisesOf } from './premises.ts';
import type { Measurement, Reproduction } from './types.ts';

/** Operations start at random times, so without a margin half of the trials would have too few. */
const OPERATIONS_MARGIN = 2;

export function reproductionOf(stored: StoredFinding): Reproduction {
  const { run, finding } = stored;
  const spec = writtenSpec(stored);
  const recorded = readRecurrences(run.directory, idOf(finding));
  return {
    finding: { signature: finding.signature, ...(finding.id && { id: finding.id }) },
    premises: [...requiredPremisesOf(spec.plan ?? [], run.results), ...unplannedOf(stored)],
    measurements: [
      ...(recorded.some(({ source }) => source === 'sweep') ? [] : confirmationsOf(stored)),
      ...recorded.map(({ source, hits, of }) => ({ source, hits, of })),
    ],
    spec,
    ...groupsOf(run.results),
  };
}

/** A run splits a sharded group into shards, whose members may differ in the next run. */
function groupsOf({ cluster }: RunResults): Pick<Reproduction, 'groups'> {
  if (!cluster?.isDeclared || cluster.groups.some(({ isShard }) => isShard)) return {};
  return {
    groups: cluster.groups.map(({ name, nodes, voters, witnesses }) => ({
      ...{ name, nodes },
      ...(voters && { voters }),
      ...(witnesses && { witnesses }),
    })),
  };
}

/** Writes out what the seed has chosen, so that other seeds get the same faults and conditions. */
function writtenSpec({ run, registry }: StoredFinding): RunSpec {
  const { exploration, ...spec } = run.test.spec;
  const { system } = partsOf(spec, registry);
  const plan = readPlanFile(join(run.directory, RunFile.plan), { ...spec, system });
  // A sweep ends a run without faults long before its time limit, but nothing would end a trial.
  const timeLimitMs = exploration && plan.length === 0 ? lengthMsOf(run) : spec.timeLimitMs;
  const profile = spec.profile && profileOf(spec);
  return { ...spec, plan, timeLimitMs, profile, stopOnViolation: false };
}

/**
 * Long enough for the run's time and for its operations, which a sweep sends without a rate limit.
 * The time is on the cluster's clock, which in a simulation is not that of `durationsMs`.
 */
function lengthMsOf({ directory, test, results }: StoredFinding['run']): number {
  const { rate, timeLimitMs } = test.spec;
  const path = join(directory, RunFile.history);
  const last = existsSync(path) ? readHistoryFile(path).at(-1) : undefined;
  if (last === undefined) return timeLimitMs;
  const loadSeconds = rate ? (OPERATIONS_MARGIN * results.operations.invoked) / rate : 0;
  return Math.ceil(Math.max(last.time / 1e9, loadSeconds)) * 1_000;
}

/** The search for file points runs these commands, but a trial does not, so none can pass. */
function unplannedOf({ run, registry }: StoredFinding): readonly string[] {
  const { spec } = run.test;
  const findsFiles = spec.exploration?.group === null && spec.exploration.kinds.includes('files');
  if (!findsFiles) return [];
  const { maintenance = [] } = partsOf(spec, registry).system;
  return maintenance.map(({ name }) => `maintenance command ${name}`);
}

/** A sweep reports the faults because they failed once, so that cluster does not count. */
function confirmationsOf({ violation }: StoredFinding): readonly Measurement[] {
  const { failed = 0, clusters = 0 } = violation?.recurrence ?? {};
  if (failed === 0 || clusters < 2) return [];
  return [{ source: 'sweep', hits: failed - 1, of: clusters - 1 }];
}
