// Where the packages of an image come from, with an engine that cannot pull.

import { expect, it, onTestFinished, vi } from 'vitest';
import {
  debianImageName,
  ensureDebianImage,
} from '../../../../src/runtime/docker/images/debian-image.ts';
import { hostAptRelease, releaseIn } from '../../../../src/runtime/docker/images/host-apt.ts';
import { startFakeEngine } from './support/fake-engine.ts';

const source = { kind: 'debian', packages: ['etcd-server'], program: '/usr/bin/etcd' } as const;
const ofDebian13 = debianImageName(source, 'debian 13');

async function ensure(release, existing, custom = '') {
  const fake = await startFakeEngine(({ path }) => {
    if (path === '/images/create') return [500, { message: 'no route' }];
    return path === `/images/${existing}/json` ? [200, { Id: 'abc' }] : undefined;
  });
  vi.stubEnv('ORDEAL_DEBIAN_IMAGE', custom);
  onTestFinished(() => {
    fake.close();
    vi.unstubAllEnvs();
  });
  const notes: string[] = [];
  const build = { engine: await fake.open(), source, progress: (text) => notes.push(text) };
  return { name: await ensureDebianImage(build, async () => release), notes };
}

it('an existing image needs neither apt nor a registry', async () => {
  const name = debianImageName(source);
  expect(await ensure(null, name)).toEqual({ name, notes: [] });
});

it('without apt, the error names the image and its override', async () => {
  await expect(ensure(null, ofDebian13)).rejects.toMatchObject({
    message: expect.stringMatching(/debian:12.* cannot be pulled: .*no route/),
    hint: expect.stringContaining('ORDEAL_DEBIAN_IMAGE'),
  });
});

it('the packages of another release are a fallback, with a note', async () => {
  const { name, notes } = await ensure('debian 13', ofDebian13);
  expect(name).toBe(ofDebian13);
  expect(notes.at(-1)).toMatch(/no route; using the packages of debian 13/);
});

it('nothing replaces an image that the user chose', async () => {
  await expect(ensure('debian 12', debianImageName(source), 'mine:12')).rejects.toThrow(
    'mine:12 cannot be pulled',
  );
});

it('apt is not used for an engine of another architecture', async () => {
  expect(await hostAptRelease('s390x')).toBeNull();
});

it.each([
  ['VERSION_ID="12"\nID=debian\n', 'debian 12'],
  ['ID_LIKE=debian\nID=ubuntu\nVERSION_ID="24.04"\n', 'ubuntu 24.04'],
  ['ID=debian\n', 'debian unstable'],
])('reads the release from %j', (text, release) => {
  expect(releaseIn(text)).toBe(release);
});
