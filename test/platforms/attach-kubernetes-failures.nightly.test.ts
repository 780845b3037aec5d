// `--runtime attach` on a real Kubernetes: a killed run, a violation after it, and refusals.

import { expect, it, onTestFinished } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { attachedPods } from './support/attached-pods.ts';
import { describeWithBox } from './support/box.ts';
import { PATIENT, RULES } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('attaching to pods', { timeout: 600_000 }, () => {
  const { shell, write, kubectl, run } = attachedPods();

  async function expectRefusal(changes, reason) {
    const { exitCode, all } = await run('', changes);
    expect(all).toMatch(reason);
    expect(exitCode, all).toBe(254);
  }

  it('heals a partition by itself after a SIGKILL', async () => {
    const cut = /-j ordeal-from/;
    const fault = {
      id: 'f1',
      kind: 'partition',
      at: 0,
      until: 280_000,
      params: { shape: 'leader' },
    };
    write('plan.json', [fault]);
    const running = run('--plan plan.json --time-limit 300s');
    await expect.poll(() => shell(RULES), PATIENT).toMatch(cut);
    await shell('kill -KILL $(cat ../ordeal.pid)');
    await running;
    expect(await shell(RULES)).toMatch(cut);
    await expect.poll(() => shell(RULES), PATIENT).not.toContain('ordeal');
  });

  it('finds serializable reads invalid, on the same pods', async () => {
    const { exitCode, all } = await run(
      '--nemesis partition --option reads=serializable --time-limit 40s',
    );
    expect(exitCode, all).toBe(1);
    expect(all).toContain('linearizable invalid');
  });

  it('refuses a selector that matches nothing', () =>
    expectRefusal({ selector: 'app=other' }, /expected 3 pods, found none/));

  it('lists the missing permissions', async () => {
    await kubectl('config set-credentials nobody --token $(kubectl -n test create token default)');
    await kubectl('config set-context nobody --cluster lab --user nobody');
    await expectRefusal(
      { context: 'nobody' },
      /lacks permissions .* create pods\/exec.* delete pods/,
    );
  });

  it('reports that Pod Security refuses the agent', async () => {
    const label = 'label namespace test pod-security.kubernetes.io/enforce';
    await kubectl(`${label}=baseline`);
    onTestFinished(async () => void (await kubectl(`${label}-`)));
    await expectRefusal({}, /violates PodSecurity .*NET_ADMIN/);
  });

  it('reports an image that cannot be pulled', () =>
    expectRefusal(
      { agentImage: 'localhost/missing:1' },
      /missing:1 did not start in pod etcd-0: \w*ImagePull/,
    ));
});
