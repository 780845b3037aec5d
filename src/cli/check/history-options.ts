// The flags of `ordeal check` that say how a history by itself is judged.

import {
  type RegisterAssumption,
  registerAssumptions,
} from '../../../workloads/register-assumptions.ts';
import { hintFor } from '../../base/suggest.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { names, oneOf, wholeNumber } from '../option-values.ts';
import { consistencyModelNames, consistencyModels } from '../run/consistency-models.ts';

const GROUP = 'Transaction, set and bank histories';
const EDGES = ['any', 'immediate'] as const;

export const historyOptions = {
  consistency: valueRow<readonly string[] | null>({
    placeholder: 'a,b',
    summary: 'consistency models to check',
    group: GROUP,
    parse: consistencyModels,
    initial: null,
    shown: 'strict-serializable',
    choices: () => consistencyModelNames,
  }),
  realTimeEdges: valueRow<(typeof EDGES)[number] | null>({
    placeholder: EDGES.join('|'),
    summary: 'real-time edges in cycles: between any transactions, or immediate neighbours only',
    group: GROUP,
    parse: oneOf(EDGES),
    initial: null,
    shown: 'any',
    choices: () => EDGES,
  }),
  assume: valueRow<readonly RegisterAssumption[] | null>({
    placeholder: 'a,b|none',
    summary: `assumptions about registers: ${registerAssumptions.join(', ')}`,
    group: GROUP,
    parse: assumptions,
    initial: null,
    shown: 'implied by the models',
    choices: () => [...registerAssumptions, 'none'],
  }),
  bufferedWrites: flagRow(
    'transactions: allow reads to miss their own writes (anomaly internal)',
    GROUP,
  ),
  negativeBalances: flagRow('bank: allow negative balances', GROUP),
  totalAmount: valueRow<number | null>({
    placeholder: 'n',
    summary: 'bank: expected sum of all balances',
    group: GROUP,
    parse: wholeNumber(0, Number.MAX_SAFE_INTEGER),
    initial: null,
    shown: 'from the first read',
  }),
  linearizable: flagRow('set-full: treat stale reads as violations', GROUP),
};

export type HistoryOptionValues = OptionValues<typeof historyOptions>;

function assumptions(text: string): Parsed<readonly RegisterAssumption[]> {
  if (text === 'none') return { ok: true, value: [] };
  const parsed = names(text);
  if (!parsed.ok) return parsed;
  const known: readonly string[] = registerAssumptions;
  const strange = parsed.value.find((name) => !known.includes(name));
  if (strange === undefined) return { ok: true, value: parsed.value as RegisterAssumption[] };
  return {
    ok: false,
    problem: 'is not a valid assumption',
    hint: hintFor(strange, [...known, 'none']),
  };
}
