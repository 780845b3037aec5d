// Every model with sessions against its definition, on the random histories that all models are
// held against: registers and lists, failed and indeterminate transactions among them.

import { expect, test } from 'vitest';
import { MODELS } from '../../../../checkers/elle/model-table.ts';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { sessionChecks } from '../../../../checkers/sessions/index.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { smallHistory } from '../../../support/isolation/small-history.ts';
import { scaled } from '../../../support/tiers.ts';

const models = Object.keys(MODELS).filter((model) => model in sessionChecks);

test.each(['rw-register', 'list-append'] as const)('%s', (kind) => {
  const wrong: unknown[] = [];
  const decided = new Map(models.map((model) => [model, 0]));
  const first = Number(process.env['ORACLE_SEED'] ?? 0);
  const runs = Number(process.env['ORACLE_RUNS'] ?? scaled(300));
  for (let seed = first; seed < first + runs; seed += 1) {
    const history = randomHistory(kind, drawsFrom(seed));
    const truth = judgeByDefinition(smallHistory(history, kind), models);
    const table = readTransactions(history, kind);
    for (const model of models) {
      const check = sessionChecks[model as keyof typeof sessionChecks]!;
      const { verdict } = check({ table, kind, pulse: () => undefined });
      // Lists with repeated elements are taken apart before (repeated-elements.ts).
      if (verdict === 'unknown') continue;
      decided.set(model, decided.get(model)! + 1);
      if ((verdict === 'valid') !== truth.get(model)) wrong.push({ seed, model, verdict });
    }
  }
  expect(wrong).toEqual([]);
  const least = kind === 'rw-register' ? runs : (3 * runs) / 4;
  expect(Math.min(...decided.values())).toBeGreaterThanOrEqual(least);
});
