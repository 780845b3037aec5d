// One report from the invalid windows of a history.

import type { Anomaly } from '../../checker.ts';
import { Findings } from '../findings.ts';
import { modelNames, ruledOut, weakest } from '../models.ts';
import type { TransactionReport } from '../report.ts';
import type { ModelStanding } from '../standing.ts';

const NOT_DECIDED = 'a long history is checked in windows, which cannot prove this model';

/** A model that holds in each window need not hold in the history, so only refutations are kept. */
export function mergeViolations(
  reports: readonly TransactionReport[],
  statistics: TransactionReport['statistics'],
): TransactionReport {
  const forbidden = distinct(reports.flatMap(({ anomalies }) => anomalies));
  const allowed = distinct(reports.flatMap((report) => report.allowed));
  const { not, alsoNot, rest } = ruledOut(reports.flatMap((report) => report.not));
  const all = reports.flatMap(({ standings }) => standings);
  const standings = modelNames.map(
    (model): ModelStanding =>
      all.find((each) => each.model === model && each.standing === 'refuted') ?? {
        model,
        standing: 'undecided',
        why: NOT_DECIDED,
      },
  );
  return {
    verdict: 'invalid',
    anomalies: forbidden.anomalies(),
    allowed: allowed.anomalies(),
    counts: { ...allowed.counts(), ...forbidden.counts() },
    not,
    alsoNot,
    mayHold: [],
    notExamined: rest,
    standings,
    strongest: [],
    refuted: weakest(
      modelNames.filter((model) => reports.some(({ refuted }) => refuted.includes(model))),
    ),
    statistics,
  };
}

/** Windows overlap, so several may show the same anomaly. */
function distinct(anomalies: readonly Anomaly[]): Findings {
  const findings = new Findings();
  const byIdentity = new Map(
    anomalies.map((each) => [`${each.kind} ${each.key} ${each.ops}`, each]),
  );
  for (const anomaly of byIdentity.values()) findings.add(anomaly.kind, () => anomaly);
  return findings;
}
