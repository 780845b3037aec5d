// Rules with `every`: observations that are stored as changes, and the scans that check them.

import { expect, it } from 'vitest';
import { wasChecked, withEvidence } from '../../../checkers/rules/evidence.ts';
import { checkObservation, ruleChecker, scanOf } from '../../../checkers/rules/rule-checker.ts';
import { RuleLog } from '../../../checkers/rules/rule-log.ts';
import { createRandom } from '../../../src/base/random.ts';
import { createRecorder } from '../../../src/history/recorder.ts';
import { compactingObservations } from '../../../src/run/live/compact-observations.ts';
import { redactResults } from '../../../src/run/secrets/redact-events.ts';
import { rulesWorkload } from '../../../workloads/rules/rules.ts';
import { PERIODIC_CONDITIONS, randomRuleHistory } from '../../support/random-rule-history.ts';
import { scaled } from '../../support/tiers.ts';

const ruleOf = (condition) => ({ name: 'rule', condition, everyMs: 1_000, withinMs: 1 });
const ONCE = ruleOf(PERIODIC_CONDITIONS[0]);
const unordered = (rows) =>
  rows
    .map((row) => JSON.stringify(row))
    .sort()
    .join();
const operation = (op, type = 'ok') => [
  { ...op, process: 0, type: 'invoke', ...(op.key && { value: undefined }) },
  { ...op, process: 0, type },
];
const observe = (value, f = 'observe') =>
  operation({ f, key: 'rule', value }, value ? 'ok' : 'fail');
const order = (id) => operation({ f: 'order', value: { id } });
const MANY = Array.from({ length: 40 }, (_, at) => at);

function record(events, workload = rulesWorkload('shop', [], [ONCE])) {
  const recorder = compactingObservations(
    createRecorder({ now: () => 0 }, null, () => undefined),
    workload,
  );
  const returned = events.flat().map((event) => recorder.record(event));
  return { history: recorder.history, returned };
}

function logOf(history) {
  const log = new RuleLog();
  for (const op of history) log.push(op);
  return log;
}

it.each(PERIODIC_CONDITIONS)(
  'the scan of %j agrees with a full check of each observation',
  (condition) => {
    const [random, rule, findings] = [createRandom(1), ruleOf(condition), new Set()];
    for (let round = 0; round < scaled(240); round++) {
      const whole = randomRuleHistory(random, condition);
      const log = logOf(round % 2 === 0 ? whole : record(whole).history);
      const scan = scanOf(rule, log);
      for (const observation of log.observed('rule').observations) {
        const finding = scan(observation);
        expect(unordered(observation.rows)).toBe(unordered(whole[observation.completed].value));
        const result = checkObservation(rule, log, observation);
        const isCertain = withEvidence(result, rule, log, observation).verdict === 'invalid';
        const allowed = {
          valid: ['passed'],
          invalid: [isCertain ? 'violated' : 'doubtful'],
          unknown: wasChecked(result) ? ['passed', 'unchecked'] : ['unchecked'],
        };
        expect(allowed[result.verdict], `round ${round}`).toContain(finding);
        findings.add(finding);
      }
    }
    expect([...findings]).toEqual(expect.arrayContaining(['passed', 'violated']));
  },
);

it('the history grows in proportion to the run, even if the rows have no stable order', () => {
  const random = createRandom(1);
  const bytesFor = (orders) => {
    const ids = Array.from({ length: orders }, (_, at) => 1e9 + at);
    const { history } = record([
      ...ids.flatMap((id, at) => [
        order(id),
        at % 20 === 0 ? observe(random.shuffle(ids.slice(0, at + 1))) : [],
      ]),
      observe(ids, 'observe-final'),
    ]);
    expect(ruleChecker(ONCE).check(history).verdict).toBe('valid');
    return JSON.stringify(history).length;
  };
  expect(bytesFor(1_000) / bytesFor(100)).toBeLessThan(11);
});

const DOUBLED = [
  observe([...MANY, 'secret']),
  order('a'),
  observe(undefined),
  observe([...MANY, 'a', 'a']),
  observe([...MANY, 'a'], 'observe-final'),
];

it('changes refer to the last recorded rows, while generators and final observations get all rows', () => {
  const { history, returned } = record(DOUBLED);
  expect(history[7].value).toEqual({ rows: 42, since: 1, added: ['a', 'a'], removed: ['secret'] });
  expect([returned[7].value.length, history[9].value.length]).toEqual([42, 41]);
  expect(ruleChecker(ONCE).check(history).anomalies[0].kind).toBe('duplicate-effect');
});

it('changes still apply after secrets were replaced', () => {
  const secrets = { redactExactly: (text) => text.replace('secret', '***') };
  const history = record(DOUBLED).history.map((op) => redactResults(secrets, op));
  expect(JSON.stringify(history)).not.toContain('secret');
  expect(logOf(history).observed('rule').observations[1].rows).toEqual([...MANY, 'a', 'a']);
});

it('changes to an observation that is missing make the rule unknown', () => {
  expect(ruleChecker(ONCE).check(record(DOUBLED).history.slice(2)).reason).toContain(
    'damaged: event 7',
  );
});

it('the results of a custom workload are recorded whole', () => {
  expect(record(DOUBLED, { operations: { observe: {} } }).history[7].value).toHaveLength(42);
});

it.each([
  [MANY.toReversed(), 'valid'],
  [MANY, 'unknown'],
])('a change of order remains evidence for a sum (%#)', (rows, verdict) => {
  const { history } = record([
    observe(MANY),
    order('a'),
    observe(rows),
    observe(MANY, 'observe-final'),
  ]);
  expect(ruleChecker(ruleOf({ kind: 'sum', total: 'unchanged' })).check(history).verdict).toBe(
    verdict,
  );
});

it('an early duplicate does not hide a later loss', () => {
  const { history } = record([order(1), observe([1, 1]), order(2), observe([1, 1])]);
  const { anomalies } = ruleChecker(ONCE).check(history);
  expect(anomalies.map(({ kind }) => kind)).toEqual(['duplicate-effect', 'lost-effect']);
});
