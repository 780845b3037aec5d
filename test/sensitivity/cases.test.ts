// Small broken clusters that pass a test which treats a cluster as a single server.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { LOST_ELEMENT, LOST_WRITE, STALE_READ } from './matrix.ts';
import { copyProject, expectViolation, ordealIn, type Run, runIn } from './run-project.ts';

function simulate(flags: string, folder = copyProject('cases')): Promise<Run> {
  return runIn(folder, `${flags} --runtime sim`);
}

function plan(kind: string, node: string, at: number, until: number): string {
  const targets = { select: 'nodes', nodes: [node] };
  return `--plan ${JSON.stringify([{ id: 'f1', kind, at, until, targets }])}`;
}

async function gate(system: string): Promise<{ exitCode?: number; junit: string }> {
  const folder = copyProject('cases');
  const matrix = { systems: system, workloads: 'append', runtimes: 'sim', seeds: 1, rate: 3 };
  writeFileSync(join(folder, 'gate.yaml'), JSON.stringify({ name: 'gate', matrix }));
  const { exitCode, stderr } = await ordealIn(folder, 'campaign gate.yaml --reporter junit');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const report = files.find((name) => name.endsWith('.xml'));
  expect(report, stderr).toBeDefined();
  return { exitCode, junit: readFileSync(join(folder, report), 'utf8') };
}

describe('a failover that loses data', () => {
  it.each([10, ...nightlyRows(9, 2)])('split-brain: is invalid with %i clients', async (count) => {
    const run = await simulate(`split-brain --time-limit 20s --rate 10 --concurrency ${count}`);
    expectViolation(run, LOST_WRITE);
  });

  it.each(['late-election', 'leader-role-name'])('%s: opens the run', async (system) => {
    const flags =
      '--nemesis partition --time-limit 24s --rate 8 --concurrency 9 --stop-on-violation';
    const run = await simulate(`${system} ${flags}`);
    expectViolation(run, LOST_WRITE);
    expect(run.faults.map(({ id }) => id)).toContain('f0');
  });

  nightlyTest('no-roles-no-warning: isolates the only node that serves', async () => {
    const run = await simulate('no-roles-no-warning --rate 10 --nemesis partition');
    expectViolation(run, LOST_ELEMENT);
    expect(run.topology).toEqual({ kind: 'leader', source: 'writes', leaders: ['n1'] });
  });

  nightlyTest('slow-failover: fails a campaign, which waits for it', async () => {
    const { exitCode, junit } = await gate('slow-failover');
    expect(exitCode, junit).toBe(1);
    expect(junit).toMatch(/<failure.*list-append/s);
  });

  nightlyTest('slow-failover: makes a campaign unknown if the wait is too short', async () => {
    const { exitCode, junit } = await gate('missed-failover');
    expect(exitCode, junit).toBe(2);
    expect(junit).toContain('failoverWithin');
  });
});

describe('one broken node', () => {
  const restart = plan('kill', 'n3', 1_000, 2_000);

  it('dead-replica: has not recovered, although it reports its status', async () => {
    const run = await simulate(`dead-replica ${restart} --rate 15 --time-limit 12s`);
    expectViolation(run, /^recovery\/not-recovered$/);
    expect(run.summaries).toContain('n3');
  });

  nightlyTest('diverged-replica: gets a final read', async () => {
    const flags = '--rate 15 --time-limit 10s --keys 1 --concurrency 9';
    const run = await simulate(`diverged-replica ${restart} ${flags}`);
    expectViolation(run, LOST_ELEMENT);
    expect(run.finalReads).toMatchObject({ n1: { outcome: 'served' }, n3: { outcome: 'behind' } });
  });

  it.each([10, ...nightlyRows(9, 2)])(
    'abandoned-replica: keeps one of %i clients',
    async (count) => {
      const folder = copyProject('cases');
      const flags = `${plan('pause', 'n3', 1_000, 14_000)} --rate 12 --time-limit 22s`;
      const run = await simulate(`abandoned-replica ${flags} --concurrency ${count}`, folder);
      expectViolation(run, STALE_READ);
      const { stdout } = await ordealIn(folder, 'check runs/latest');
      expect(stdout).toMatch(/pause.*n3/);
      expect(stdout).not.toContain('no fault had been injected yet');
    },
  );

  it('loss-withheld: gets a final read, although it is not ready', async () => {
    const flags = `${plan('kill', 'n1', 3_000, 4_000)} --rate 10 --time-limit 8s`;
    expectViolation(await simulate(`loss-withheld ${flags}`), LOST_ELEMENT);
  });
});
