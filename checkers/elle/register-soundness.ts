// Registers judged with the assumptions that the demanded models themselves allow.
//
// Under strict serializability every key is linearizable, so the order of time orders the versions
// of a key, and many more contradictions show. But what follows from such an assumption speaks
// against the demanded model only: a read of an old value, which snapshot isolation allows, then
// looks like values in a circle, which nothing allows. So what is invalid is judged once more
// without assumptions, and only that says what else is ruled out.

import type { Events } from '../../src/history/events.ts';
import { acceptsEvents } from '../accepts-events.ts';
import type { Checker } from '../checker.ts';
import { attempt, Stopped } from './limit.ts';
import { impliedModels, type Model, modelNamed, modelNames, weakest } from './models.ts';
import type { Inferred, RegisterAnalysis } from './register-analysis.ts';
import { checkDiagnosably } from './register-diagnosis.ts';
import type { RegisterAssumptions } from './register-orders.ts';
import { demandsOf, type TransactionReport } from './report.ts';
import { checkRegisters, type RegisterCheckOptions } from './rw-register.ts';
import { NO_VERSION_ORDER } from './verdicts.ts';

/**
 * What may be assumed where all of `models` (names or aliases; strict-serializable unless given)
 * must hold. Who reads a key and then writes it puts its value after the one it read wherever reads
 * are committed (else G1c); under snapshot isolation, taken per session or in real time, a key
 * never goes back for whoever is ordered by that.
 */
export function impliedAssumptions(
  models: readonly string[] = ['strict-serializable'],
): RegisterAssumptions {
  const holding = new Set<Model>();
  for (const name of models) {
    const model = modelNamed(name);
    if (model !== undefined) for (const implied of impliedModels(model)) holding.add(implied);
  }
  return {
    writesFollowReads: holding.has('read-committed'),
    sequentialKeys:
      holding.has('strong-session-snapshot-isolation') && !holding.has('strong-snapshot-isolation'),
    linearizableKeys: holding.has('strong-snapshot-isolation'),
  };
}

/** Like `checkRwRegister`, with the assumptions that the required models imply. */
export function checkRegisterModels(
  recorded: Events,
  options: Omit<RegisterCheckOptions, keyof RegisterAssumptions> = {},
): TransactionReport {
  const { consistency, anomalies } = options;
  const demanded = consistency ?? (anomalies === undefined ? ['strict-serializable'] : []);
  return checkRegisters(recorded, { ...options, ...impliedAssumptions(demanded) }, reportSoundly);
}

function reportSoundly(
  analysis: RegisterAnalysis,
  assumptions: RegisterAssumptions,
): TransactionReport {
  const { demands, ofReads } = analysis;
  const { models, forbidden, order } = demands;
  const plain = { models, forbidden, order };
  const isEvident = ofReads.findings.hasAny(forbidden);
  const inferred = analysis.infer(isEvident ? {} : assumptions);
  // Deciding adds anomalies, which must not count as inferred ones.
  const deciding = { ...inferred, findings: inferred.findings.copy() };
  const decided = analysis.verdicts(deciding);
  const assumed = analysis.report(deciding, plain, decided);
  const out = modelNames.filter((model) => models.every((one) => impliedModels(model).has(one)));
  if (assumed.verdict !== 'invalid') {
    const usesTime = assumptions.sequentialKeys || assumptions.linearizableKeys;
    if (usesTime && assumed.allowed.length > 0) {
      return rankWithoutTime(analysis, assumed, out);
    }
    return demands.everyModel === true ? analysis.report(deciding, demands, decided) : assumed;
  }
  const certain = isEvident ? inferred : withoutAssumptions(analysis, inferred);
  const bare = analysis.report(certain, plain);
  const anomalies =
    bare.verdict === 'invalid'
      ? bare.anomalies
      : (demands.explain?.(assumed.anomalies) ?? assumed.anomalies);
  const ranked = (): TransactionReport => {
    const verdicts = analysis.verdicts(certain);
    if (
      assumed.standings.some(
        ({ model, standing }) => models.includes(model) && standing === 'refuted',
      )
    ) {
      for (const model of out) verdicts.refute(model, NO_VERSION_ORDER);
    }
    verdicts.decide(models, undefined);
    verdicts.rank(anomalies);
    return analysis.report(certain, plain, verdicts);
  };
  const { standings, strongest, refuted, mayHold } = demands.everyModel === true ? ranked() : bare;
  if (bare.verdict === 'invalid') return { ...bare, standings, strongest, refuted, mayHold };
  const not = weakest(out);
  return {
    ...assumed,
    anomalies,
    standings,
    strongest,
    not,
    alsoNot: out.filter((model) => !not.includes(model)),
    refuted: weakest([...new Set([...refuted, ...not])]),
    mayHold: mayHold.filter((model) => !out.includes(model)),
    notExamined: bare.notExamined.filter((model) => !out.includes(model)),
  };
}

/**
 * An allowed cycle may rest on versions that were ordered by time. It then refutes only the
 * `stronger` models, which imply that order too.
 */
function rankWithoutTime(
  analysis: RegisterAnalysis,
  assumed: TransactionReport,
  stronger: readonly Model[],
): TransactionReport {
  const timeless = inferWithinBudget(analysis, { writesFollowReads: true });
  const verdicts = analysis.verdicts(timeless);
  for (const one of assumed.standings) {
    if (one.standing === 'holds') verdicts.hold(one.model);
    if (one.standing === 'refuted' && stronger.includes(one.model))
      verdicts.refute(one.model, one.by);
  }
  const ranked = analysis.report(timeless, { ...analysis.demands, models: [] }, verdicts);
  const { not, alsoNot, mayHold, notExamined, standings, strongest, refuted } = ranked;
  return { ...assumed, not, alsoNot, mayHold, notExamined, standings, strongest, refuted };
}

function withoutAssumptions(analysis: RegisterAnalysis, assumed: Inferred): Inferred {
  // The graph has fewer edges then, and so no new cycle.
  if (assumed.isAcyclic !== false || analysis.isEnough(assumed.findings)) return analysis.ofReads;
  return inferWithinBudget(analysis, {});
}

/** Falls back to what the reads alone show. */
function inferWithinBudget(analysis: RegisterAnalysis, assumptions: RegisterAssumptions): Inferred {
  const inferred = attempt(() => analysis.infer(assumptions));
  return inferred instanceof Stopped ? analysis.ofReads : inferred;
}

/** Wraps `checkRegisterModels` as a `Checker`. */
export function registerModelsChecker(
  options: Omit<RegisterCheckOptions, keyof RegisterAssumptions> = {},
): Checker {
  demandsOf(options);
  return {
    name: 'rw-register',
    needsCompleteRun: false,
    promise: 'transactions are isolated as the consistency model requires',
    check: acceptsEvents((history, budget) =>
      checkDiagnosably(checkRegisterModels, history, { budget, ...options }),
    ),
  };
}
