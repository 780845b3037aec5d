// The nemeses that react to the system's messages: power-after-send and rounds.

import { expect, it } from 'vitest';
import { nemesisOf } from '../../nemeses/index.ts';
import { SendSampler } from '../../nemeses/power-after-send/send-sampler.ts';
import { createRandom } from '../../src/base/random.ts';
import { checkCapabilities } from '../../src/faults/capabilities.ts';
import { bundled } from '../../src/registry/registry.ts';
import type { RunResults } from '../../src/results/run.ts';
import type { RunSpec } from '../../src/run/types.ts';
import type { FaultPlan } from '../../src/runtime/faults.ts';
import type { Capabilities } from '../../src/runtime/types.ts';
import { simulate } from '../../src/search/simulate.ts';
import { runSpec } from '../support/run-spec.ts';
import { slowTest } from '../support/tiers.ts';

const attempt = {
  lagging: 'followers',
  slowSyncMs: 0,
  victims: 'first',
  effectMs: 50,
  away: 'partition',
  awayMs: 2_000,
  restMs: 300,
};
const round = {
  followers: 0,
  tailMs: 50,
  depose: 'partition',
  leader: 'earlier',
  end: 'election',
  messages: 0,
};

const planOf = (kind: string, params: object): FaultPlan => [
  { id: 'f1', kind, at: 300, until: 5_000, params },
];
const powerAfter = (message: string): FaultPlan =>
  planOf('power-after-send', { attempts: [{ ...attempt, message }] });

async function run(plan: FaultPlan, more: Partial<RunSpec> = {}): Promise<RunResults> {
  const spec = runSpec({ nodes: 3, rate: 40, timeLimitMs: 6_000, plan, ...more });
  return (await simulate(spec, { registry: bundled })).results;
}

slowTest('shows clients a vote that left before its sync', async () => {
  const paxos = { system: 'paxos-kv', workload: 'append', invariants: false };
  const plan = powerAfter('paxos_accepted');
  const broken = await run(plan, { ...paxos, bugs: ['unsynced-vote'] });
  expect(broken.verdict).toBe('invalid');
  expect(broken.faults[0]?.evidence.summary).toContain('unsynced writes (after paxos_accepted)');
  expect((await run(plan, paxos)).verdict).toBe('valid');
});

it('is inconclusive if no power was cut', async () => {
  const { verdict, doubts } = await run(powerAfter('never_sent'));
  expect(verdict).toBe('unknown');
  expect(doubts[0]?.text).toContain('no node sent a matching message');
});

it('brings earlier leaders back, deterministically', async () => {
  const plan = planOf('rounds', { rounds: [round] });
  const { verdict, faults } = await run(plan, { nodes: 5 });
  expect(verdict).toBe('valid');
  expect(faults[0]?.evidence.summary).toMatch(/(n\d) (?!\1)(n\d) \1 \2/);
  expect((await run(plan, { nodes: 5 })).faults).toEqual(faults);
});

it('samples a rare message type about as often as a frequent one', () => {
  const sampler = new SendSampler(createRandom(1), 0);
  let [appends, votes] = [0, 0];
  for (let ms = 1; ms <= 20_000; ms++) {
    if (sampler.sample('append', true, ms)) appends++;
    if (ms % 100 === 0 && sampler.sample('vote', true, ms)) votes++;
  }
  expect(votes / appends).toBeCloseTo(1, 0);
});

it('shrinks to fewer and plainer rounds, but never to none', () => {
  const narrower = (...rounds: object[]) => nemesisOf('rounds').narrower?.({ params: { rounds } });
  expect(narrower(round, round)?.[0]).toEqual({ params: { rounds: [round] } });
  expect(narrower({ ...round, depose: 'kill' })).toEqual([{ params: { rounds: [round] } }]);
  expect(narrower(round)).toEqual([]);
});

it.each(['rounds', 'power-after-send'])('refuses %s outside a simulation', (kind) => {
  expect(() => checkCapabilities(planOf(kind, {}), {} as Capabilities, 'process')).toThrow(
    'only a simulation',
  );
});
