// Why no order of versions fits, where the order is open: the fewest transactions that contradict
// each other, and for every order in which they can have written what one of them should have read.
//
//   #0 (process 0): w x 1, w y 1
//   #2 (process 1): w x 2, w y 2
//   #6 (process 3): r x 1, r y 2
//   If #0 wrote before #2, #6 should have read 2 in key x, not 1: #6 read 2 in key y, which …
//   If #2 wrote before #0, #6 should have read 1 in key y, not 2: #6 read 1 in key x, which …

import type { Json } from '../../src/base/json.ts';
import type { History } from '../../src/history/types.ts';
import type { Anomaly } from '../checker.ts';
import { listed, showMops } from './findings.ts';
import { isOver } from './limit.ts';
import { MODELS, type Model, type ModelRecord } from './model-table.ts';
import { NO_VERSION_ORDER } from './verdicts.ts';
import { proofOf } from './why/cases.ts';
import { factsOf } from './why/facts.ts';
import { interleavedInWords } from './why/interleaved.ts';
import type { Judges } from './why/judges.ts';
import { type MicroOp, microOpsOf, numberOf, type Pair } from './why/part.ts';
import { smallestPart } from './why/smallest-part.ts';
import { proofInWords } from './why/words.ts';

/** The kind of what the models after Biswas and Enea find. */
const COMMIT_ORDER_CYCLE = 'commit-order-cycle';

interface Contradiction {
  /** The numbers of the transactions that are left. */
  readonly ops: readonly number[];
  readonly explanation: readonly string[];
  /** Whether no contradiction is left when any one of them is taken out. */
  readonly isSmallest: boolean;
}

/** Reduces each anomaly to the fewest transactions, and explains it, as far as the limit allows. */
export function explained(
  anomalies: readonly Anomaly[],
  models: readonly Model[],
  judges: Judges,
): readonly Anomaly[] {
  return anomalies.map((anomaly) => {
    if (anomaly.kind === NO_VERSION_ORDER) return withContradiction(anomaly, judges);
    if (models[0] === undefined || isOver(judges.pulse, 0)) return anomaly;
    if (anomaly.kind === 'cyclic-versions')
      return withVersionsExplained(anomaly, models[0], judges);
    if (anomaly.kind === 'nonlinearizable') return withKeyExplained(anomaly, judges);
    return withFewestSessions(anomaly, models, judges);
  });
}

function withContradiction(anomaly: Anomaly, judges: Judges): Anomaly {
  const { model } = anomaly.details as { readonly model: Model };
  const { ops, explanation, isSmallest } = explainContradiction(anomaly.ops, model, judges);
  const summary =
    `No version order explains the reads of ${listed(ops)} under ${model}` +
    `${isSmallest ? '' : ' (the smallest set found)'}.`;
  return { ...anomaly, summary, ops, details: { model, explanation, isSmallest } };
}

/** Explains why each of some versions would have to come before the other. */
function withVersionsExplained(anomaly: Anomaly, model: Model, judges: Judges): Anomaly {
  const { ops, explanation, isSmallest } = explainContradiction(anomaly.ops, model, judges);
  if (!isSmallest) return anomaly;
  const summary = `No version order explains the reads of ${listed(ops)} under ${model}.`;
  return {
    ...anomaly,
    summary,
    ops,
    details: { ...(anomaly.details as object), model, explanation },
  };
}

/** Explains what a transaction should have read from a key that is not linearizable. */
function withKeyExplained(anomaly: Anomaly, judges: Judges): Anomaly {
  const { key, ops, summary } = anomaly;
  if (key === undefined) return anomaly;
  const told = explainContradiction(ops, 'strict-serializable', {
    ...judges,
    eventsFor: (some) => onKey(judges.eventsFor(some), key),
    judge: (part) => judges.judge(part, 'linearizable-keys'),
  });
  const [begin] = summary.split(': ');
  const { explanation, isSmallest } = told;
  return {
    ...anomaly,
    summary: `${begin}: the operations of ${listed(told.ops)} on it contradict their real-time order.`,
    ops: told.ops,
    details: { model: 'linearizable-keys', explanation, isSmallest },
  };
}

/** What was done to one key; transactions that did nothing to it are left out. */
function onKey(history: History, key: string): History {
  return history.flatMap((op) => {
    if (!Array.isArray(op.value)) return op.type === 'invoke' ? [] : [op];
    const value = (op.value as unknown as readonly MicroOp[]).filter(
      ([, name]) => (typeof name === 'string' ? name : JSON.stringify(name)) === key,
    );
    return value.length === 0 ? [] : [{ ...op, value: value as unknown as Json }];
  });
}

/** `ops` are the numbers of transactions that contradict each other, with some to spare. */
function explainContradiction(ops: readonly number[], model: Model, judges: Judges): Contradiction {
  const { pairs, part, isSmallest } = smallestPart(ops, model, judges);
  return {
    ops: pairs.map(numberOf),
    explanation: [
      ...whatTheyDid(pairs),
      ...(reasons(part, pairs, model, judges) ?? [
        `These reads violate ${model} in every order of the writes.`,
      ]),
    ],
    isSmallest,
  };
}

function reasons(
  part: History,
  pairs: readonly Pair[],
  model: Model,
  { initialValue = null, pulse }: Judges,
): readonly string[] | undefined {
  const record: ModelRecord = MODELS[model];
  if (record.condition === 'read-uncommitted') return interleavedInWords(part, record.order);
  const facts = factsOf(part, pairs, initialValue);
  const proof = proofOf(facts, record, pulse);
  return proof && proofInWords(proof, facts);
}

/**
 * Keeps of what breaks a model of sessions only the transactions that it takes, in the words of the
 * check that found it.
 */
function withFewestSessions(anomaly: Anomaly, models: readonly Model[], judges: Judges): Anomaly {
  const ofSessions = models.filter((model) => MODELS[model].condition === 'sessions');
  const broken = ofSessions.filter((model) =>
    anomaly.kind === COMMIT_ORDER_CYCLE ? model.endsWith('-biswas-enea') : model === anomaly.kind,
  );
  for (const model of broken) {
    const { pairs, part, isSmallest } = smallestPart(anomaly.ops, model, judges);
    const [told] = judges.judge(part, model).anomalies;
    if (told === undefined) continue;
    const more = isSmallest ? '' : ' (The smallest set found.)';
    const details = { ...(told.details as object), model, isSmallest };
    const summary = `${told.summary}${more}`;
    return { ...told, kind: anomaly.kind, summary, ops: pairs.map(numberOf), details };
  }
  return anomaly;
}

/** Of a longer transaction what it did to keys that the others know, too. */
const MICRO_OPS_MAX = 6;

/** A line for each transaction. */
function whatTheyDid(pairs: readonly Pair[]): readonly string[] {
  const knowing = new Map<string, number>();
  for (const key of pairs.flatMap((pair) => [...new Set(microOpsOf(pair).map(keyOf))])) {
    knowing.set(key, (knowing.get(key) ?? 0) + 1);
  }
  return pairs.map((pair) => {
    const mops = microOpsOf(pair);
    const isLong = mops.length > MICRO_OPS_MAX;
    const shown = isLong ? mops.filter((mop) => knowing.get(keyOf(mop))! > 1) : mops;
    const more = shown.length < mops.length ? `, and ${mops.length - shown.length} more` : '';
    const { process } = (pair.invocation ?? pair.completion)!;
    return `#${numberOf(pair)} (process ${process}): ${showMops(shown as unknown as Json[])}${more}`;
  });
}

function keyOf([, key]: MicroOp): string {
  return JSON.stringify(key);
}
