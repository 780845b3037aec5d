// Stalled nodes. A server may exit on purpose when its disk stalls, as CockroachDB does.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { scenarioNamed } from '../../nemeses/scenario/catalog.ts';
import { copyProject, type Run, runIn } from './run-project.ts';

function stallLeader(folder: string, flags: string): Promise<Run> {
  return perform(folder, scenarioNamed('leader-disk-stalls').steps, flags);
}

function perform(folder: string, steps, flags: string): Promise<Run> {
  const plan = [{ id: 's1', kind: 'scenario', at: 0, until: 120_000, params: { steps } }];
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan));
  return runIn(folder, `${flags} --runtime sim --rate 20 --time-limit 120s --plan plan.json`);
}

// It has no restart policy, and its recovery limit is shorter than the stall.
it('restarts a node that exits on a stalled disk, and finds no violation', async () => {
  const folder = copyProject('store');
  const run = await stallLeader(folder, 'unsupervised --option exits-on-stall=1');
  expect(run.verdict, run.description).toBe('valid');
  expect(run.scenarios?.[0]?.outcome).toBe('performed');
  const { stdout } = await execa({ cwd: folder })`grep -rh ${'disk stall'} runs/latest/nodes`;
  expect(stdout).toContain('fatal error');
});

it('does not excuse a failed assertion of the protocol', async () => {
  const run = await stallLeader(
    copyProject('store'),
    'unsupervised --option flaw=failed-assertion',
  );
  expect(run.summaries, run.description).toContain('a leader never steps down');
});

it('does not miss a failover because a hanging request holds up an idle load', async () => {
  const steps = [
    { inject: 'pause', on: 'leader' },
    { await: 'time', failovers: 0.2 },
    { await: 'failover', idle: true },
  ];
  const run = await perform(copyProject('store'), steps, 'unsupervised --op-timeout 40s');
  expect([run.verdict, run.scenarios?.[0]?.unmet], run.description).toEqual(['valid', undefined]);
});
