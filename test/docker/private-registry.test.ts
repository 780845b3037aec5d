// A real engine pulls and builds from a registry on loopback that requires a password, which only a
// credential helper knows.

import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { delimiter, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { removeAll } from '../../src/runtime/docker/engine/removal.ts';
import { packTar } from '../../src/runtime/docker/engine/tar.ts';
import { buildImage } from '../../src/runtime/docker/images/build-image.ts';
import { findImage } from '../../src/runtime/docker/images/find-image.ts';
import { pullImage } from '../../src/runtime/docker/images/pull-image.ts';
import { RegistryCredentials } from '../../src/runtime/docker/images/registry-credentials.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const PASSWORD = 'known-to-the-helper';
const MANIFEST_TYPE = 'application/vnd.docker.distribution.manifest.v2+json';

const digestOf = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

/** Serves one image of one layer under every name. */
async function startRegistry() {
  const layer = await buffer(packTar([{ kind: 'text', path: 'a', mode: 0o644, content: 'a' }]));
  const rootfs = { type: 'layers', diff_ids: [digestOf(layer)] };
  const { architecture } = engine();
  const config = Buffer.from(JSON.stringify({ architecture, os: 'linux', config: {}, rootfs }));
  const zipped = gzipSync(layer);
  const describe = (type: string, bytes: Buffer) => ({
    mediaType: `application/vnd.docker.${type}`,
    size: bytes.length,
    digest: digestOf(bytes),
  });
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType: MANIFEST_TYPE,
      config: describe('container.image.v1+json', config),
      layers: [describe('image.rootfs.diff.tar.gzip', zipped)],
    }),
  );
  const server = createServer(({ url = '', headers }, response) => {
    if (headers.authorization !== `Basic ${btoa(`ann:${PASSWORD}`)}`) {
      return void response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="test"' }).end();
    }
    const body = [config, zipped].find((blob) => url.endsWith(digestOf(blob))) ?? manifest;
    response.writeHead(200, {
      'Content-Type': body === manifest ? MANIFEST_TYPE : 'application/octet-stream',
      'Content-Length': body.length,
      'Docker-Content-Digest': digestOf(body),
    });
    response.end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

describeWithEngine('a private registry', () => {
  const made: string[] = [];
  let registry: Awaited<ReturnType<typeof startRegistry>>;
  let host = '';
  let variables: NodeJS.ProcessEnv = {};

  beforeAll(async () => {
    registry = await startRegistry();
    host = `127.0.0.1:${registry.address().port}`;
    const folder = temporaryFolder('user');
    const answer = JSON.stringify({ Username: 'ann', Secret: PASSWORD });
    const helper = `#!/bin/sh\ncat > /dev/null\necho '${answer}'\n`;
    writeFileSync(join(folder, 'docker-credential-test'), helper, { mode: 0o755 });
    writeFileSync(join(folder, 'config.json'), JSON.stringify({ credHelpers: { [host]: 'test' } }));
    variables = { DOCKER_CONFIG: folder, PATH: `${folder}${delimiter}${process.env['PATH']}` };
  });

  afterAll(async () => {
    registry.closeAllConnections();
    registry.close();
    for (const name of made) await removeAll(engine(), [{ kind: 'image', name }]);
  });

  it('serves a pull with credentials, and none without', async () => {
    const name = `${host}/pulled`;
    made.push(name);
    const none = new RegistryCredentials({ DOCKER_CONFIG: temporaryFolder('stranger') });
    await expect(pullImage(engine(), name, undefined, none)).rejects.toThrow(/auth/i);
    await pullImage(engine(), name, undefined, new RegistryCredentials(variables));
    expect(await findImage(engine(), name)).toMatchObject({ Os: 'linux' });
  });

  it('serves a build, which notices an edit that keeps the size of a file', async () => {
    const folder = temporaryFolder('context');
    const dockerfile = join(folder, 'Dockerfile');
    writeFileSync(dockerfile, `FROM ${host}/base\nCOPY b /b\n`);
    const build = async (content: string) => {
      writeFileSync(join(folder, 'b'), content);
      const name = await buildImage(engine(), { kind: 'build', dockerfile }, undefined, variables);
      const { Id: id } = await findImage(engine(), name);
      made.unshift(id);
      return id;
    };
    made.push(`${host}/base`);
    expect(await build('one')).not.toBe(await build('two'));
  });
});
