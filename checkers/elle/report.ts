// The result of a transactional check, and how it follows from what was found.

import type { Json } from '../../src/base/json.ts';
import type { Anomaly, CheckBudget, CheckResult } from '../checker.ts';
import { anomaliesImplying, anomalyNames } from './anomaly-kinds.ts';
import type { Findings } from './findings.ts';
import type { RealTimeEdges } from './local-graph.ts';
import { MODELS } from './model-table.ts';
import {
  boundary,
  type Model,
  modelNamed,
  modelNames,
  type OrderNeeded,
  orderNeeded,
  refutingAnomalies,
  ruledOut,
  strongest,
  weakest,
} from './models.ts';
import type { Deciding, ModelStanding } from './standing.ts';

/** The required guarantees and the resource limits of a transaction check. */
export interface TransactionCheckOptions {
  /**
   * Models that must hold, by name or PL alias; strict-serializable unless `anomalies` is given.
   */
  readonly consistency?: readonly string[];
  /** Anomalies that must not occur, beyond those the models forbid. */
  readonly anomalies?: readonly string[];
  /**
   * Allows a read to miss the earlier writes of its own transaction, which is otherwise the anomaly
   * `internal`. The read is then checked as if it had come before those writes.
   */
  readonly bufferedWrites?: boolean;
  /** Which pairs get a real-time edge. Default: `any`, which gives the shortest cycles. */
  readonly realTimeEdges?: RealTimeEdges;
  /** Whether to report on every consistency model, not only the required ones. */
  readonly everyModel?: boolean;
  /** If the time limit is exceeded or the signal aborts, the verdict is `unknown`. */
  readonly budget?: CheckBudget;
}

/** The findings of a transaction check, regardless of the verdict. */
export interface TransactionFindings {
  /** Anomalies that the options forbid, with descriptions. At most 16 of each kind. */
  readonly anomalies: readonly Anomaly[];
  /** Anomalies that were found but are allowed, with descriptions. */
  readonly allowed: readonly Anomaly[];
  /** How many of each kind were found, forbidden or not. */
  readonly counts: { readonly [kind: string]: number };
  /** The weakest models that the findings rule out. */
  readonly not: readonly Model[];
  /** The stronger models that are ruled out as a consequence. */
  readonly alsoNot: readonly Model[];
  /** Models that were examined and may hold. */
  readonly mayHold: readonly Model[];
  /**
   * Models that were neither ruled out nor examined, because they depend on an order that was not
   * analyzed.
   */
  readonly notExamined: readonly Model[];
  /** The result for each model, weakest first. */
  readonly standings: readonly ModelStanding[];
  /** The strongest models that hold: no other model that holds implies them. */
  readonly strongest: readonly Model[];
  /** The weakest models that do not hold, as shown by an anomaly or a decision procedure. */
  readonly refuted: readonly Model[];
  readonly statistics: { readonly [name: string]: number };
}

/** The result of a transactional check. */
export type TransactionReport =
  | ({ readonly verdict: 'valid' } & TransactionFindings)
  | ({ readonly verdict: 'invalid' } & TransactionFindings)
  | ({ readonly verdict: 'unknown'; readonly reason: string } & TransactionFindings);

/**
 * What to look for, from the options. Throws RangeError for a name that is no model or no anomaly.
 */
export interface Demands {
  readonly models: readonly Model[];
  readonly everyModel?: boolean;
  readonly forbidden: ReadonlySet<string>;
  readonly order: OrderNeeded;
}

/** Turns options into demands. */
export function demandsOf(options: TransactionCheckOptions): Demands {
  const names = options.consistency ?? (options.anomalies ? [] : ['strict-serializable']);
  const models = names.map((name) => {
    const model = modelNamed(name);
    if (model === undefined) {
      throw new RangeError(
        `unknown consistency model "${name}"; valid values: ${modelNames.join(', ')}`,
      );
    }
    return model;
  });
  for (const name of options.anomalies ?? []) {
    if (!anomalyNames().includes(name)) {
      throw new RangeError(`unknown anomaly "${name}"; valid values: ${anomalyNames().join(', ')}`);
    }
  }
  const asked = anomaliesImplying(options.anomalies ?? []);
  // No model allows data that nobody wrote, so these are forbidden whatever is asked for.
  const refuting = models.flatMap((model) => [...refutingAnomalies(model)]);
  const forbidden = new Set([...refuting, ...asked, 'garbage-read']);
  return {
    models,
    everyModel: options.everyModel === true,
    forbidden,
    order: orderNeeded(forbidden),
  };
}

