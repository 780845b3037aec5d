// The installed package on the Docker and `mount` of Debian unstable, as an ordinary user: on the
// engine's machine, and from a network that reaches only the engine's API.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { copyShop } from '../docker/support/shop.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithBox } from './support/box.ts';
import { startMachine } from './support/machine.ts';
import { startSsh, startTls } from './support/remote-access.ts';

const IN_JOB = ['nsenter', '--net=/run/netns/job'];
const OVER_TCP = { prefix: IN_JOB, env: { DOCKER_HOST: 'tcp://docker:2375' } };
const PLAN = JSON.stringify([
  { id: 'f1', kind: 'partition', at: 300, until: 1_000, params: { shape: 'one-node' } },
  { id: 'f2', kind: 'kill', at: 1_500, until: 2_000, targets: { select: 'nodes', nodes: ['n1'] } },
]);
const RAFT = ['run', 'raft-kv', '--runtime', 'docker', '--seed', '1'];
const SHORT_RAFT = [...RAFT, '--nodes', '3', '--time-limit', '8s', '--plan', PLAN];

/** Starts only with the right file, which it cannot change. */
const READER = `
  assert.equal(fs.readFileSync('/conf/version', 'utf8'), 'new\\n');
  assert.throws(() => fs.writeFileSync('/conf/version', ''), /EROFS/);
  http.createServer((_, response) => response.end()).listen(8080);`;

function expectExit({ exitCode, all }, expected, pattern) {
  expect(exitCode, all).toBe(expected);
  expect(all).toMatch(pattern);
}

describeWithBox('on the current Docker', () => {
  let machine: Awaited<ReturnType<typeof startMachine>>;
  let certificates = '';
  const overTls = (name, port = 2376) => ({
    prefix: IN_JOB,
    env: {
      DOCKER_HOST: `tcp://docker:${port}`,
      DOCKER_TLS_VERIFY: '1',
      DOCKER_CERT_PATH: join(certificates, name),
    },
  });
  const folder = async (name) => {
    await machine.box.run(['install', '-d', '-o', 'tester', join(machine.home, name)]);
    return join(machine.home, name);
  };
  const imagesIn = async (repository, format = '{{.Repository}}:{{.Tag}}') =>
    (await machine.docker('images', repository, `--format=${format}`)).split('\n');

  beforeAll(async () => {
    machine = await startMachine();
    certificates = await startTls(machine.box);
    await startSsh(machine.box, machine.home);
  }, 600_000);
  // An idle ssh exits a moment after Ordeal, when it has seen the end of its input.
  afterEach(() => vi.waitFor(async () => expect(await machine.leftovers()).toBe(''), 30_000));
  afterAll(() => machine?.box.stop());

  it('doctor tries the tunnel and the mount, over SSH', async () => {
    const env = { DOCKER_HOST: 'ssh://builder' };
    const finished = await machine.ordeal(['doctor'], { prefix: IN_JOB, env });
    expectExit(finished, 0, /^ok +connections to nodes: through a tunnel/m);
    expect(finished.stdout).toMatch(/^ok +storage faults in containers/m);
  });

  it('raft-kv is valid over TLS', async () => {
    expectExit(await machine.ordeal(SHORT_RAFT, overTls('client')), 0, /^valid .* on docker/m);
  });

  nightlyTest('Redis loses writes in a power loss', async () => {
    await startOrdeal(['images', 'build', 'redis'], { DOCKER_HOST: machine.engine.address });
    const words = ['run', 'redis', '--finding', 'power-loss', '--seed', '1'];
    // The box has its own PID namespace, where sync calls cannot be traced to confirm the loss.
    expectExit(await machine.ordeal(words), 2, /set-full: a power loss discarded data/);
  });

  it('a service gets this machine’s files over TCP, and the debug log has no secret', async () => {
    const cwd = await folder('mounts');
    mkdirSync(join(cwd, 'conf'));
    writeFileSync(join(cwd, 'conf/version'), 'old\n');
    const web = {
      image: (await imagesIn('ordeal-base'))[0],
      command: ['node', '-e', READER, 'hunter2'],
      environment: { PASSWORD: 'hunter2' },
      expose: [8080],
      volumes: ['./conf:/conf:ro'],
    };
    writeFileSync(join(cwd, 'compose.yaml'), JSON.stringify({ services: { web } }));
    const script = 'mount -t tmpfs none conf && echo new >conf/version && exec "$@"';
    const prefix = [...IN_JOB, 'unshare', '--mount', 'sh', '-c', script, 'sh'];
    const plan = JSON.stringify([
      { id: 'f1', kind: 'kill', at: 100, until: 300, targets: { select: 'all' } },
    ]);
    const words = ['run', './compose.yaml', '--time-limit', '1s', '--plan', plan];
    const env = { ...OVER_TCP.env, DEBUG: 'ordeal:*' };
    const finished = await machine.ordeal(words, { cwd, prefix, env });
    expectExit(finished, 0, /ordeal:engine #\d+ POST \/containers\/create ordeal-/);
    expect(finished.stderr).toMatch(/ordeal:sandbox the sandbox of web: iptables/);
    expect(finished.all).not.toContain('hunter2');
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

  it('an engine that refuses the user gives its reason', async () => {
    const refusals = [
      [overTls('expired'), /expired\/cert.pem expired at 2021-01-01.*renew the certificate/s],
      [overTls('client', 2377), /certificate has expired.*renew the certificate/s],
      [overTls('missing'), /missing\/cert.pem does not exist/],
      [overTls('client', 2375), /this port does not use TLS/],
      [{ env: { DOCKER_HOST: 'ssh://nobody@builder' } }, /ssh failed: .*Permission denied/],
      [{ env: { DOCKER_HOST: 'ssh://builder/no/such.sock' } }, /ssh failed: .*no\/such.sock/],
    ];
    await Promise.all(
      refusals.map(async ([options, reason]) =>
        expectExit(await machine.ordeal(RAFT, options), 255, reason),
      ),
    );
  });

  nightlyTest.each([
    ['on the engine’s machine', {}],
    ['over SSH', { prefix: IN_JOB, env: { DOCKER_HOST: 'ssh://builder' } }],
    ['through a mounted socket', { prefix: IN_JOB }],
  ])('raft-kv is valid under its default faults %s', async (_, options) => {
    expectExit(await machine.ordeal(RAFT, options), 0, /^valid .* on docker/m);
  });

  nightlyTest(
    'the shop is valid, and invalid with a bug, over TCP',
    async () => {
      const cwd = await folder('shop');
      await copyShop(machine.engine, cwd);
      const config = join(cwd, 'ordeal.yaml');
      const text = readFileSync(config, 'utf8');
      writeFileSync(config, text.replace('atLeastOnce: order', '$&\n        within: 15s'));
      await machine.box.run(['chown', '-R', 'tester', cwd]);
      const run = (SHOP_BUG) =>
        machine.ordeal(['run', '--seed', '1'], {
          ...OVER_TCP,
          cwd,
          env: { ...OVER_TCP.env, SHOP_BUG },
        });
      expectExit(await run('none'), 0, /^valid /m);
      expectExit(await run('lost-message'), 1, /confirmed-by-mail/);
    },
    600_000,
  );

  it('clean --images removes only the tags of Ordeal', async () => {
    await machine.docker('tag', (await imagesIn('ordeal-own'))[0], 'mine:1');
    expectExit(await machine.ordeal(['clean', '--images']), 0, /image ordeal-own:/);
    expect(await imagesIn('ordeal-*')).toEqual(['']);
    expect(await imagesIn('mine')).toEqual(['mine:1']);
  });
});
