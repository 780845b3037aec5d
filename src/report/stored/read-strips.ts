// Reads the runs of a stored sweep into the strips of its scenarios.

import { join } from 'node:path';
import { findWorkload } from '../../../workloads/index.ts';
import type { RunResults } from '../../results/run.ts';
import { RunFile, readStoredRun } from '../../run/stored-run.ts';
import type { SweepOutcome, SweepResults, SweptScenario } from '../../sweep/types.ts';
import { activityOf, readActivity } from '../../sweep/write-gaps/read-activity.ts';
import {
  chooseRuns,
  type MeasuredRun,
  measureScenarios,
  writeOperationsOf,
} from '../../sweep/write-gaps/scenario-runs.ts';
import { nodeNames } from '../../system/node-names.ts';
import { leadingFindings } from '../account.ts';
import { shownMap } from '../cluster.ts';
import type { ScenarioStrip, StripViolation } from '../sweep/scenario-strip.ts';
import type { DrawnScenario } from '../sweep/scenarios-section.ts';
import { scenarioPoints } from '../sweep/tallies.ts';
import { violationTime } from '../violation-time.ts';
import { ifReadable } from './if-readable.ts';
import { readStatuses } from './node-lines.ts';
import { readOperationsAt } from './stored-events.ts';

/** An anomaly may name thousands of operations, whose marks would merge into a line. */
const MARKED_MAX = 12;

interface ReadRun extends MeasuredRun {
  readonly directory: string;
  readonly nodes: readonly string[];
  readonly violation: StripViolation | null;
}

export function readStrips({ results, directory }: SweepOutcome): readonly DrawnScenario[] {
  const runs = new Map<string, ReadRun | null>();
  const read = (name: string): ReadRun | null => {
    const run = runs.get(name) ?? ifReadable(() => readRun(join(directory, name), results));
    runs.set(name, run);
    return run;
  };
  const { scenarios = [] } = results;
  // Earlier releases did not measure their scenarios, and such a sweep may have been resumed since.
  const isUnmeasured = scenarioPoints(results).some(
    ({ point, trials: { scenario: status } }) =>
      status !== 'pending' &&
      status !== 'skipped' &&
      scenarios.every(({ name }) => name !== point.scenario),
  );
  const others = (isUnmeasured ? results.runs : [])
    .flatMap(({ directory: run }) => measureScenarios(join(directory, run), () => read(run)))
    .filter((other) => scenarios.every(({ name }) => name !== other.name));
  return [...scenarios, ...chooseRuns(others, results)].map((scenario) => {
    const run = read(scenario.run);
    return { ...scenario, strip: run && ifReadable(() => stripOf(scenario, run)) };
  });
}

function readRun(directory: string, { writeOperations }: SweepResults): ReadRun | null {
  const { test, results } = readStoredRun(directory);
  if (results === null) return null;
  const workload = findWorkload(test.spec.workload);
  const writes = writeOperations ?? (workload === null ? [] : writeOperationsOf(workload));
  return {
    ...{ directory, results, concurrency: test.spec.concurrency },
    activity: readActivity(directory, writes),
    nodes: [...nodeNames(test.spec), ...(test.spares ?? [])],
    violation: violationOf(directory, results),
  };
}

function violationOf(directory: string, results: RunResults): StripViolation | null {
  const [finding] = results.verdict === 'invalid' ? leadingFindings(results) : [];
  if (finding === undefined) return null;
  const { kind, ops } = finding.anomaly;
  const history = readOperationsAt(join(directory, RunFile.history), ops);
  const operations = history.filter(({ type }) => type !== 'invoke').slice(0, MARKED_MAX);
  return { kind, operations, time: violationTime(history, results) };
}

function stripOf({ id, writeGap }: SweptScenario, run: ReadRun): ScenarioStrip | null {
  const { directory, results, nodes, violation } = run;
  const record = results.scenarios?.find((each) => each.id === id);
  const activity = record && activityOf(record, run.activity, results.faults);
  if (!activity) return null;
  const states = readStatuses(directory, activity.span).samples;
  return { ...activity, nodes, states, map: shownMap(results), writeGap, violation };
}
