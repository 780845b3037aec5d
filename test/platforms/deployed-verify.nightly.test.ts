// A finding on a Helm chart of etcd, from the gate to its fix.

import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { deployedEtcd, etcdLab } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('a finding on deployed pods', { timeout: 600_000 }, () => {
  const { read, write, json, expectNoNamespace } = etcdLab();

  it('is gone after a change from serializable to linearizable reads', async () => {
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
});
