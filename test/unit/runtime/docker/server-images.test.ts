// Pulls and builds, with a fake engine, a fake credential helper and a fake `docker` command.

import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { buildContext } from '../../../../src/runtime/docker/images/build-context.ts';
import { buildImage } from '../../../../src/runtime/docker/images/build-image.ts';
import { needsBuildKit } from '../../../../src/runtime/docker/images/buildkit.ts';
import { pullImage } from '../../../../src/runtime/docker/images/pull-image.ts';
import {
  RegistryCredentials,
  registryOf,
} from '../../../../src/runtime/docker/images/registry-credentials.ts';
import { ServerImages } from '../../../../src/runtime/docker/images/server-image.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { type FakeEngine, startFakeEngine } from './support/fake-engine.ts';

const HUB = 'https://index.docker.io/v1/';
const auth = (text: string) => ({ auth: Buffer.from(text).toString('base64') });

const HELPERS = {
  'docker-credential-store': `read -r server
    case "$1 $server" in
      "list ") echo '{"stored.test":"ann"}' ;;
      "get stored.test") echo '{"Username":"ann","Secret":"store-secret"}' ;;
      *) echo 'credentials not found in native keychain'; exit 1 ;;
    esac`,
  'docker-credential-cloud': `echo '{"Username":"<token>","Secret":"cloud-secret"}'`,
  'docker-credential-broken': 'echo broken-secret; echo broken-secret >&2; exit 3',
};
const CONFIG = {
  auths: { [HUB]: auth('bob:hub:secret'), 'https://old.test/v2/': auth('eve:old-secret') },
  credsStore: 'store',
  credHelpers: { 'cloud.test': 'cloud', 'broken.test': 'broken', 'absent.test': 'absent' },
};

