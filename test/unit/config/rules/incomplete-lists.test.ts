// From responses to verdicts, for lists that are or may be incomplete.

import { expect, it } from 'vitest';
import { ruleChecker } from '../../../../checkers/rules/rule-checker.ts';
import { rulesClient } from '../../../support/rules-client.ts';

const IDS = [1_000_000_001, 1_000_000_002, 1_000_000_003];
const [A, B, FAILED] = IDS;
const CHECKS = {
  noRows: [{ noRows: 'eventually' }, { kind: 'noRows' }],
  sum: [{ sum: 'unchanged' }, { kind: 'sum', total: 'unchanged' }],
};

/** `first` answers the observation before the actions, and `last` the final one. */
async function resultOf(kind, fields, first, last) {
  const [check, condition] = CHECKS[kind] ?? [{ [kind]: 'act' }, { kind, action: 'act' }];
  const client = await rulesClient({ check: { get: '/', ...check, ...fields }, trial: [first] });
  const completions = [
    { f: 'observe', key: 'rule', ...(await client.observe(first)) },
    ...IDS.map((id) => ({ f: 'act', type: id === FAILED ? 'fail' : 'ok', value: { id } })),
    { f: 'observe-final', key: 'rule', ...(await client.observeFinally(...last)) },
  ];
  const history = completions
    .flatMap((op) => [{ ...op, type: 'invoke' }, op])
    .map((op, index) => ({ ...op, process: 0, index, time: index }));
  const { verdict, reason, anomalies, statistics } = ruleChecker({
    name: 'rule',
    condition,
    everyMs: null,
  }).check(history);
  return `${verdict}: ${reason ?? anomalies?.map((each) => each.kind) ?? statistics.warnings ?? 'no warning'}`;
}

it.each([
  ['atMostOnce', { all: [A], next: 1 }, /^unknown.*the field next is set/],
  ['atMostOnce', { all: [A, A], next: 2 }, /^invalid: duplicate-effect$/],
  ['notIfFailed', { all: [FAILED], next: 1 }, /^invalid: effect-of-failed-action$/],
  ['atMostOnce', { all: [A], after: 'x' }, /^unknown.*may have a next page/],
  ['exactlyOnce', { all: [A], after: 'x' }, /^unknown.*may have a next page/],
  ['exactlyOnce', { all: [A, B], after: 'x' }, /^valid: no warning/],
  ['exactlyOnce', { all: [A], after: null }, /^invalid: lost-effect$/],
])('%s with the response %j', async (kind, body, expected) => {
  expect(await resultOf(kind, { value: '$.all' }, { all: [] }, [body])).toMatch(expected);
});

it.each([
  [[B, B], /^invalid: duplicate-effect$/],
  [[B], /^unknown.*on two pages/],
  [[`refund ${B}`, `mail ${B}`], /^unknown.*on two pages/],
])('a record on two pages, followed by %j', async (refs, expected) => {
  const all = [A, ...refs].map((ref, id) => ({ id, ref }));
  const pages = [{ all: all.slice(0, 1), next: 'c' }, { all }];
  const check = { value: '$.all[*].ref', next: '$.next' };
  expect(await resultOf('exactlyOnce', check, { all: [] }, pages)).toMatch(expected);
});

const table = (...rows) =>
  `<title>Orders (${rows.length})</title>${rows.map((row) => `<td>${row}`).join('')}`;
const DOWN = '<title>Maintenance</title>';
const CONFIRMED = { ok: { contains: 'Orders' } };

it.each([
  ['noRows', {}, table(), [DOWN], /^unknown.*title changed/],
  ['noRows', {}, table(), [table()], /^valid.*may be an error page/],
  ['noRows', CONFIRMED, table(1), [table()], /^valid: no warning/],
  ['sum', {}, table(5), [DOWN], /^unknown.*may be an error page/],
  ['sum', { ok: 200 }, table(5), [DOWN], /^unknown.*may be an error page/],
  ['sum', {}, DOWN, [table(5)], /^unknown.*before the first action/],
  ['sum', CONFIRMED, table(5), [table()], /^invalid/],
  ['exactlyOnce', {}, table(), [table(A, B)], /^valid: no warning/],
  ['exactlyOnce', {}, table(), [table(A)], /^invalid/],
  [
    'exactlyOnce',
    { get: '/{offset}' },
    table(),
    [table(A), DOWN],
    /^unknown.*may be an error page/,
  ],
  ['exactlyOnce', { get: '/{offset}' }, table(), [table(A, B), table()], /^valid: no warning/],
])('%s with %j, from the page %s to %j', async (kind, fields, first, last, expected) => {
  expect(await resultOf(kind, { value: { css: 'td' }, ...fields }, first, last)).toMatch(expected);
});
