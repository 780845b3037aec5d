import { expect, it } from 'vitest';
import { http } from '../../../nemeses/http/http.ts';

const [before, after] = [
  { status: 429, when: 'before' },
  { status: 429, when: 'after' },
];
const fault = (links: unknown, ...errors: object[]) => ({ params: { links, errors, percent: 10 } });

it.each([
  [[{ from: 'app', to: 'payments' }], after, []],
  [[{ from: 'payments', to: 'app' }], after, ['params/links/0/from']],
  ['clients', before, []],
  ['clients', after, ['params/errors/0/when']],
])('checks the links %j with %j', (links, error, fields) => {
  const problems = http.problems?.(fault(links, error), ['app'], ['payments']);
  expect(problems?.map(({ field }) => field)).toEqual(fields);
});

it('shrinks to fewer errors', () => {
  expect(http.narrower?.(fault('services', before, after))).toEqual([
    fault('services', after),
    fault('services', before),
  ]);
});

it.each([
  ['payments', '1 × 429 before the work on app → payments'],
  [null, 'no plain HTTP request was affected: none was sent on app → db payments'],
])('reports where requests were sent if the HTTP callee is %s', async (callee, summary) => {
  const links = ['db', 'payments'].map((to) => ({ from: 'app', to }));
  const exchanges = async ({ to }) => ({
    seen: +(to === callee),
    hit: +(to === callee),
    abandoned: 0,
  });
  const context = { cluster: { links: { exchanges } }, mechanism: String };
  const evidence = await http.evidence(fault(links, before).params, context).conclude();
  expect(evidence.summary).toBe(summary);
});

it('says why it covers links that have carried no HTTP', () => {
  const resolve = (httpCalls) =>
    http.resolve(fault('services', before), { nodes: ['app', 'db'], httpCalls });
  expect(resolve([]).note).toContain('no HTTP between nodes');
  expect(resolve([{ from: 'app', to: 'db' }]).note).toBeUndefined();
});
