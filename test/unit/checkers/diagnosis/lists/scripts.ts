// Builds list-append histories from short scripts, and diagnoses them.

import {
  type Classification,
  takeClassifier,
} from '../../../../../checkers/diagnosis/classifier.ts';
import { diagnose, diagnosisBudget } from '../../../../../checkers/diagnosis/diagnose.ts';
import { listAppendChecker } from '../../../../../checkers/elle/list-append.ts';
import type { TransactionCheckOptions } from '../../../../../checkers/elle/report.ts';
import type { Json } from '../../../../../src/base/json.ts';
import type { History, Op, OpType } from '../../../../../src/history/types.ts';

export const LIMITS = { now: () => 0, timeMsMax: 1_000, memoryBytesMax: Infinity };

export async function classify(
  history: History,
  options: TransactionCheckOptions = {},
  eventsMax?: number,
): Promise<Classification> {
  const classifier = takeClassifier(await listAppendChecker(options).check(history, LIMITS));
  return (await classifier?.(diagnosisBudget(LIMITS, eventsMax))) ?? { occurrences: [], rest: [] };
}

/** The ids of the diagnoses, and then the kinds of the unclassified anomalies. */
export async function findings(
  history: History,
  options?: TransactionCheckOptions,
): Promise<string[]> {
  const classification = await classify(history, options);
  const { diagnoses = [] } = (await diagnose(() => classification, LIMITS)) ?? {};
  return [
    ...diagnoses.map(({ id }) => id),
    ...new Set(classification.rest.map(({ kind }) => kind).sort()),
  ];
}

/**
 * In `n1 x+1 y=1,2 fail`, the client of n1 appends 1 to x and reads [1, 2] from y, and is refused.
 * `;` separates consecutive transactions, and `|` concurrent ones. Events are a second apart.
 * The word `final` marks a read after the recovery.
 */
export function historyOf(script: string): Op[] {
  const events = script.split('; ').flatMap((step) => {
    const completions = step.split(' | ').map(completionOf);
    return [...completions.map((op) => ({ ...op, type: 'invoke' as const })), ...completions];
  });
  return events.map((op, index) => ({ ...op, index, time: index * 1e9 }));
}

function completionOf(text: string): Omit<Op, 'index' | 'time'> {
  const value = [...text.matchAll(/(\w)([+=])([\d,]*)/g)].map(
    ([, key = '', sign, digits]): Json =>
      sign === '+' ? ['append', key, Number(digits)] : ['r', key, JSON.parse(`[${digits}]`)],
  );
  const type = (/fail|info/.exec(text)?.[0] ?? 'ok') as OpType;
  return {
    type,
    f: 'txn',
    process: Number(text[1]),
    node: text.slice(0, 2),
    value,
    ...(text.includes('final') && { final: true }),
  };
}
