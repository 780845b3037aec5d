// The default faults on the Docker of Debian unstable, with a local and a remote engine.

import { it } from 'vitest';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit, IN_JOB, RAFT } from './support/current-docker.ts';

describeWithBox('on the current Docker', () => {
  const { machine } = currentDocker();

  it.each([
    ['on the engine’s machine', {}],
    ['over SSH', { prefix: IN_JOB, env: { DOCKER_HOST: 'ssh://builder' } }],
    ['through a mounted socket', { prefix: IN_JOB }],
  ])('raft-kv is valid under its default faults %s', async (_, options) => {
    expectExit(await machine.ordeal(RAFT, options), 0, /^valid .* on docker/m);
  });
});
