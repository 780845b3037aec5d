// Storage faults with the Docker and `mount` of Debian unstable, with and without FUSE.

import { expect, it, onTestFinished } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { describeWithBox } from './support/box.ts';
import { currentDocker, expectExit } from './support/current-docker.ts';

/** The box shares /dev with the host, so it hides the device under a mount of its own. */
const HIDE_FUSE = `mkdir /run/dev && mount -t tmpfs none /run/dev
  cp -a /dev/null /dev/zero /dev/random /dev/urandom /run/dev && mount --bind /run/dev /dev`;

describeWithBox('on the current Docker', () => {
  const { machine, imagesIn } = currentDocker();

  it('without FUSE, the gate finishes and names its limit', async () => {
    await startOrdeal(['images', 'build', 'etcd'], { DOCKER_HOST: machine.engine.address });
    await machine.box.run(['sh', '-ec', HIDE_FUSE]);
    onTestFinished(async () => void (await machine.box.run(['umount', '--lazy', '/dev'])));
    // With FUSE, this scenario watches the files of the nodes.
    const gate = ['sweep', 'etcd', '--runtime', 'docker', '--level', 'scenarios'];
    const finished = await machine.ordeal([...gate, '--only', 'follower-behind']);
    expectExit(finished, 0, /^valid .*not tested: storage faults \(no FUSE\)/m);
    expect(finished.stdout.match(/modprobe fuse/g)).toHaveLength(1);
    for (const words of [gate, ['run', 'etcd', '--runtime', 'docker']]) {
      const refused = await machine.ordeal([...words, '--nemesis', 'partition,power']);
      expectExit(refused, 254, /cannot mount .*\/dev\/fuse.*\nhint: .*modprobe fuse/);
    }
  });

  it('Redis loses writes in a power loss', async () => {
    await startOrdeal(['images', 'build', 'redis'], { DOCKER_HOST: machine.engine.address });
    const words = ['run', 'redis', '--finding', 'power-loss', '--seed', '1'];
    // The box has its own PID namespace, where sync calls cannot be traced. Redis relies on none.
    expectExit(await machine.ordeal(words), 1, /lost-write/);
    expectExit(await machine.ordeal(['clean', '--images']), 0, /image ordeal-/);
    expect(await imagesIn('ordeal-*')).toEqual(['']);
  });
});
