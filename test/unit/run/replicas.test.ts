// The comparison of a cluster's members, on nodes that exist only in the client. n1 leads, and each
// regular read returns its data, as if the followers forwarded it.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { checkMapping, checkRequests } from '../../../src/config/mapping/check-http.ts';
import { defineSystem, fail, httpClient, image } from '../../../src/library/ordeal.ts';
import { idsOfRun } from '../../../src/run/findings/findings.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { append } from '../../../workloads/append.ts';
import { FakeServers } from './support/fake-servers.ts';

// These runs are in virtual time, so a busy host must not excuse their failures.
beforeEach(() => void vi.spyOn(Starvation.prototype, 'paused').mockReturnValue());
afterEach(() => void vi.restoreAllMocks());

const codes = (reasons = []) => reasons.map(({ code }) => code);
const steps = [{ inject: 'kill', on: 'follower' }, { await: 'writes' }];
const scenario = (id) => ({ id, kind: 'scenario', at: 0, until: 100_000, params: { steps } });
const SCENARIOS = { plan: [scenario('s1'), scenario('s2')], timeLimitMs: 100_000 };

/** `copyOf` gives the copy on n3, and `roleOf` the role of n3. Both get the time in seconds. */
function run(
  { copyOf = (list, _now) => list, roleOf = (_now) => 'follower', isRouted = false, ...fields },
  spec = {},
) {
  const servers = new FakeServers();
  const now = () => servers.clock.now() / 1e9;
  const list = [];
  const system = defineSystem({
    name: 'store',
    node: () => ({ run: image('store'), ports: { client: 80 } }),
    status: ({ home }) => ({ role: { n1: 'leader', n2: 'follower', n3: roleOf(now()) }[home] }),
    workloads: ['append', 'set'],
    recoverWithin: '10s',
    copies: { read: ['append', 'set'] },
    client({ url, home, routedTo }) {
      url('client');
      const own = () => (home === 'n3' ? copyOf([...list], now()) : [...list]);
      const read = (_, { onHome }) => {
        if (isRouted && !onHome) routedTo('n1');
        return onHome ? own() : [...list];
      };
      return {
        append: {
          append: (_, element) => void list.push(element),
          read,
        },
        set: { add: (_, element) => void list.push(element), read },
        copyDigest: () => own().length,
      };
    },
    ...fields,
  });
  const registry = registryOf({ systems: [system] }, { path: '/ordeal.config.ts', text: '' });
  const defaults = {
    workload: 'append',
    nemesis: [],
    plan: [],
    rate: 20,
    operationsPerKeyMax: 1e6,
  };
  return Object.assign(servers, { registry }).run({ ...defaults, ...spec });
}

describe('at the end of a run, a copy', () => {
  it.each([
    ['that lags is valid', { copyOf: (list, now) => (now < 14 ? [] : list) }, []],
    ['that lacks an element has diverged', { copyOf: (list) => list.slice(1) }, ['diverged-copy']],
    ['in another order has diverged', { copyOf: (list) => list.reverse() }, ['diverged-copy']],
    [
      'with another digest has diverged',
      { copyOf: () => [], copies: { digest: true } },
      ['diverged-copy'],
    ],
    ['on a witness is not read', { copyOf: () => [], roleOf: () => 'witness' }, []],
  ])('%s', async (_, fields, kinds) => {
    const results = await run(fields);
    expect(idsOfRun(results)).toEqual(kinds.map((kind) => `replicas/${kind}`));
    expect(results.checkers['replicas']?.verdict).toBe(kinds.length > 0 ? 'invalid' : 'valid');
    expect(results.doubts).toEqual([]);
  });

  it('that could never be read is a limit', async () => {
    const { verdict, warnings } = await run({ copyOf: () => fail('unsupported') });
    expect(verdict).toBe('valid');
    expect(warnings).toContainEqual(
      expect.objectContaining({ code: 'copies-unread', subject: 'n3' }),
    );
  });
});

