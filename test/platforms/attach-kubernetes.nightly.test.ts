// `--runtime attach` against an etcd StatefulSet, on a real one-node Kubernetes in a box.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { attachedPods } from './support/attached-pods.ts';
import { describeWithBox } from './support/box.ts';
import { RULES } from './support/server-lab.ts';

isThere('micromamba', 'Kubernetes');

describeWithBox('attaching to pods', { timeout: 600_000 }, () => {
  const { shell, read, run } = attachedPods();

  it('finds etcd valid under deletions and partitions, with a failover', async () => {
    const { exitCode, all } = await run('--time-limit 90s');
    expect(exitCode, all).toBe(0);
    expect(all).toContain('pod etcd-0 uses an unknown part of its limit of 300 MiB');
    expect(all).toMatch(/\d failovers? seen/);
    for (const kind of ['partition', 'kill', 'restart'])
      expect(all).toMatch(new RegExp(`f\\d+ ${kind} n`));
    const log = join(all.match(/^Files +(\S+)/m)[1], 'nodes/n1.log');
    expect(read(log)).toContain('raft');
    expect(await shell(RULES)).not.toContain('ordeal');
  });
});
