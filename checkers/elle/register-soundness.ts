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
import { inEffectiveOrder } from './buffered-writes.ts';
import { impliedModels, type Model, modelNamed, modelNames, weakest } from './models.ts';
import type { RegisterAssumptions } from './register-orders.ts';
import { checkResult, demandsOf, type TransactionReport } from './report.ts';
import { checkRwRegister, judgeRegisters, type RegisterCheckOptions } from './rw-register.ts';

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
  const history = inEffectiveOrder(recorded, options);
  const { consistency, anomalies } = options;
  const demanded = consistency ?? (anomalies === undefined ? ['strict-serializable'] : []);
  const assumed = checkRwRegister(history, { ...options, ...impliedAssumptions(demanded) });
  if (assumed.verdict !== 'invalid') return assumed;
  const bare = judgeRegisters(history, options, false);
  const { standings, strongest, refuted, mayHold } =
    options.everyModel === true ? checkRwRegister(history, options) : bare;
  if (bare.verdict === 'invalid') return { ...bare, standings, strongest, refuted, mayHold };
  const models = demanded.flatMap((name) => modelNamed(name) ?? []);
  const out = modelNames.filter((model) => models.every((one) => impliedModels(model).has(one)));
  const not = weakest(out);
  return {
    ...assumed,
    standings,
    strongest,
    not,
    alsoNot: out.filter((model) => !not.includes(model)),
    refuted: weakest([...new Set([...refuted, ...not])]),
    mayHold: mayHold.filter((model) => !out.includes(model)),
    notExamined: bare.notExamined.filter((model) => !out.includes(model)),
  };
}

/** Wraps `checkRegisterModels` as a `Checker`. */
export function registerModelsChecker(
  options: Omit<RegisterCheckOptions, keyof RegisterAssumptions> = {},
): Checker {
  demandsOf(options);
  return {
    name: 'rw-register',
    promise: 'transactions are isolated as the consistency model requires',
    check: acceptsEvents((history, budget) =>
      checkResult(checkRegisterModels(history, { budget, ...options })),
    ),
  };
}