/** The environment of a user who has only these programs and this Docker configuration. */
function user(programs: Record<string, string> = {}, config = JSON.stringify(CONFIG)) {
  const folder = temporaryFolder('user');
  writeFileSync(join(folder, 'config.json'), config);
  for (const [name, script] of Object.entries({ ...HELPERS, ...programs })) {
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  return { PATH: folder, DOCKER_CONFIG: folder };
}

let fake: FakeEngine;
afterEach(() => fake?.close());

/** An engine that answers pulls and builds with these lines. */
async function engineSaying(...lines: unknown[]) {
  const seen = [];
  fake = await startFakeEngine((request) => {
    if (request.method !== 'POST') return undefined;
    seen.push(request);
    return [200, lines.map((line) => `${JSON.stringify(line)}\r\n`).join('')];
  });
  return { engine: await fake.open(), seen };
}

const decode = (header?: string) => header && JSON.parse(Buffer.from(header, 'base64').toString());

describe('a pull', () => {
  it('is not attempted with pull_policy: never', async () => {
    const { engine, seen } = await engineSaying({ status: 'done' });
    const server = {
      sources: [{ kind: 'image', name: 'app' }],
      container: { isNeverPulled: true },
    };
    await expect(new ServerImages(engine, () => undefined).of(server)).rejects.toMatchObject({
      code: 'input',
      message: expect.stringContaining('does not exist locally, and its pull_policy is never'),
    });
    expect(seen).toEqual([]);
  });

  it.each([
    ['redis:7', HUB],
    ['bitnami/redis', HUB],
    ['docker.io/library/redis', HUB],
    ['localhost/app', 'localhost'],
    ['registry.test:5000/team/app@sha256:00', 'registry.test:5000'],
  ])('of %s goes to %s', (image, registry) => {
    expect(registryOf(image)).toBe(registry);
  });

  it.each([
    ['team/app', { serveraddress: HUB, username: 'bob', password: 'hub:secret' }],
    ['old.test/app', { serveraddress: 'old.test', username: 'eve', password: 'old-secret' }],
    ['stored.test/a', { serveraddress: 'stored.test', username: 'ann', password: 'store-secret' }],
    ['cloud.test/app', { serveraddress: 'cloud.test', identitytoken: 'cloud-secret' }],
    ['public.test/app', undefined],
    ['broken.test/app', undefined],
  ])('of %s sends the credentials of that registry only', async (image, expected) => {
    const { engine, seen } = await engineSaying({ status: 'done' });
    await pullImage(engine, image, 'linux/arm64', new RegistryCredentials(user()));
    expect(decode(seen[0].headers['x-registry-auth'])).toEqual(expected);
    expect(seen[0].query.get('platform')).toBe('linux/arm64');
    expect(`${seen[0].query}${seen[0].body}`).not.toContain('secret');
  });

  it.each([
    ['stored.test/app', 'denied store-secret', 'denied ***'],
    [
      'broken.test/app',
      'denied',
      'denied; the credential helper docker-credential-broken failed (3)',
    ],
    [
      'absent.test/app',
      'denied',
      'denied; the credential helper docker-credential-absent is not installed',
    ],
  ])('of %s fails with the errorDetail, and without secrets', async (image, message, expected) => {
    const { engine } = await engineSaying({ status: 'pulling' }, { errorDetail: { message } });
    const credentials = new RegistryCredentials(user());
    const error = await pullImage(engine, image, undefined, credentials).catch((one) => one);
    expect(error.message).toBe(expected);
    expect(inspect(error)).not.toContain('secret');
  });

  it('does not quote a damaged config.json', () => {
    const credentials = new RegistryCredentials(user({}, '{"auths": secret}'));
    expect(credentials.explain('denied')).toMatch(/^denied; \S+ cannot be read \(invalid JSON\)$/);
  });
});

describe('a build', () => {
  function source(text = 'FROM scratch\n') {
    const dockerfile = join(temporaryFolder('context'), 'Dockerfile');
    writeFileSync(dockerfile, text);
    return { kind: 'build', dockerfile, args: { A: 'b c' }, target: 'last' };
  }
  const command = (version: string, buildx: boolean, build: string) => ({
    docker: `case "$1" in
      --version) echo 'Docker version ${version}, build 0' ;;
      buildx) exit ${buildx ? 0 : 1} ;;
      *) ${build} ;;
    esac`,
  });

  it.each([
    ['20.10.24', false, 'build'],
    ['28.2.2', true, 'build --load'],
  ])('goes through docker %s to the engine in use', async (version, buildx, words) => {
    const { engine, seen } = await engineSaying();
    const record =
      'echo "$DOCKER_HOST $DOCKER_BUILDKIT $BUILDX_NO_DEFAULT_ATTESTATIONS $*" > "$DOCKER_CONFIG/asked"';
    const variables = user(command(version, buildx, record));
    const name = await buildImage(engine, source(), 'linux/arm64', variables);
    expect(readFileSync(join(variables.DOCKER_CONFIG, 'asked'), 'utf8')).toBe(
      `${engine.address} 1 1 ${words} --tag=${name} --file=Dockerfile --target=last --platform=linux/arm64 --build-arg=A=b c --progress=plain -\n`,
    );
    expect(seen).toEqual([]);
  });

  it("fails with the command's error", async () => {
    const { engine } = await engineSaying();
    const fail =
      "printf '#1 step\\nERROR: failed to solve: no such file\\nView details\\n' >&2; exit 1";
    const variables = user(command('28.2.2', true, fail));
    await expect(buildImage(engine, source(), undefined, variables)).rejects.toThrow(
      /cannot be built: failed to solve: no such file$/,
    );
  });

  it('without the command sends all credentials to the engine', async () => {
    const { engine, seen } = await engineSaying({ stream: 'done' });
    await buildImage(engine, source(), undefined, user());
    expect(Object.keys(decode(seen[0].headers['x-registry-config'])).sort()).toEqual([
      'cloud.test',
      HUB,
      'old.test',
      'stored.test',
    ]);
    expect(`${seen[0].query}`).not.toContain('secret');
  });

  it.each([
    [{}, 'the docker command is not installed'],
    [command('28.2.2', false, 'exit 1'), 'the docker command has no buildx plugin'],
  ])('says why BuildKit syntax fails (%#)', async (programs, reason) => {
    const { engine } = await engineSaying({ errorDetail: { message: 'Unknown flag: mount' } });
    const cached = source('FROM scratch\nRUN --mount=type=cache,target=/c true\n');
    await expect(buildImage(engine, cached, undefined, user(programs, '{}'))).rejects.toMatchObject(
      {
        message: expect.stringMatching(/cannot be built: Unknown flag: mount$/),
        hint: expect.stringContaining(`it uses BuildKit syntax, and ${reason}`),
      },
    );
  });

  it.each([
    ['COPY --chmod=755 a /a', true],
    ['RUN \\\n  --mount=type=cache,target=/c true', true],
    ['RUN <<EOF\ntrue\nEOF', true],
    ['FROM --platform=$BUILDPLATFORM golang', true],
    ['COPY --from=build --chown=1:1 a /a', false],
    ['RUN tar --exclude=x -cf a.tar .', false],
  ])('needs BuildKit for %j: %s', (text, expected) => {
    expect(needsBuildKit(text)).toBe(expected);
  });

  it('skips an ignored directory that only a container can read', () => {
    const context = temporaryFolder('context');
    chmodSync(context, 0o755);
    mkdirSync(join(context, 'pgdata'), { mode: 0 });
    writeFileSync(join(context, '.dockerignore'), 'pgdata\n');
    const user = process.geteuid();
    if (user === 0) process.seteuid(65534);
    try {
      const { entries } = buildContext(context, join(context, 'Dockerfile'));
      expect(entries.map(({ path }) => path)).toEqual(['.dockerignore']);
    } finally {
      process.seteuid(user);
      chmodSync(join(context, 'pgdata'), 0o700);
    }
  });

  it('takes a Dockerfile from outside its context, with its own ignore file', () => {
    const { dockerfile } = source();
    const context = join(dockerfile, '../app');
    mkdirSync(context);
    for (const name of ['kept', 'ignored']) writeFileSync(join(context, name), '');
    writeFileSync(`${dockerfile}.dockerignore`, 'ignored\n');
    const { entries, file } = buildContext(context, dockerfile);
    expect(entries.map(({ path }) => path)).toEqual(['kept', file]);
  });
});
