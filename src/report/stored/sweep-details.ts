// Reads the facts of a sweep's summary from its runs, so sweeps of earlier releases have them too.

import { basename, join } from 'node:path';
import { scenarioOf } from '../../../nemeses/index.ts';
import type { UnmetPremise } from '../../faults/vocabulary/scenario.ts';
import type { RunResults } from '../../results/run.ts';
import { RunFile, readStoredPlan, readStoredRun } from '../../run/stored/stored-run.ts';
import type { SweepOutcome } from '../../sweep/types.ts';
import type { Advice } from '../../system/advice.ts';
import { findingsOf } from '../failure/account.ts';
import { exitDetails } from '../failure/anomaly-details.ts';
import { diagnosedFindings } from '../failure/diagnoses.ts';
import { anchorsOfFinding } from '../failure/witness.ts';
import { findingId } from '../html/finding.ts';
import { withReplyNodes } from '../html/witness-marks.ts';
import { nodeOf, operationsAt, operationText } from '../operations.ts';
import type { Evidence, RunDetails } from '../sweep/screen/types.ts';
import type { Violation } from '../sweep/screen/violations.ts';
import { ifReadable } from './if-readable.ts';
import { readOperationsAt } from './stored-events.ts';
import { readTellingLine } from './telling-line.ts';

export function readRunDetails(sweep: SweepOutcome, violations: readonly Violation[]): RunDetails {
  const unmet = new Map<string, UnmetPremise>();
  const advice = new Map<string, Advice>();
  const evidence: (Evidence | undefined)[] = [];
  for (const run of sweep.results.runs) {
    const directory = join(sweep.directory, run.directory);
    const results = ifReadable(() => readStoredRun(directory).results);
    if (results === null) continue;
    for (const each of results.advice ?? []) advice.set(each.text, each);
    for (const record of results.scenarios ?? []) {
      if (record.unmet === undefined) continue;
      const fault = ifReadable(() => readStoredPlan(directory))?.find(({ id }) => id === record.id);
      const name = fault && scenarioOf(fault)?.name;
      if (name) unmet.set(name, record.unmet);
    }
    for (const [index, each] of violations.entries())
      if (!('run' in each) || each.run === run.directory)
        evidence[index] ??= ifReadable(() => readEvidence(directory, results, each)) ?? undefined;
  }
  return { unmet, advice: [...advice.values()], evidence };
}

function readEvidence(
  directory: string,
  results: RunResults,
  { id, signature }: Violation,
): Evidence | null {
  const diagnosed = diagnosedFindings(results).find(({ diagnosis }) => diagnosis.id === id);
  const finding =
    diagnosed ?? findingsOf(results).find((each) => findingId(each) === (id ?? signature));
  if (finding === undefined) return null;
  const events = readOperationsAt(join(directory, RunFile.history), finding.anomaly.ops);
  const history = withReplyNodes(events, results);
  const anchors = anchorsOfFinding(finding, history);
  // The diagnosis of a crash already quotes the node's error.
  const isQuoted = diagnosed !== undefined && exitDetails(finding) !== null;
  return {
    source: { run: basename(directory), finding },
    diagnosis: diagnosed?.diagnosis,
    operations: operationsAt(history, finding.anomaly.ops).map((operation, _, witness) => ({
      type: 'witness',
      time: (operation.completion ?? operation.invoke).time,
      node: nodeOf(operation),
      text: `#${operation.invoke.index} ${operationText(operation, witness)}`,
    })),
    log: isQuoted ? undefined : readTellingLine(directory, anchors),
  };
}