describe('on a starved host, a copy', () => {
  beforeEach(() => {
    vi.spyOn(Starvation.prototype, 'evidence', 'get').mockReturnValue('a process got 1 %');
  });
  const corrupt = (list) => (list.length > 5 ? list.with(5, -7) : list);
  const swap = ([a, b, ...rest]) => (b === undefined ? [] : [b, a, ...rest]);
  const hole = (list) => list.toSpliced(5, 1);
  const UNWRITTEN = /n3 conflicts .*at index 5, n1 and n2 have \d+, n3 has -7; no client wrote -7$/;
  const LEADERLESS = { status: () => ({ role: 'node' }), topology: 'leaderless' };
  /** The load ends after 8 s, so this is repaired within the recovery limit. */
  const repaired = (copyOf) => (list, now) => (now < 14 ? copyOf(list) : list);

  it.each([
    ['with an element that no client wrote', { copyOf: corrupt }, {}, UNWRITTEN],
    ['with such an element, behind a redirect', { copyOf: corrupt, isRouted: true }, {}, UNWRITTEN],
    ['with such an element, without a leader', { copyOf: corrupt, ...LEADERLESS }, {}, UNWRITTEN],
    ['of a set with such an element', { copyOf: corrupt }, { workload: 'set' }, /-7 is only on n3/],
  ])('%s is invalid at once', async (_, { copyOf, ...fields }, spec, summary) => {
    const { checkers, doubts } = await run({ ...fields, copyOf: repaired(copyOf) }, spec);
    expect(checkers['replicas']).toMatchObject({
      anomalies: [
        { kind: 'diverged-copy', summary: expect.stringMatching(summary), details: { node: 'n3' } },
      ],
    });
    expect(doubts).toEqual([]);
  });

  it.each([false, true])('with a lasting hole is invalid (redirects: %s)', async (isRouted) => {
    const { checkers } = await run({ copyOf: hole, isRouted });
    expect(checkers['replicas']).toMatchObject({
      anomalies: [{ details: { node: 'n3', index: 5 } }],
    });
  });

  it('in a lasting other order is invalid, and shows where', async () => {
    const { checkers } = await run({ copyOf: swap });
    const summary = expect.stringMatching(/n3 conflicts .*index 0, n1 and n2 have \d+, n3 has/);
    expect(checkers['replicas']).toMatchObject({ anomalies: [{ summary }] });
  });

  it('that conflicts ends the run after its scenario', async () => {
    const { verdict, scenarios } = await run({ copyOf: corrupt }, SCENARIOS);
    expect([verdict, scenarios?.length]).toEqual(['invalid', 1]);
  });

  it.each([
    ['fills a hole', { copyOf: repaired(hole) }],
    ['changes its order', { copyOf: repaired(swap) }],
    ['changes its order without a leader', { copyOf: repaired(swap), ...LEADERLESS }],
  ])('that %s in time is valid', async (_, fields) => {
    const { verdict, checkers } = await run(fields);
    expect([verdict, checkers['replicas']?.verdict]).toEqual(['valid', 'valid']);
  });

  it('that only lags is inconclusive, and shows where it ends', async () => {
    const text = expect.stringMatching(/at index 3, n1 and n2 have \d+, n3 has no element/);
    expect(await run({ copyOf: (list) => list.slice(0, 3) })).toMatchObject({
      verdict: 'unknown',
      doubts: [{ code: 'node-behind', causes: ['overloaded'], text }],
    });
  });
});

describe('after a scenario', () => {
  it('a difference ends the run, and names the node', async () => {
    const { scenarios, checkers } = await run({ copyOf: () => [] }, SCENARIOS);
    expect(scenarios).toHaveLength(1);
    expect(checkers['replicas']).toMatchObject({ anomalies: [{ details: { node: 'n3' } }] });
  });

  it('a copy that can no longer be read makes the run inconclusive', async () => {
    let reads = 0;
    const copyOf = (list) => (reads++ === 0 ? list : fail('corrupt'));
    const { verdict, doubts } = await run({ copyOf }, SCENARIOS);
    expect([verdict, codes(doubts)]).toEqual(['unknown', ['node-untested']]);
  });

  it('the wait for a slow copy is not an outage', async () => {
    let first: number | undefined;
    const copyOf = (list, now) => {
      first ??= now;
      return now < first + 9 ? [] : list;
    };
    const { verdict, doubts, checkers } = await run({ copyOf }, SCENARIOS);
    expect([verdict, doubts]).toEqual(['valid', []]);
    expect(checkers['replicas']?.statistics).toEqual({ comparisons: 3 });
  });

  it('a client without copy reads gives one limit', async () => {
    const { verdict, warnings } = await run({ copies: undefined }, SCENARIOS);
    expect(verdict).toBe('valid');
    expect(codes(warnings).filter((code) => code === 'copies-unread')).toHaveLength(1);
  });
});

it.each([
  ['until the end', (now) => now > 5, ['replicas/two-leaders']],
  ['for less than the limit', (now) => now > 5 && now < 14, []],
  ['from the start', () => true, []],
])('a second node that leads %s', async (_, leads, ids) => {
  const roleOf = (now) => (leads(now) ? 'leader' : 'follower');
  expect(idsOfRun(await run({ roleOf }))).toEqual(ids);
});

describe('a wrong declaration is refused', () => {
  const requests = { append: { post: '/{key}/{value}' }, read: { get: '/{key}' } };

  it.each([
    [{ copies: { read: ['apend'] } }, "unknown workload 'apend'"],
    [{ copies: { read: ['lock'] } }, 'workload lock has no read'],
    [{ client: httpClient({ append: requests }) }, 'cannot read a copy in workload append'],
  ])('in a system: %#', (fields, message) => {
    expect(() => run(fields)).toThrow(message);
  });

  it.each([
    [{ read: { get: '/{key}', copy: { get: '/local' } } }, 'append.read.copy does not send {key}'],
    [
      { append: { ...requests.append, copy: { get: '/{key}' } } },
      "append.append cannot read a node's copy",
    ],
  ])('in a mapping: %#', (changed, message) => {
    expect(checkRequests(append, { ...requests, ...changed })?.message).toBe(message);
  });

  it('in a digest', () => {
    const problem = checkMapping({ append: requests, copyDigest: { get: '/{key}' } });
    expect(problem?.message).toBe('copyDigest: unknown placeholder {key}');
  });
});
