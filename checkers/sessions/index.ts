// The models that know sessions under names of their own, each with the check that decides it.

import { Findings } from '../elle/findings.ts';
import type { TransactionKind } from '../elle/micro-ops.ts';
import type { Model } from '../elle/models.ts';
import type { Decide, Decision } from '../elle/standing.ts';
import { opIndex, repeatedValue, type TransactionTable } from '../elle/transactions.ts';
import { checkCommitOrder, type SessionModel } from './commit-order.ts';
import { checkGuarantee, type Guarantee } from './guarantees.ts';
import { checkLinearizableKeys } from './linearizable-keys.ts';
import { type SeparatedValues, separateValues } from './separate-values.ts';

/** In how many ways reads of repeated values are explained, at most. */
const CHOICES_MAX = 1024;

/** A model without a check here is `unknown`. */
export const sessionChecks: { readonly [model in Model]?: Decide } = {
  'read-committed-biswas-enea': commitOrder('read-committed'),
  'read-atomic-biswas-enea': commitOrder('read-atomic'),
  'causal-biswas-enea': commitOrder('causal'),
  'read-your-writes': guarantee('read-your-writes'),
  'monotonic-reads': guarantee('monotonic-reads'),
  'monotonic-writes': guarantee('monotonic-writes'),
  'writes-follow-reads': guarantee('writes-follow-reads'),
  pram: guarantee('pram'),
  'linearizable-keys': deciding(checkLinearizableKeys),
};

function commitOrder(model: SessionModel): Decide {
  return deciding((table, kind, findings) => {
    checkCommitOrder(table, kind, model, findings);
    return undefined;
  });
}

function guarantee(name: Guarantee): Decide {
  return deciding((table, kind, findings) => checkGuarantee(table, kind, name, findings));
}

/** `check` returns why it could not decide, if so. */
function deciding(
  check: (table: TransactionTable, kind: TransactionKind, findings: Findings) => string | undefined,
): Decide {
  const decide = (table: TransactionTable, kind: TransactionKind): Decision => {
    const findings = new Findings();
    const reason = check(table, kind, findings);
    if (reason !== undefined) return { verdict: 'unknown', reason };
    return decisionOf(table, findings);
  };
  return ({ table, kind, pulse, initialCode }) => {
    const repeated = repeatedValue(table);
    if (repeated === undefined && initialCode === undefined) return decide(table, kind);
    if (repeated !== undefined && kind !== 'rw-register')
      return { verdict: 'unknown', reason: repeated };
    return decideChoices(separateValues(table, initialCode), (one) => decide(one, kind), pulse);
  };
}

/** A model holds if it does for some choice of what was read, and is refuted if it is for all. */
function decideChoices(
  { choices, table }: SeparatedValues,
  decide: (table: TransactionTable) => Decision,
  pulse: () => void,
): Decision {
  let decision: Decision | undefined;
  for (let choice = 0; choice < Math.min(choices, CHOICES_MAX); choice += 1) {
    decision = decide(table(choice));
    if (decision.verdict !== 'invalid') return decision;
    pulse();
  }
  if (choices <= CHOICES_MAX) return decision!;
  const reason = `reads of values that were written several times leave ${choices} choices unresolved`;
  return { verdict: 'unknown', reason };
}

/** The first thing that was found decides; where there is none the model holds. */
function decisionOf(table: TransactionTable, findings: Findings): Decision {
  const [first] = findings.anomalies();
  if (first === undefined) return { verdict: 'valid' };
  const { kind, summary, key, ops, details } = first;
  const txns: number[] = [];
  const wanted = new Set(ops);
  for (let txn = 0; txn < table.count; txn += 1)
    if (wanted.has(opIndex(table, txn))) txns.push(txn);
  return {
    verdict: 'invalid',
    kind,
    summary,
    txns,
    ...(key === undefined ? {} : { key }),
    ...(details === undefined ? {} : { details }),
  };
}
