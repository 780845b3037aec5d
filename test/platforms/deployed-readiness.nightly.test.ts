// The verdicts for pods that serve Ordeal's clients, but that Kubernetes does not consider ready.

import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { deployedEtcd, etcdLab } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('a run of a chart with a broken readiness probe', { timeout: 600_000 }, () => {
  const { write, ordeal } = etcdLab();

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
});
