// Reads the runs of a stored sweep into the strips of its findings and its scenarios.

import { join } from 'node:path';
import { findWorkload } from '../../../workloads/index.ts';
import type { History } from '../../history/types.ts';
import { causeText } from '../../run/findings/findings.ts';
import { RunFile, readStoredRun } from '../../run/stored/stored-run.ts';
import type { SweepOutcome, SweepResults, SweptScenario } from '../../sweep/types.ts';
import { activityOf, readActivity } from '../../sweep/write-gaps/read-activity.ts';
import {
  chooseRuns,
  type MeasuredRun,
  measureScenarios,
  writeOperationsOf,
} from '../../sweep/write-gaps/scenario-runs.ts';
import { nodeNames } from '../../system/node-names.ts';
import { idOf } from '../../verdict/outcome.ts';
import { leadingFindings } from '../failure/account.ts';
import type { Finding } from '../failure/anomaly-details.ts';
import { findingId } from '../html/finding.ts';
import { abridgedMarks, marksIn, withReplyNodes, witnessMarks } from '../html/witness-marks.ts';
import { operationsAt } from '../operations.ts';
import { shownMap } from '../overview/cluster.ts';
import type { DrawnScenario, ScenarioStrip } from '../sweep/scenarios-section.ts';
import type { Violation } from '../sweep/screen/violations.ts';
import { scenarioPoints } from '../sweep/tallies.ts';
import type { DrawnWitness } from '../sweep/violation-sections.ts';
import { ifReadable } from './if-readable.ts';
import { readStatuses } from './node-lines.ts';
import { type DrawnRun, readFindingStrips } from './read-finding-strips.ts';
import { readOperationsAt } from './stored-events.ts';
import { readRunDetails } from './sweep-details.ts';

interface ReadRun extends MeasuredRun, DrawnRun {}

type RunReader = (name: string) => ReadRun | null;

/** Reads each run once. Null for a run whose files are missing or corrupt. */
export function runReader({ results, directory }: SweepOutcome): RunReader {
  const runs = new Map<string, ReadRun | null>();
  return (name) => {
    const run = runs.get(name) ?? ifReadable(() => readRun(join(directory, name), results));
    runs.set(name, run);
    return run;
  };
}

/** One for each of `violations`; null if no run of it can be read. */
export function readWitnesses(
  sweep: SweepOutcome,
  violations: readonly Violation[],
  read: RunReader,
): readonly (DrawnWitness | null)[] {
  const { evidence: all = [] } = violations.length === 0 ? {} : readRunDetails(sweep, violations);
  return violations.map((violation, index) => {
    const evidence = all[index];
    if (evidence?.source === undefined) return null;
    const { run: name, finding } = evidence.source;
    const run = read(name);
    if (run === null) return null;
    return ifReadable(() => {
      const history = historyOf(run, finding);
      return {
        ...readFindingStrips(run, finding, history),
        evidence,
        run: name,
        cause: causeText(run.results, idOf(violation)),
        operations: operationsAt(history, finding.anomaly.ops),
        activity: run.activity.operations,
      };
    });
  });
}

export function readStrips(
  sweep: SweepOutcome,
  read: RunReader = runReader(sweep),
): readonly DrawnScenario[] {
  const { results, directory } = sweep;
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
  };
}

function historyOf({ directory, results }: ReadRun, { anomaly }: Finding): History {
  return withReplyNodes(readOperationsAt(join(directory, RunFile.history), anomaly.ops), results);
}

function stripOf({ id }: SweptScenario, run: ReadRun): ScenarioStrip | null {
  const { directory, results, nodes } = run;
  const record = results.scenarios?.find((each) => each.id === id);
  const activity = record && activityOf(record, run.activity, results.faults);
  if (!activity) return null;
  const [finding] = results.verdict === 'invalid' ? leadingFindings(results) : [];
  const marks = finding ? witnessMarks(finding, historyOf(run, finding), results) : [];
  return {
    ...activity,
    nodes,
    states: readStatuses(directory, activity.span).samples,
    map: shownMap(results),
    marks: abridgedMarks(marksIn(activity.span, marks)),
    marked: finding ? findingId(finding) : null,
  };
}
