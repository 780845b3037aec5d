// A power loss with the Docker and `mount` of Debian unstable.

import { expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit } from './support/current-docker.ts';

describeWithBox('on the current Docker', () => {
  const { machine, imagesIn } = currentDocker();

  it('Redis loses writes in a power loss', async () => {
    await startOrdeal(['images', 'build', 'redis'], { DOCKER_HOST: machine.engine.address });
    const words = ['run', 'redis', '--finding', 'power-loss', '--seed', '1'];
    // The box has its own PID namespace, where sync calls cannot be traced. Redis relies on none.
    expectExit(await machine.ordeal(words), 1, /lost-write/);
    expectExit(await machine.ordeal(['clean', '--images']), 0, /image ordeal-/);
    expect(await imagesIn('ordeal-*')).toEqual(['']);
  });
});
