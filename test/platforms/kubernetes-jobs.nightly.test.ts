// Exported, expired and interrupted Jobs on a real Kubernetes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { campaignCluster, PATIENT } from './support/submissions.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('a real Kubernetes', { timeout: 600_000 }, () => {
  const { box, kubectl, leftovers, runningPods, ordeal, signal, submit } = campaignCluster();

  it.each([
    ['bugs: stale-read, ', 1],
    ['', 2],
  ])('reports a hunt that outlasts the deadline (%s) with exit code %i', async (bugs, code) => {
    const matrix = `{ systems: raft-kv, ${bugs}runtimes: sim, seeds: 1, hunt: 1h }`;
    writeFileSync(join(box.folder, 'long.yaml'), `name: long\nmatrix: ${matrix}`);
    const { exitCode, stdout, stderr } = await submit('long.yaml --deadline 40s');
    expect(exitCode, stdout + stderr).toBe(code);
    await expect.poll(leftovers, PATIENT).toBe('');
  });

  it('completes an exported Job at the restricted Pod Security level', async () => {
    await kubectl('apply -f -', (await ordeal('export kubernetes tiny.yaml --shards 2')).stdout);
    await kubectl('wait --for condition=Complete --timeout 200s jobs --all');
    const log = await kubectl('logs -l app.kubernetes.io/name=ordeal --tail=-1 --prefix');
    writeFileSync(join(box.folder, 'pods.log'), log);
    expect((await ordeal('merge pods.log')).exitCode).toBe(0);
  });

  it('removes everything after Ctrl-C', async () => {
    const running = submit('planted.yaml');
    await expect.poll(runningPods, PATIENT).not.toBe('');
    await signal('INT');
    expect((await running).exitCode).toBe(130);
    await expect.poll(leftovers, PATIENT).toBe('');
  });

  it('leaves only objects that expire after SIGKILL', async () => {
    const running = submit('tiny.yaml --together 1');
    await expect.poll(leftovers, PATIENT).toContain('configmap/');
    await signal('KILL');
    await running;
    const [job] = JSON.parse(await kubectl('get jobs -l dev.ordeal/submission -o json')).items;
    expect(job.spec).toMatchObject({ activeDeadlineSeconds: 3600, ttlSecondsAfterFinished: 3600 });
    await kubectl(`patch job ${job.metadata.name} -p {"spec":{"ttlSecondsAfterFinished":0}}`);
    await expect.poll(leftovers, PATIENT).toBe('');
  });
});
