// The CPU time to read and check the history of a rule with `every: 1s`, and the size of that
// history, for SECONDS of traffic (default: 30) and for ten times as much. Exits with 1 if either
// grows more than 12 times. Times are measured inside a warm process, so they exclude start-up.
//
//   node --expose-gc --import tsx bench/rules/periodic.ts [SECONDS]
//
// The time to fetch the rows during a run is not included: it depends on the length of the list.

import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Condition,
  EFFECT_KINDS,
  OBSERVE,
  OBSERVE_FINAL,
  type Rule,
} from '../../checkers/rules/rule.ts';
import { ruleChecker } from '../../checkers/rules/rule-checker.ts';
import { createRealClock } from '../../src/base/clock.ts';
import type { Json } from '../../src/base/json.ts';
import { openLineFile } from '../../src/base/line-file.ts';
import { createRandom } from '../../src/base/random.ts';
import { readHistoryFile } from '../../src/history/jsonl.ts';
import { createRecorder } from '../../src/history/recorder.ts';
import { compactingObservations } from '../../src/run/live/compact-observations.ts';
import { rulesWorkload } from '../../workloads/rules/rules.ts';
import { wholeNumber, wordsOf } from '../support/words.ts';

const ORDERS_PER_SECOND = 100;
const RATIO_MAX = 12;
const ROUNDS = 7;

type Order = { readonly id: string; readonly amount: number };
/** Changes the observed rows for an order that takes effect. */
type Apply = (rows: Json[], order: Order) => unknown;
type Row = readonly [name: string, condition: Condition, apply: Apply];

const ORDER = { action: 'order', request: 'POST /orders' };
const AMOUNTS: Condition = {
  kind: 'change',
  terms: [{ action: 'order', value: 'amount', sign: 1 }],
};
const addId: Apply = (rows, { id }) => rows.push(id);
const addEntries: Apply = (rows, { amount }) => rows.push(amount, -amount);
const PARTS = [{ name: 'debit' }, { name: 'credit' }];
const addParts: Apply = (rows, { id }) => rows.push(...PARTS.map(({ name }) => [name, id]));
const ROWS: readonly Row[] = [
  ...EFFECT_KINDS.map((kind): Row => [kind, { kind, ...ORDER }, addId]),
  ['exactlyOnce, by', { kind: 'exactlyOnce', ...ORDER, by: 'id' }, addId],
  ['allOrNothing', { kind: 'allOrNothing', ...ORDER, parts: PARTS }, addParts],
  ['sum: 0', { kind: 'sum', total: 0 }, addEntries],
  ['sum: unchanged', { kind: 'sum', total: 'unchanged' }, addEntries],
  ['amounts, list', AMOUNTS, (rows, { amount }) => rows.push(amount)],
  ['amounts, total', AMOUNTS, (rows, { amount }) => rows.push(Number(rows.pop() ?? 0) + amount)],
  ['noRows', { kind: 'noRows' }, () => null],
  ['script', { kind: 'passes' }, () => null],
];

/** Of all orders, 2% fail and 2% are indeterminate. Half of the latter take effect. */
function record(path: string, rule: Rule, apply: Apply, seconds: number): void {
  const recorder = compactingObservations(
    createRecorder(createRealClock(), openLineFile(path), () => undefined),
    rulesWorkload('shop', [], [rule]),
  );
  const random = createRandom(1);
  const rows: Json[] = [];
  const observe = (f: string): void => {
    recorder.gather({ type: 'invoke', process: 0, f, key: rule.name });
    recorder.record({ type: 'ok', process: 0, f, key: rule.name, value: [...rows] });
  };
  for (let serial = 0, process = 1; serial < seconds * ORDERS_PER_SECOND; serial++) {
    if (serial % ORDERS_PER_SECOND === 0) observe(OBSERVE);
    const value = { id: randomUUID(), amount: 1 + random.int(100) };
    const percentile = random.int(100);
    const type = percentile < 2 ? 'fail' : percentile < 4 ? 'info' : 'ok';
    const notes =
      type === 'ok' && 'by' in rule.condition ? { captures: { id: value.id } } : undefined;
    recorder.gather({ type: 'invoke', process, f: 'order', value });
    recorder.gather({ type, process, f: 'order', value, notes });
    if (percentile > 2) apply(rows, value);
    if (type === 'info') process++;
  }
  observe(OBSERVE_FINAL);
  recorder.close();
}

/** The mean CPU milliseconds of so many checks. */
async function checkMs(path: string, rule: Rule, times: number): Promise<number> {
  // The garbage of earlier work must not count.
  globalThis.gc?.();
  const start = process.cpuUsage();
  // Ten short histories are held at once, so that both sizes fill the same heap. A single one would
  // never leave V8's young generation in a warm process.
  for (const history of Array.from({ length: times }, () => readHistoryFile(path))) {
    const result = await ruleChecker(rule).check(history);
    if (result.verdict !== 'valid') throw new Error(`${rule.name}: ${JSON.stringify(result)}`);
  }
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1_000 / times;
}

function growth(small: number, large: number, unit: string): string {
  if (large > RATIO_MAX * small) process.exitCode = 1;
  return `${small.toFixed(0)} to ${large.toFixed(0)} ${unit} = ${(large / small).toFixed(1)}x`.padStart(
    30,
  );
}

const seconds = wholeNumber(wordsOf('[SECONDS]')[0] ?? '30');
const folder = mkdtempSync(join(tmpdir(), 'periodic-'));
try {
  console.log(
    `${`${seconds} s to ${10 * seconds} s`.padEnd(18)}${'CPU'.padStart(30)}${'disk'.padStart(30)}`,
  );
  for (const [name, condition, apply] of ROWS) {
    // `allOrNothing` has no `every`, but a sweep observes it as often.
    const rule = {
      name,
      condition,
      everyMs: condition.kind === 'allOrNothing' ? null : 1_000,
      withinMs: 0,
    };
    const [small, large] = [join(folder, `${name} small`), join(folder, `${name} large`)];
    record(small, rule, apply, seconds);
    record(large, rule, apply, 10 * seconds);
    // A machine's speed varies, so only neighbouring times are compared. The median pair counts.
    const pairs: [number, number][] = [];
    for (let round = 0; round < ROUNDS; round++) {
      pairs.push([await checkMs(small, rule, 10), await checkMs(large, rule, 1)]);
    }
    pairs.sort((a, b) => a[1] / a[0] - b[1] / b[0]);
    const [smallMs, largeMs] = pairs[ROUNDS >> 1] as [number, number];
    const disk = growth(statSync(small).size / 1_000, statSync(large).size / 1_000, 'kB');
    console.log(name.padEnd(18) + growth(smallMs, largeMs, 'ms') + disk);
  }
} finally {
  rmSync(folder, { recursive: true });
}
