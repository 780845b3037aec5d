// Faults that last until the system reacts, in whole simulated runs.

import { expect, it } from 'vitest';
import type { Op } from '../../src/history/types.ts';
import { failoverNotes } from '../../src/report/overview/failovers.ts';
import { readStoredPlan, readStoredRun } from '../../src/run/stored/stored-run.ts';
import type { FaultPlan, PlannedFault } from '../../src/runtime/faults.ts';
import { readPlan } from '../../src/spec/plan-file.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const timeLimitMs = 7_000;
const timing = {
  ...{ id: 'f1', at: 500, until: 6_000 },
  endsWhen: { condition: 'new-leader', marginMs: 400 },
} as const;
const isolation: PlannedFault = { ...timing, kind: 'partition', params: { shape: 'leader' } };

async function run(plan: FaultPlan | null) {
  const directory = temporaryFolder('conditions');
  const history: Op[] = [];
  const { results } = await simulate(runSpec({ plan, timeLimitMs, nodes: 3, rate: 40 }), {
    directory,
    observer: { op: (op) => void history.push(op) },
  });
  expect(results.verdict).toBe('valid');
  expect(readStoredRun(directory).results?.failovers).toBe(results.failovers);
  const fault = results.faults.find(({ id }) => id === 'f1');
  return { results, history, fault, stored: readStoredPlan(directory) };
}

it('heals a partition one margin after a new leader serves', async () => {
  const { results, history, fault } = await run([isolation]);
  const { heldAt, summary } = fault?.evidence.ending ?? {};
  expect(summary).toMatch(/^n\d was the new leader at \S+ \((write|cas) succeeded\)$/);
  expect(history.find(({ time }) => time === heldAt)?.type).toBe('ok');
  expect((Number(fault?.healedAt) - Number(heldAt)) / 1e6).toBeCloseTo(400, -2);
  expect(failoverNotes(results)).toEqual([{ text: '1 failover seen', isWarning: false }]);
});

it('stores fixed times that reproduce the history', async () => {
  const targets = { select: 'follower' } as const;
  const later = { id: 'f2', at: 5_000, until: 5_600, kind: 'pause', targets };
  const { history, stored } = await run([isolation, later]);
  expect(stored?.[0]).not.toHaveProperty('endsWhen');
  expect(stored?.[0]?.until).toBeLessThan(later.at);
  expect(stored?.[1]).toEqual(later);
  expect((await run([isolation, later])).history).toEqual(history);
  expect((await run(stored)).history).toEqual(history);
});

it('ends at the limit, and counts no failover, if the leader stays', async () => {
  const { results, fault, stored } = await run([
    { ...timing, kind: 'kill', targets: { select: 'follower' } },
  ]);
  expect(fault?.evidence.ending).toEqual({
    condition: 'new-leader',
    heldAt: null,
    summary: 'the limit was reached before a new leader served',
  });
  expect(stored?.[0]?.until).toBe(timing.until);
  expect(failoverNotes(results)).toEqual([{ text: '0 failovers seen', isWarning: false }]);
});

it.each([
  ['leader', /^the cluster served at/],
  ['majority', /^the limit was reached/],
] as const)('waits for the cluster to serve without its %s', async (select, summary) => {
  const { fault } = await run([
    { ...timing, kind: 'kill', targets: { select }, endsWhen: { condition: 'serving' } },
  ]);
  expect(fault?.evidence.ending?.summary).toMatch(summary);
});

it.each([
  [{ condition: 'elected' }, raftKv, /endsWhen.condition/],
  [{ condition: 'serving', marginMs: 5_500 }, raftKv, /marginMs must be less than/],
  [{ condition: 'new-leader' }, { ...raftKv, roles: [] }, /declares no roles/],
])('refuses %j', (endsWhen, system, message) => {
  const plan = [{ ...isolation, endsWhen }] as FaultPlan;
  expect(() => readPlan(plan, { nodes: 3, timeLimitMs, system })).toThrow(message);
});
