// A quick proof of weak models on registers. The Biswas–Enea models take near-linear time, and
// imply read committed, read atomic and causal, whose general procedure is many times slower.
// A violation of the stronger model proves nothing, so the general procedure then decides.

import { sessionChecks } from '../sessions/index.ts';
import { Findings } from './findings.ts';
import { MODELS } from './model-table.ts';
import { impliedModels, type Model, strongest } from './models.ts';
import type { TransactionReport } from './report.ts';
import { reportOfStandings } from './sessions-alone.ts';
import type { ModelStanding } from './standing.ts';
import { type TransactionTable, vacuous } from './transactions.ts';

/** The cheapest first. */
const PROOFS: readonly Model[] = [
  'read-committed-biswas-enea',
  'read-atomic-biswas-enea',
  'causal-biswas-enea',
];

/**
 * A `valid` report on `models` and those that they imply, or undefined if there is no quick proof.
 * Values must be unique for each key, and null the only initial value.
 */
export function proveWeakModels(
  table: TransactionTable,
  models: readonly Model[],
  pulse: () => void,
): TransactionReport | undefined {
  // These have quick checks of their own, which may be inconclusive.
  if (models.some((model) => MODELS[model].condition === 'sessions')) return undefined;
  const proof = PROOFS.find((one) => models.every((model) => impliedModels(one).has(model)));
  if (proof === undefined || models.length === 0 || vacuous(table) !== undefined) return undefined;
  const decision = sessionChecks[proof]?.({ table, kind: 'rw-register', pulse });
  pulse();
  if (decision?.verdict !== 'valid') return undefined;
  const known = new Map<Model, ModelStanding>();
  for (const model of models.flatMap((one) => [...impliedModels(one)])) {
    known.set(model, { model, standing: 'holds' });
  }
  return reportOfStandings(new Findings(), known, undefined, strongest(models), table);
}
