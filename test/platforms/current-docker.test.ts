// The installed package on the Docker of Debian unstable with the containerd image store, as an
// ordinary user. Each test uses the images that the previous one built.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit, RAFT } from './support/current-docker.ts';

const PLAN = JSON.stringify([
  { id: 'f1', kind: 'partition', at: 300, until: 1_000, params: { shape: 'one-node' } },
  { id: 'f2', kind: 'kill', at: 1_500, until: 2_000, targets: { select: 'nodes', nodes: ['n1'] } },
]);
const SHORT_RAFT = [...RAFT, '--nodes', '3', '--time-limit', '8s', '--plan', PLAN];

describeWithBox('on the current Docker', () => {
  const { machine, overTls, folder, imagesIn } = currentDocker();

  it('raft-kv is valid over TLS', async () => {
    expectExit(await machine.ordeal(SHORT_RAFT, overTls('client')), 0, /^valid .* on docker/m);
  });

  it('parallel stacks keep their images while the project is rebuilt', async () => {
    const cwd = await folder('builds');
    cpSync(join(import.meta.dirname, 'fixtures/parallel-builds'), cwd, { recursive: true });
    const [NODE_IMAGE] = await imagesIn('ordeal-base');
    const finished = await machine.node(['stacks.mjs'], { cwd, env: { NODE_IMAGE } });
    expectExit(finished, 0, /^old\nold\nold\nnew$/m);
    // One image for each version, from BuildKit.
    const ids = [...new Set(await imagesIn('ordeal-own', '{{.ID}}'))];
    expect(ids).toHaveLength(2);
    expect(await machine.docker('history', ids[0])).toContain('buildkit');
  });

  it('clean --images removes only the tags of Ordeal', async () => {
    await machine.docker('tag', (await imagesIn('ordeal-own'))[0], 'mine:1');
    expectExit(await machine.ordeal(['clean', '--images']), 0, /image ordeal-own:/);
    expect(await imagesIn('ordeal-*')).toEqual(['']);
    expect(await imagesIn('mine')).toEqual(['mine:1']);
  });
});
