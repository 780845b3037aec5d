// DOCKER_DEFAULT_PLATFORM in pulls, builds and the creation of containers.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ServerImages } from '../../../../src/runtime/docker/images/server-image.ts';
import { serverSpec } from '../../../../src/runtime/docker/nodes/server-specs.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { startFakeEngine } from './support/fake-engine.ts';

const DEFAULT = 'linux/s390x';
const IMAGE = { kind: 'image', name: 'app' };

/** The engine has every image for the architectures in `local`, as the containerd store would. */
async function prepare(source, { local = ['amd64'], canPull = true, platform = undefined } = {}) {
  const requested = [];
  const fake = await startFakeEngine(({ method, path, query }) => {
    if (path === '/version' || path === '/images/json') return undefined;
    const wanted = query.get('platform');
    if (method === 'POST') {
      requested.push(wanted);
      if (!canPull) return [404, { message: 'no matching manifest' }];
      local.push(wanted.split('/')[1]);
      return [200, ''];
    }
    const Architecture = wanted === null ? local[0] : JSON.parse(wanted).architecture;
    const image = { Id: wanted ?? 'index', Architecture, RepoTags: [], Config: {} };
    return local.includes(Architecture) ? [200, image] : undefined;
  });
  vi.stubEnv('DOCKER_DEFAULT_PLATFORM', DEFAULT);
  vi.stubEnv('DOCKER_BUILDKIT', '0');
  vi.stubEnv('DOCKER_CONFIG', temporaryFolder('user'));
  onTestFinished(() => {
    fake.close();
    vi.unstubAllEnvs();
  });
  const notes = [];
  const process = {
    name: 'app',
    sources: [source],
    args: [],
    env: {},
    stop: {},
    container: { platform },
  };
  const image = await new ServerImages(await fake.open(), (text) => notes.push(text)).of(process);
  const spec = serverSpec({ network: {} }, { process, image, folders: [] });
  expect(spec.Image).toBe('index');
  return { requested, created: spec.platform, notes };
}

it.each([
  ['a missing image', { local: [] }, [DEFAULT], DEFAULT],
  ['an image of another platform', {}, [DEFAULT], DEFAULT],
  ['an image with both platforms', { local: ['amd64', 's390x'] }, [], DEFAULT],
  ['a service with a platform', { platform: 'linux/arm64' }, ['linux/arm64'], 'linux/arm64'],
])('chooses the platform for %s', async (_, options, requested, created) => {
  expect(await prepare(IMAGE, options)).toMatchObject({ requested, created });
});

it('applies to a build', async () => {
  const dockerfile = join(temporaryFolder('context'), 'Dockerfile');
  writeFileSync(dockerfile, 'FROM scratch\n');
  expect(await prepare({ kind: 'build', dockerfile })).toMatchObject({
    requested: [DEFAULT],
    created: DEFAULT,
  });
});

it.each([
  { kind: 'node', file: '/app/server.js' },
  { kind: 'debian', packages: ['etcd-server'], program: '/usr/bin/etcd' },
])('does not apply to the $kind image', async (source) => {
  expect(await prepare(source)).toMatchObject({ requested: [], created: undefined });
});

it('falls back to a local image with a note, unless the service sets the platform', async () => {
  const { created, notes } = await prepare(IMAGE, { canPull: false });
  expect(created).toBeUndefined();
  expect(notes.at(-1)).toMatch(/no matching manifest; ignoring DOCKER_DEFAULT_PLATFORM.* amd64$/);
  for (const options of [{ platform: DEFAULT }, { local: [] }]) {
    await expect(prepare(IMAGE, { canPull: false, ...options })).rejects.toThrow(
      `app for ${DEFAULT} does not exist locally`,
    );
  }
});
