// Requests that Podman's Docker API needs in another form than Docker does.

import { afterEach, expect, it } from 'vitest';
import { createContainer } from '../../../../src/runtime/docker/containers/create-container.ts';
import { commitImage } from '../../../../src/runtime/docker/images/commit-image.ts';
import { type FakeEngine, startFakeEngine } from './support/fake-engine.ts';

let fake: FakeEngine;
afterEach(() => fake.close());

async function open(component: string) {
  const posted: [path: string, body: string][] = [];
  const version = { ApiVersion: '1.41', Os: 'linux', Components: [{ Name: component }] };
  fake = await startFakeEngine(({ path, body }) => {
    if (path === '/version') return [200, version];
    posted.push([path, body]);
    return [201, { Id: 'made' }];
  });
  return { engine: await fake.open(), posted };
}

const Mounts = [
  { Type: 'volume', Source: 'data', Target: '/data', VolumeOptions: { Labels: { run: 'r1' } } },
  { Type: 'bind', Source: '/etc/app', Target: '/app' },
];

it('volumes are created with their labels before the container', async () => {
  const { engine, posted } = await open('Podman Engine');
  await createContainer(engine, { HostConfig: { Mounts } });
  expect(posted.map(([path]) => path)).toEqual(['/volumes/create', '/containers/create']);
  expect(JSON.parse(posted[0][1])).toEqual({ Name: 'data', Labels: { run: 'r1' } });
});

it('Docker gets no such extra request', async () => {
  const { engine, posted } = await open('Engine');
  await createContainer(engine, { HostConfig: { Mounts } });
  expect(posted.map(([path]) => path)).toEqual(['/containers/create']);
});

it('a commit has a body', async () => {
  const { engine, posted } = await open('Podman Engine');
  expect(await commitImage(engine.docker.getContainer('abc'), 'image:1', [])).toBe('made');
  expect(posted).toEqual([['/commit', '{"Labels":{}}']]);
});
