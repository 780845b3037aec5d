// Where nothing is asked for but models that know sessions, nothing else is looked at: their checks
// take a second where the inference of all dependencies takes many.

import { sessionChecks } from '../sessions/index.ts';
import { Findings } from './findings.ts';
import { attempt, Stopped } from './limit.ts';
import type { TransactionKind } from './micro-ops.ts';
import { MODELS } from './model-table.ts';
import { impliedModels, type Model, modelNames, weakest } from './models.ts';
import type { TransactionCheckOptions, TransactionReport } from './report.ts';
import type { ModelStanding } from './standing.ts';
import { opIndex, type TransactionTable } from './transactions.ts';

/** Undefined where more is asked for, or nothing completed. */
export function judgeSessionsAlone(
  table: TransactionTable,
  kind: TransactionKind,
  models: readonly Model[],
  options: TransactionCheckOptions,
  pulse: () => void,
  initialCode?: number,
): TransactionReport | undefined {
  const isAlone = models.length > 0 && models.every((one) => MODELS[one].condition === 'sessions');
  if (!isAlone || options.anomalies !== undefined || table.outcome.indexOf(0) < 0) return undefined;
  const findings = new Findings();
  const known = new Map<Model, ModelStanding>();
  let reason: string | undefined;
  for (const model of models) {
    const result = attempt(() => {
      pulse();
      return sessionChecks[model]?.({ table, kind, pulse, initialCode });
    });
    // A violation of an earlier model stands when the budget ends.
    if (result instanceof Stopped && findings.kinds().length === 0) throw result;
    const decision =
      result instanceof Stopped
        ? ({ verdict: 'unknown', reason: result.message } as const)
        : result;
    if (decision === undefined) return undefined;
    if (decision.verdict === 'unknown') {
      reason ??= `${model}: ${decision.reason}`;
      known.set(model, { model, standing: 'undecided', why: decision.reason });
    } else if (decision.verdict === 'valid') {
      for (const one of impliedModels(model)) known.set(one, { model: one, standing: 'holds' });
    } else {
      const { verdict: _, kind: by, txns, ...finding } = decision;
      findings.add(by, () => ({ ...finding, ops: txns.map((txn) => opIndex(table, txn)) }));
      for (const one of modelNames) {
        if (impliedModels(one).has(model)) known.set(one, { model: one, standing: 'refuted', by });
      }
    }
  }
  return reportOfStandings(findings, known, reason, models, table);
}

/** The report of a check that decided only the `known` models. */
export function reportOfStandings(
  findings: Findings,
  known: ReadonlyMap<Model, ModelStanding>,
  reason: string | undefined,
  models: readonly Model[],
  table: TransactionTable,
): TransactionReport {
  const standings = modelNames.map(
    (model): ModelStanding =>
      known.get(model) ?? { model, standing: 'undecided', why: 'it was not requested' },
  );
  const those = (standing: ModelStanding['standing']) =>
    standings.filter((one) => one.standing === standing).map(({ model }) => model);
  const refuted = those('refuted');
  const report = {
    anomalies: findings.anomalies(),
    allowed: [],
    counts: findings.counts(),
    not: refuted.filter((model) => models.includes(model)),
    alsoNot: refuted.filter((model) => !models.includes(model)),
    mayHold: those('holds'),
    notExamined: those('undecided'),
    standings,
    strongest: those('holds').filter((model) => models.includes(model)),
    refuted: weakest(refuted),
    statistics: { transactions: table.count, ignoredOperations: table.ignoredCount },
  };
  if (report.anomalies.length > 0) return { verdict: 'invalid', ...report };
  return reason === undefined
    ? { verdict: 'valid', ...report }
    : { verdict: 'unknown', reason, ...report };
}
