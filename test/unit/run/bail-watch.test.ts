// A run whose sweep bails ends soon after its violation, with the finding that the whole run has.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { defineSystem, image } from '../../../src/library/ordeal.ts';
import { findingsOfRun } from '../../../src/run/findings/findings.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { EarlyFindings } from '../../../src/sweep/events/early-findings.ts';
import { symptomOf } from '../../../src/sweep/events/symptoms.ts';
import { idOf } from '../../../src/verdict/outcome.ts';
import { FakeServers } from './support/fake-servers.ts';

// These runs are in virtual time, so a busy host must not excuse their failures.
beforeEach(() => void vi.spyOn(Starvation.prototype, 'paused').mockReturnValue());
afterEach(() => void vi.restoreAllMocks());

/** The first fault has ended by then. */
const BROKEN_AT = 8;
const blip = (inject) => [{ inject, on: 'all' }, { await: 'time', failovers: 1 }, { heal: 'all' }];
const HOLD = [
  { inject: 'kill', on: 'follower' },
  { await: 'time', failovers: 40 },
];

/** `read` gives the elements that a node returns, and `prepare` gets the servers. */
async function run({ steps = HOLD, read = (list, ..._) => list, prepare, ...fields }, bails) {
  const servers = new FakeServers();
  const now = () => servers.clock.now() / 1e9;
  const list = [];
  const seen = new Set();
  const violationSeen = (findings) => {
    for (const each of findings) seen.add(idOf(each));
    return typeof bails === 'function' ? bails(findings) : bails;
  };
  servers.observer = { violationSeen };
  servers.exitLog = () => 'panic: index out of range\n';
  servers.exitCode = 2;
  prepare?.(servers);
  const system = defineSystem({
    name: 'store',
    node: () => ({ run: image('store'), ports: { client: 80 } }),
    status: async ({ home }) =>
      servers.isDown(home) ? null : { role: home === 'n1' ? 'leader' : 'follower' },
    workloads: ['set'],
    recoverWithin: '60s',
    panics: { patterns: ['^panic:'] },
    client({ url, home, routedTo }) {
      url('client');
      return {
        set: {
          add: (_, element) => void list.push(element),
          read(_, { onHome }) {
            if (!onHome) routedTo('n1');
            return read([...list], now(), onHome ? home : 'n1');
          },
        },
      };
    },
    ...fields,
  });
  const registry = registryOf({ systems: [system] }, { path: '/ordeal.config.ts', text: '' });
  const params = { steps, failoverMs: 1_000 };
  const results = await Object.assign(servers, { registry }).run({
    ...{ nemesis: [], rate: 20, operationsPerKeyMax: 1e6, timeLimitMs: 600_000 },
    plan: [{ id: 's1', kind: 'scenario', at: 0, until: 600_000, params }],
  });
  const titleOf = (each) => `${idOf(each)}: ${symptomOf(each, results)}`;
  const titles = [...new Set(findingsOfRun(results).map(titleOf))];
  return { results, titles, seen: [...seen], seconds: now() };
}

const panicOf = (node) => (servers) =>
  servers.clock.setTimer(BROKEN_AT * 1_000, () => servers.exit(node));
const failsToStart = (servers) => {
  servers.exitsAtStart = (node) => node === 'n3';
};
const lose = (list, now) => (now < BROKEN_AT ? list : list.slice(3));
const PANIC = expect.stringMatching(/^panic\/.*: A node panics$/);
const NO_START = expect.stringMatching(/^panic\/.*: A node cannot start$/);

it.each([
  ['a panic', { prepare: panicOf('n1') }, PANIC],
  ['a panic with a restart', { prepare: panicOf('n1'), restartPolicy: 'always' }, PANIC],
  ['a panic at each start', { prepare: failsToStart, steps: blip('power') }, NO_START],
  [
    'a panic in a crash loop',
    { prepare: failsToStart, steps: [...blip('kill'), ...HOLD], restartPolicy: 'always' },
    NO_START,
  ],
  ['a loss', { read: lose }, 'lost-write: Acknowledged writes are lost'],
  [
    'a conflicting copy',
    {
      steps: blip('kill'),
      copies: { read: ['set'] },
      read: (list, _, node) => (node === 'n3' ? [-7, ...list.slice(1)] : list),
    },
    expect.stringMatching(/^replicas\/diverged-copy/),
  ],
])('ends soon after %s, with the same finding', async (_, fields, title) => {
  const [early, whole] = [await run(fields, true), await run(fields, false)];
  expect(early.titles).toEqual([title]);
  expect(whole.titles).toContain(early.titles[0]);
  expect(early.seen).toEqual(findingsOfRun(early.results).map(idOf).slice(0, 1));
  expect(early.seconds).toBeLessThan(BROKEN_AT + 15);
});

it('completes the scenario if the sweep does not bail', async () => {
  const { results, seen } = await run({ read: lose }, false);
  expect([seen, results.scenarios?.[0].outcome]).toEqual([['lost-write'], 'performed']);
});

it('reports no loss that the final reads disprove, and does not pass', async () => {
  let isHealed = false;
  const prepare = (servers) => {
    servers.observer.faultHealed = () => {
      isHealed = true;
    };
  };
  const read = (list, now) => (isHealed ? list : lose(list, now));
  const { results, seen } = await run({ read, prepare }, true);
  expect(seen).toEqual(['lost-write']);
  expect(results).toMatchObject({
    verdict: 'unknown',
    doubts: [{ code: 'fault-not-carried-out' }],
  });
});

it('takes no lagging read for a loss if a panic prevents the final reads', async () => {
  const read = (list, now) => (now < BROKEN_AT ? list : list.slice(0, 5));
  const { results, titles } = await run({ read, prepare: panicOf('n1') }, true);
  expect([titles, results.checkers['set-full']?.verdict]).toEqual([[PANIC], 'unknown']);
});

it('still proves a loss beside an accepted panic', async () => {
  // The recovery outlasts the time for which a run continues after a panic.
  const status = async ({ home }) =>
    isRecovering() ? null : { role: home === 'n1' ? 'leader' : 'follower' };
  let isRecovering = () => false;
  const prepare = (servers) => {
    panicOf('n1')(servers);
    servers.observer.faultHealed = () => {
      const until = servers.clock.now() + 5e9;
      isRecovering = () => servers.clock.now() < until;
    };
  };
  const fields = { read: lose, prepare, status, restartPolicy: 'always' };
  const sweep = { signal: new AbortController().signal, runtime: { name: 'process' } };
  const acceptance = { wouldEndSweep: (found) => found.some(({ id }) => id === 'lost-write') };
  const { observer } = new EarlyFindings({ sweep, acceptance }, () => undefined).watch([]);
  const { titles } = await run(fields, observer.violationSeen);
  expect(titles).toEqual([PANIC, 'lost-write: Acknowledged writes are lost']);
});
