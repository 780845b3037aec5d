// `ordeal submit kubernetes` reports why a real cluster does not run its Job.

import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { campaignCluster } from './support/submissions.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('a real Kubernetes', { timeout: 600_000 }, () => {
  const { current, inBox, kubectl, leftovers, submit, expectRefusal } = campaignCluster();

  it.each([
    ['--image localhost/missing:1', /cannot pull the image localhost\/missing:1: .*refused/],
    ['--image ordeal:other', /the shard has Ordeal 0\.0\.1/],
    ['--requests cpu=999 --pending-timeout 10s', /cannot be scheduled: .*Insufficient cpu/],
    ['--service-account missing', /serviceaccount "missing" not found/],
  ])('gives the reason why %s fails', (flags, reason) => expectRefusal(flags, reason));

  it('names a missing namespace', async () => {
    current.namespace = 'missing';
    await expectRefusal('', /namespaces "missing" not found/);
  });

  it('names a quota that no pod fits, and waits for one that fits a single pod', async () => {
    await kubectl('create quota small --hard limits.cpu=500m');
    await expectRefusal('', /failed quota: small: must specify limits\.cpu/);
    await expectRefusal('--limits cpu=1', /exceeded quota: small/);
    const { exitCode, stderr } = await submit('tiny.yaml --limits cpu=500m');
    expect(exitCode, stderr).toBe(0);
  });

  it('lists missing permissions, and needs no others', async () => {
    await kubectl('create serviceaccount user');
    await kubectl(`config set-credentials user --token ${await kubectl('create token user')}`);
    await kubectl('config set-context user --cluster lab --user user');
    const grant = async (role, rule) => {
      await kubectl(`create role ${role} ${rule}`);
      await kubectl(
        `create rolebinding ${role} --role ${role} --serviceaccount ${current.namespace}:user`,
      );
    };
    await grant('jobs', '--verb create,get,delete --resource jobs');
    await grant('pods', '--verb get,list --resource pods');
    await expectRefusal('--context user', /: create configmaps, get pods\/log$/);
    await grant('maps', '--verb create --resource configmaps');
    await grant('logs', '--verb get --resource pods/log');
    const { exitCode, stderr } = await submit('tiny.yaml --context user');
    expect(exitCode, stderr).toBe(0);
    expect(await leftovers()).toBe('');
  });

  it('names an expired client certificate', async () => {
    await inBox(
      'openssl req -x509 -CA data/cert.pem -CAkey data/key.pem -newkey rsa:2048 -nodes -subj /CN=old ' +
        '-not_before 20200101000000Z -not_after 20210101000000Z -keyout old.key -out old.pem',
    );
    await kubectl('config set-credentials old --client-certificate old.pem --client-key old.key');
    await kubectl('config set-context old --cluster lab --user old');
    await expectRefusal('--context old', /certificate of context old expired at 2021-01-01/, 255);
  });
});
