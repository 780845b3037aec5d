// Suites on a machine with only Node.js in its PATH. The tests need no registry: a stand-in for the
// Debian image is assembled from packages.

import { expect, it, onTestFinished } from 'vitest';
import { imageChanges } from '../../src/runtime/docker/engine/labels.ts';
import { afterBuildScript } from '../../src/runtime/docker/images/build-script.ts';
import { commitImage } from '../../src/runtime/docker/images/commit-image.ts';
import {
  debianImageName,
  ensureDebianImage,
} from '../../src/runtime/docker/images/debian-image.ts';
import { ordeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { onlyNode } from '../support/without-tools.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const STAND_IN = `ordeal-test/debian:${process.pid}`;
const failure = (stderr) => new Error(stderr);
const debian = (packages, program) => ({ kind: 'debian', packages, program }) as const;
const imageWithApt = () =>
  ensureDebianImage({
    engine: engine(),
    source: debian(['apt', 'dpkg', 'tar'], '/usr/bin/env'),
    progress: () => undefined,
  });
const removeLater = (name) => onTestFinished(() => engine().docker.getImage(name).remove());

async function makeStandIn() {
  const script = `touch /var/lib/dpkg/status
    echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian bookworm main' > /etc/apt/sources.list`;
  const step = { what: 'configuring apt', image: await imageWithApt(), script, failure };
  await afterBuildScript(engine(), step, (container) =>
    commitImage(container, STAND_IN, imageChanges()),
  );
  removeLater(STAND_IN);
}

describeWithEngine('without apt', () => {
  it('a failure in the container is reported with its reason', async () => {
    const env = {
      ...onlyNode(),
      DOCKER_HOST: engine().address,
      ORDEAL_DEBIAN_IMAGE: await imageWithApt(),
    };
    // This image has no package sources.
    const { exitCode, stderr } = await ordeal(['images', 'build', 'etcd'], env);
    expect(exitCode, stderr).toBe(254);
    expect(stderr).toMatch(/apt-get: .*\nhint: set ORDEAL_DEBIAN_IMAGE/);
  });

  nightlyTest.each([
    ['etcd', 'stale-reads', debian(['etcd-server'], '/usr/bin/etcd')],
    ['postgresql', 'write-skew', debian(['postgresql-15'], '/bin/sh')],
  ])('%s shows %s, in the version of the finding', async (system, finding, source) => {
    await makeStandIn();
    removeLater(debianImageName(source, STAND_IN));
    const { exitCode, stdout, stderr } = await ordeal(
      ['run', system, '--finding', finding, '--seed', '1', '--out', temporaryFolder('suites')],
      { ...onlyNode(), DOCKER_HOST: engine().address, ORDEAL_DEBIAN_IMAGE: STAND_IN },
    );
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stderr).toContain(`with dependencies in ${STAND_IN}`);
    expect(stderr).toMatch(/as expected: \S+\n/);
  });
});