/**
 * What was found, judged by what is forbidden. `vacuous` says why nothing could have been found, if
 * so. Without `verdicts` nothing but what was found counts.
 */
export function judge(
  findings: Findings,
  demands: Demands,
  examined: OrderNeeded,
  vacuous: string | undefined,
  statistics: { readonly [name: string]: number },
  verdicts?: Deciding,
): TransactionReport {
  const decided = verdicts === undefined ? [] : standingsOf(verdicts, demands, findings);
  // Where there was nothing to check, nothing holds.
  const standings = decided.map(
    (one): ModelStanding =>
      vacuous === undefined || one.standing !== 'holds'
        ? one
        : { model: one.model, standing: 'undecided', why: vacuous },
  );
  const standingOf = new Map(standings.map((one) => [one.model, one]));
  const { not, alsoNot, rest } = ruledOut([
    ...boundary(findings.kinds()).not,
    ...(verdicts?.refuted ?? []),
  ]);
  const standing = (which: ModelStanding['standing']) =>
    standings.filter((one) => one.standing === which).map(({ model }) => model);
  const refuted = new Set([...not, ...alsoNot, ...standing('refuted')]);
  const isTold = (model: Model) =>
    // They are decided alike, and the lattice does not say so.
    model !== 'view-serializable' || !refuted.has('repeatable-read');
  const needs = (model: Model) => MODELS[model].order;
  const isExamined = (model: Model) =>
    examined === 'realtime' || needs(model) === 'none' || needs(model) === examined;
  const isForbidden = ({ kind }: Anomaly) =>
    demands.forbidden.has(kind) || verdicts?.decisive.has(kind) === true;
  const anomalies = findings.anomalies().filter(isForbidden);
  const findable: TransactionFindings = {
    anomalies,
    allowed: findings.anomalies().filter((anomaly) => !isForbidden(anomaly)),
    counts: findings.counts(),
    not,
    alsoNot,
    mayHold: rest.filter((model) => isExamined(model) && !refuted.has(model)),
    notExamined: rest.filter((model) => !isExamined(model)),
    standings,
    strongest: strongest(standing('holds')),
    refuted: weakest([...refuted].filter(isTold)),
    statistics,
  };
  if (anomalies.length > 0) return { verdict: 'invalid', ...findable };
  if (vacuous !== undefined) return { verdict: 'unknown', reason: vacuous, ...findable };
  for (const model of demands.models) {
    const standing = standingOf.get(model);
    if (standing?.standing !== 'undecided') continue;
    return { verdict: 'unknown', reason: `${model}: ${standing.why}`, ...findable };
  }
  return { verdict: 'valid', ...findable };
}

/** Of every model, how it stands; what was demanded is decided, everything else if asked for. */
function standingsOf(
  verdicts: Deciding,
  { models, everyModel }: Demands,
  findings: Findings,
): readonly ModelStanding[] {
  verdicts.decide(models, findings);
  if (everyModel === true) verdicts.decide(modelNames, undefined);
  return verdicts.standings();
}

/** A report that says nothing about the history but why. */
export function undecided(
  reason: string,
  statistics: TransactionReport['statistics'] = {},
): TransactionReport {
  return {
    verdict: 'unknown',
    reason,
    anomalies: [],
    allowed: [],
    counts: {},
    not: [],
    alsoNot: [],
    mayHold: [],
    notExamined: modelNames,
    standings: modelNames.map((model) => ({ model, standing: 'undecided', why: reason })),
    strongest: [],
    refuted: [],
    statistics,
  };
}

/** The report as any checker gives it; the models and the allowed anomalies are in `statistics`. */
export function checkResult(report: TransactionReport): CheckResult {
  const statistics: Json = {
    ...report.statistics,
    counts: report.counts,
    not: report.not,
    'also-not': report.alsoNot,
    'may-hold': report.mayHold,
    'may-hold-strongest': strongest(report.mayHold),
    'not-examined': report.notExamined,
    strongest: report.strongest,
    refuted: report.refuted,
    standings: Object.fromEntries(
      report.standings.map(({ model, ...standing }) => [model, standing]),
    ),
  };
  switch (report.verdict) {
    case 'valid':
      return { verdict: 'valid', statistics };
    case 'invalid':
      return { verdict: 'invalid', anomalies: report.anomalies, statistics };
    case 'unknown':
      return { verdict: 'unknown', reason: report.reason, statistics };
  }
}
