// A finding on a Helm chart of etcd, from the gate to its fix, and a resume after a change.

import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { deployedEtcd, etcdLab } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('a gate on deployed pods', { timeout: 600_000 }, () => {
  const { read, write, ordeal, json, expectNoNamespace } = etcdLab();

  it('has a finding that is gone after a change to linearizable reads', async () => {
    write('ordeal.yaml', deployedEtcd({}, { client: { name: 'etcd', reads: 'serializable' } }));
    const gate = 'sweep --level scenarios --seed 1 --only leader-isolated --bail';
    const { directory, results } = await json(gate, 1);
    // A few stale reads may fit a lost write too.
    const stale = results.violations.find(({ id }) => id.endsWith('stale-read'));
    expect(stale?.advice.join(), JSON.stringify(results.violations)).toMatch('serializable');

    write('ordeal.yaml', deployedEtcd());
    const verified = await json(`verify ${directory} --id ${stale.id} --confidence 80`, 0);
    expect(verified).toMatchObject({ id: stale.id, answer: 'gone' });
    expect(JSON.parse(read(verified.regression)).finding.id).toBe(stale.id);
    await expectNoNamespace();
  });

  it('resumes only until a manifest outside the project changes', async () => {
    const writeBudget = (minAvailable) =>
      write('../budget.json', {
        ...{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'db' } },
        spec: { minAvailable, selector: { matchLabels: { app: 'etcd' } } },
      });
    write('deploy.sh', 'helm install db ./etcd && kubectl apply -f ../budget.json');
    write('ordeal.yaml', deployedEtcd({ deploy: 'sh deploy.sh' }));
    writeBudget(2);
    const { directory } = await json('sweep --level scenarios --only leader-killed', 0);
    expect(await json(`sweep --resume ${directory}`, 0)).toMatchObject({ directory });

    writeBudget(1);
    const { exitCode, all } = await ordeal(`sweep --resume ${directory}`);
    expect(all).toContain('the deployed PodDisruptionBudget db changed');
    expect(exitCode).toBe(254);
    await expectNoNamespace();
  });
});
