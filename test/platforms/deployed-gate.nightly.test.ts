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
  const { pathOf, shell, read, write, ordeal, json, expectNoNamespace } = etcdLab();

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

  function rollOutWith(readyAgainAfter, recoverWithin) {
    const deploy = `helm install db ./etcd --set readyAgainAfter=${readyAgainAfter}`;
    write('ordeal.yaml', deployedEtcd({ deploy }, { startWithin: '25s', recoverWithin }));
    const steps = [{ await: 'writes' }, { inject: 'rollout', on: 'all' }];
    write('plan.json', [{ id: 's1', kind: 'scenario', at: 0, until: 240_000, params: { steps } }]);
    return ordeal('run --plan plan.json --time-limit 240s --rate 30 --seed 1');
  }

  it('fails a rollout whose new pod serves, but never becomes ready', async () => {
    const { exitCode, all } = await rollOutWith(3_600, '10s');
    expect(all).toMatch(/did not recover .*pod etcd-2 is not ready.*Readiness probe failed/);
    expect(all).not.toContain('Cause:');
    expect(exitCode, all).toBe(1);
  });

  it('does not pass a rollout whose first pod becomes ready after the limit', async () => {
    const { exitCode, all } = await rollOutWith(65, '40s');
    expect(all).toContain('the rollout has stalled');
    expect(exitCode, all).toBe(2);
  });

  it('fails a pod that Kubernetes reports as not ready only after the time limit', async () => {
    const deploy = 'helm install db ./etcd --set staysUnready=true';
    write('ordeal.yaml', deployedEtcd({ deploy }, { recoverWithin: '10s' }));
    const params = { shape: 'isolate', nodes: ['n1'] };
    write('plan.json', [{ id: 'f1', kind: 'partition', at: 3_000, until: 15_000, params }]);
    const { exitCode, all } = await ordeal('run --plan plan.json --time-limit 20s --rate 30');
    expect(all).toMatch(/did not recover .*pod etcd-\d is not ready/);
    expect(exitCode, all).toBe(1);
  });

  it('leaves no namespace and no volume', async () => {
    await expectNoNamespace();
    const volumes = 'kubectl get persistentvolumes -o name && ls $BOX/data/volumes';
    await expect.poll(() => shell(volumes), PATIENT).toBe('');
  });
});
