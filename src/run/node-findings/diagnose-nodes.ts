// Gives each node that cannot start, crashes or panics a diagnosis whose id is its cause.

import type { Anomaly, CheckResult, Diagnosis } from '../../../checkers/checker.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import type { LivenessAttempt } from '../../../checkers/liveness.ts';
import { clip, sanitize } from '../../base/text.ts';
import { faultsAround } from '../findings/finding-faults.ts';
import { type NodeFacts, type NodeFailure, NodeFailures } from './node-failures.ts';
import { unsyncedFilesText } from './unsynced-files.ts';

/** Keeps the summary to a few lines, with room for an error that has a path and nested causes. */
const ERROR_LENGTH_MAX = 400;

const WORDS: Readonly<Record<NodeFailure['type'], { title: string; verb: string }>> = {
  'cannot-start': { title: 'A node cannot start', verb: 'exits at every start' },
  crash: { title: 'A node crashes', verb: 'crashed' },
  panic: { title: 'A node panics', verb: 'panicked' },
};

export interface NodeResults {
  readonly panic: CheckResult | null;
  readonly restart: CheckResult | null;
  readonly recovery: CheckResult | null;
  readonly liveness: LivenessAttempt | null;
}

/** Changes no verdict and no anomaly. */
export function diagnoseNodes(results: NodeResults, facts: NodeFacts): NodeResults {
  const { panic, restart, recovery, liveness } = results;
  const anomalies = [restart, recovery].flatMap((result) =>
    result?.verdict === 'invalid' ? result.anomalies : [],
  );
  const failures = new NodeFailures(facts, anomalies);
  const dead = groupBy(liveness ? failures.ofCore(liveness) : [], ({ id }) => id);
  const deadNodes = [...dead.values()].map((group) => diagnosisOf(group, facts));
  return {
    panic: diagnosed(panic, (anomaly) => failures.ofPanic(anomaly), facts),
    restart: diagnosed(restart, (anomaly) => failures.ofAnomaly(anomaly), facts),
    recovery: diagnosed(recovery, (anomaly) => failures.ofAnomaly(anomaly), facts),
    liveness: liveness && deadNodes.length > 0 ? { ...liveness, deadNodes } : liveness,
  };
}

function diagnosed(
  result: CheckResult | null,
  explain: (anomaly: Anomaly) => readonly (NodeFailure | null)[],
  facts: NodeFacts,
): CheckResult | null {
  if (result?.verdict !== 'invalid') return result;
  const explained: { kind: string; failure: NodeFailure }[] = [];
  const unclassified = new Map<string, Pick<Anomaly, 'kind' | 'summary'>>();
  for (const anomaly of result.anomalies) {
    const { kind, summary } = anomaly;
    const failures = explain(anomaly);
    for (const failure of failures) if (failure !== null) explained.push({ kind, failure });
    if ((failures.length === 0 || failures.includes(null)) && !unclassified.has(kind))
      unclassified.set(kind, { kind, summary });
  }
  if (explained.length === 0) return result;
  const diagnoses = [...groupBy(explained, ({ failure }) => failure.id).values()].map((group) => ({
    ...diagnosisOf([...new Set(group.map(({ failure }) => failure))], facts),
    kinds: [...new Set(group.map(({ kind }) => kind))],
  }));
  return { ...result, diagnoses, unclassified: [...unclassified.values()] };
}

function diagnosisOf(failures: readonly NodeFailure[], { faults, secrets }: NodeFacts): Diagnosis {
  const first = failures[0] as NodeFailure;
  const { id, type, node, error, startedAt } = first;
  const { title, verb } = WORDS[type];
  const quoted = clip(error.replaceAll('\t', ' '), ERROR_LENGTH_MAX).replace(/\.$/, '');
  const isAtStart = type === 'cannot-start' || startedAt !== undefined;
  const summary = `${node} ${verb}: ${quoted}.${isAtStart ? unsyncedFilesText(faults, first) : ''}`;
  const faultKinds = failures.map(({ type, time, startedAt = time }) => {
    // The next fault may begin before a start has failed.
    const around = faultsAround(faults, type === 'cannot-start' ? startedAt : time, time);
    return [...new Set(around.map(({ kind }) => kind))].sort();
  });
  const formerIds = [...new Set(failures.map(({ formerId }) => formerId))].filter(
    (each) => each !== null,
  );
  return {
    id,
    ...(formerIds.some((each) => each !== id) && { formerIds }),
    title,
    summary: sanitize(secrets?.redact(summary) ?? summary),
    ops: [],
    count: failures.length,
    faultKinds: [...new Map(faultKinds.map((kinds) => [kinds.join(), kinds])).values()],
  };
}
