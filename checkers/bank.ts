// Money moves between accounts and none is made or lost. Counterpart: jepsen.tests.bank.
//
// Operation `read` returns all balances, `{account: balance}`; every one must be of one moment, so
// their sum is always the same. Whether transfers were right shows in the reads, but for those that
// were refused (bank-refusals.ts).

import type { Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { wronglyRefused } from './bank-refusals.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { type OpNames, opNames } from './op-names.ts';

/** The expected accounts and balances. */
export interface BankOptions {
  /** The account names. Default: those in the first read. */
  readonly accounts?: readonly string[];
  /** The sum of all balances. Default: the sum in the first read. */
  readonly total?: number;
  /** Whether a balance may be negative. */
  readonly allowNegative?: boolean;
}

/**
 * Checks that transfers preserve the total balance. Counterpart: jepsen.tests.bank.
 *
 * Operations: `read` returns a snapshot `{account: balance}`; `transfer` takes
 * `{from, to, amount, opening}` and may be refused only for insufficient funds.
 *
 * Statistics: the number of reads, the number of wrong reads by kind, and the total.
 */
export function bankChecker(options: BankOptions = {}): Checker {
  return {
    name: 'bank',
    needsCompleteRun: false,
    promise:
      'every read of all accounts has the same total, and transfers are refused only for insufficient funds',
    check: (history) => checkBank(history, options),
  };
}

function checkBank(history: History, options: BankOptions): CheckResult {
  const all = history.filter((op) => op.f === 'read' && op.type === 'ok');
  const reads = all.filter((op) => !hasLongDecimal(op));
  const result = checkReads(reads, history, options);
  if (reads.length === all.length || result.verdict === 'invalid') return result;
  const reason = `operation ${all.find(hasLongDecimal)?.index}: a balance has too many digits to add exactly`;
  return { verdict: 'unknown', reason };
}

/** A fraction that a double would round is imported as text. */
function hasLongDecimal({ value }: Op): boolean {
  return (
    isBalances(value) &&
    Object.values(value).some((each) => typeof each === 'string' && /^-?\d+e-\d+$/.test(each))
  );
}

function checkReads(reads: readonly Op[], history: History, options: BankOptions): CheckResult {
  const first = reads.find(({ value }) => isBalances(value));
  if (first === undefined) {
    const [malformed] = reads;
    if (malformed === undefined) {
      return { verdict: 'unknown', reason: 'no read of the balances succeeded' };
    }
    return {
      verdict: 'unknown',
      reason: `operation ${malformed.index}: a read must return the balances, {account: balance}`,
      statistics: { [MALFORMED_OPERATION]: malformed.index },
    };
  }
  const accounts = new Set(options.accounts ?? Object.keys(first.value as object));
  const total = options.total ?? sum(Object.values(first.value as Balances));
  const nameOf = opNames(history);
  const anomalies: Anomaly[] = [];
  for (const op of reads)
    anomalies.push(...judgeRead(op, accounts, total, options.allowNegative === true, nameOf));
  for (const anomaly of wronglyRefused(history)) anomalies.push(anomaly);
  const counts: { [kind: string]: number } = {};
  for (const { kind } of anomalies) counts[kind] = (counts[kind] ?? 0) + 1;
  const statistics: Json = { 'read-count': reads.length, total, 'error-counts': counts };
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

type Balances = { readonly [account: string]: Json };

function isBalances(value: Json | undefined): value is Balances {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Adds the numbers as decimals, so that 0.1 + 0.2 is 0.3. */
function sum(values: readonly Json[]): number {
  const numbers = values.filter((value) => typeof value === 'number');
  const total = numbers.reduce((partial, value) => partial + value, 0);
  const places = numbers.reduce((most, value) => Math.max(most, decimalPlaces(value)), 0);
  return places === 0 || places > 100 ? total : Number(total.toFixed(places));
}

function decimalPlaces(value: number): number {
  if (Number.isInteger(value)) return 0;
  const [digits = '', exponent = '0'] = String(value).split('e');
  return (digits.split('.')[1]?.length ?? 0) - Number(exponent);
}

/** In Jepsen's order. A wrong total usually stays, so it must not hide a negative balance. */
function judgeRead(
  op: Op,
  accounts: ReadonlySet<string>,
  total: number,
  allowNegative: boolean,
  nameOf: OpNames,
): readonly Anomaly[] {
  const found = (kind: string, what: string): Anomaly[] => [
    {
      kind,
      summary: `${nameOf(op.index)} ${what}.`,
      ops: [op.index],
      details: { balances: op.value ?? null },
    },
  ];
  if (!isBalances(op.value)) return found('malformed-read', 'did not return balances by account');
  const entries = Object.entries(op.value);
  const strange = entries.find(([account]) => !accounts.has(account));
  if (strange !== undefined) {
    return found('unexpected-account', `read account ${strange[0]}, which does not exist`);
  }
  const missing = [...accounts].find((account) => !Object.hasOwn(op.value as Balances, account));
  if (missing !== undefined) return found('missing-account', `did not see account ${missing}`);
  const empty = entries.find(([, balance]) => typeof balance !== 'number');
  if (empty !== undefined) return found('no-balance', `read no balance for account ${empty[0]}`);
  const read = sum(Object.values(op.value));
  const anomalies: Anomaly[] = [];
  if (read !== total) {
    const difference = `${Math.abs(sum([read, -total]))} too ${read > total ? 'much' : 'little'}`;
    anomalies.push(...found('wrong-total', `read balances that add up to ${read}: ${difference}`));
  }
  const negative = entries.find(([, balance]) => (balance as number) < 0);
  if (negative !== undefined && !allowNegative)
    anomalies.push(...found('negative-balance', `read ${negative[1]} in account ${negative[0]}`));
  return anomalies;
}
