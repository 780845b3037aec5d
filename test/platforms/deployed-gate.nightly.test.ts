// Scenarios of the gate on a Helm chart of etcd, with real crashes and pauses.

import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { deployedEtcd, etcdLab, PATIENT } from './support/server-lab.ts';

/** etcd logs this when it gets SIGTERM. */
const SIGTERM = 'received signal; shutting down';

isThere('micromamba', 'Kubernetes');

describeWithBox('the gate of a chart', { timeout: 600_000 }, () => {
  const { pathOf, shell, read, write, json, expectNoNamespace } = etcdLab();

  /** Returns the logs of its nodes. */
  async function expectPass(scenarios) {
    write('ordeal.yaml', deployedEtcd());
    const line = `sweep --level scenarios --seed 1 --only ${scenarios.join()}`;
    const { directory, results } = await json(line, 0);
    expect(results).toMatchObject({ verdict: 'valid', runtime: 'kubernetes', ending: 'complete' });
    const passed = results.points.filter(({ trials }) => trials.scenario === 'passed');
    expect(passed.map(({ point }) => point.scenario)).toEqual(expect.arrayContaining(scenarios));
    return globSync(`${pathOf(directory)}/**/nodes/n*.log`)
      .map(read)
      .join('\n');
  }

  it('passes crashes and a pause, in which etcd gets no SIGTERM', async () => {
    const logs = await expectPass([
      'leader-killed',
      'leader-crashes-in-place',
      'leader-wakes-alone',
    ]);
    expect(logs).toContain('became leader');
    expect(logs).not.toContain(SIGTERM);
  });

  it('passes a cut from the API server, a rollout, and the deletion of all pods', async () => {
    const logs = await expectPass(['api-unreachable', 'rollout', 'all-pods-deleted']);
    expect(logs).toContain(SIGTERM);
  });

  it('leaves no namespace and no volume', async () => {
    await expectNoNamespace();
    const volumes = 'kubectl get persistentvolumes -o name && ls $BOX/data/volumes';
    await expect.poll(() => shell(volumes), PATIENT).toBe('');
  });
});
