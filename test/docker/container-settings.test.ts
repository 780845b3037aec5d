// One cluster with what Compose files ask of containers: writable bind mounts, container settings
// and fixed addresses, and the faults that must still work with them.

import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findLeftovers } from '../../src/runtime/docker/clean.ts';
import { DockerCluster } from '../../src/runtime/docker/cluster.ts';
import { runLabels } from '../../src/runtime/docker/engine/labels.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { ServerImages } from '../../src/runtime/docker/images/server-image.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';
import { specFor } from './support/spec.ts';

const SERVICE = readFileSync(new URL('./fixtures/service.cjs', import.meta.url), 'utf8');
const NAME_SERVER = readFileSync(new URL('./fixtures/name-server.cjs', import.meta.url), 'utf8');
/** Exits at the end of its input, as some development servers do. */
const INTERACTIVE = `process.stdin.on('end', process.exit).resume(); console.log('terminal:', process.stdout.isTTY);`;
/** Records the settings of a build in its image. */
const BUILD_STEP = `
  fs.mkdirSync('/filled/by-image', { recursive: true });
  fs.writeFileSync('/built', fs.readFileSync('/etc/hosts') + 'interfaces: ' + Object.keys(os.networkInterfaces()));`;
const FRONT = '198.51.100.0/25';
const BACK = '198.51.100.128/25';
const FIXED = { a: ['198.51.100.11'], b: ['198.51.100.12', '198.51.100.140'] };
const WHOLE = { cut: false, lossPercent: 0 };

/** Runs in a container: `ask(host, port)` and `askUdp(host)` resolve to the answer or `silent`. */
const PRELUDE = `
  const fs = require('fs');
  const read = (path) => fs.readFileSync(path, 'utf8').trim();
  const attempt = (work) => { try { work(); return 'done'; } catch (error) { return error.code; } };
  const within = (ms, start) => new Promise((done) => { setTimeout(done, ms, 'silent'); start(done); });
  const ask = (host, port = 7000, ms = 10000) => within(ms, function connect(done) {
    require('net').connect(port, host).on('data', (data) => done(String(data)))
      .on('error', (error) => error.code === 'ECONNREFUSED' ? setTimeout(connect, 20, done) : done('silent'));
  });
  const askUdp = (host, ms = 10000) => within(ms, (done) => {
    const socket = require('dgram').createSocket('udp4').on('message', (data) => done(String(data)));
    socket.connect(7000, host, () => socket.send('?'));
  });`;

describeWithEngine('containers with the settings of a Compose file', () => {
  const runId = newRunId();
  const usersNetwork = `users-${runId}`;
  let project = '';
  let runFolder = '';
  let cluster: DockerCluster;

  /** The values of expressions in a service's container. */
  async function inside(id: string, ...expressions: string[]) {
    const script = `${PRELUDE}
      Promise.all([${expressions}]).then((all) => { console.log(JSON.stringify(all)); process.exit(); })`;
    const signal = AbortSignal.timeout(30_000);
    return JSON.parse(await cluster.servers.execute(id, ['node', '-e', script], signal));
  }

  beforeAll(async () => {
    project = realpathSync(temporaryFolder('project'));
    const outside = join(temporaryFolder('outside'), 'private.txt');
    writeFileSync(outside, 'not of the project');
    mkdirSync(join(project, 'shared/inner'), { recursive: true });
    chmodSync(join(project, 'shared/inner'), 0o777);
    writeFileSync(join(project, 'shared/note.txt'), 'original');
    chmodSync(join(project, 'shared/note.txt'), 0o666);
    symlinkSync(outside, join(project, 'shared/link'));
    // Another stack has the subnet already. Its labels let `ordeal clean` remove it after a crash.
    await engine().docker.createNetwork({
      Name: usersNetwork,
      IPAM: { Config: [{ Subnet: FRONT }] },
      Labels: runLabels(usersNetwork, 'test'),
    });

    const image = await ensureNodeImage(engine(), await buildPayload('parrot'), () => undefined);
    runFolder = temporaryFolder('run');
    const dockerfile = join(temporaryFolder('build'), 'Dockerfile');
    writeFileSync(
      dockerfile,
      `FROM ${image.tag}\nRUN ${JSON.stringify(['node', '-e', BUILD_STEP])}`,
    );
    const build = {
      kind: 'build',
      dockerfile,
      settings: {
        extraHosts: ['mirror:127.0.0.9'],
        isOffline: true,
        shmBytes: 8 * 1024 ** 2,
        ulimits: [{ name: 'nofile', soft: 777, hard: 777 }],
      },
    };
    const settings = {
      a: {
        mounts: [
          { target: '/shared', copyOf: join(project, 'shared') },
          { target: '/new', copyOf: join(project, 'missing/new') },
        ],
        platform: `linux/${engine().architecture}`,
        hasInit: true,
        isReadOnly: true,
        shmBytes: 8 * 1024 ** 2,
        extraHosts: ['database:198.51.100.140'],
        sysctls: {
          'net.core.somaxconn': '777',
          'net.ipv4.ip_local_port_range': '10000 20100',
          'kernel.msgmax': '4444',
        },
        securityOptions: ['no-new-privileges:true'],
        hasTerminal: true,
        groups: ['4321'],
        domainName: 'shop.test',
        macAddress: '02:00:00:00:00:0a',
        resolver: { servers: [FIXED.b[0]], search: ['consul'], options: ['attempts:3'] },
      },
      b: {
        mounts: [
          { target: '/inner', copyOf: join(project, 'shared/inner') },
          { target: '/note.txt', copyOf: join(project, 'shared/note.txt') },
          { target: '/filled', volume: 'empty', startsEmpty: true },
        ],
        hasOpenStdin: true,
        fileAccess: { '/key': { uid: 1234, gid: 55, mode: 0o500 } },
        sysctls: { 'net.ipv4.ip_unprivileged_port_start': '0' },
      },
      c: { mounts: [{ target: '/seen', copyOf: join(project, 'shared'), isReadOnly: true }] },
    };
    const node = ({ id }) => ({
      processes: [
        {
          name: 'service',
          sources: [id === 'b' ? build : { kind: 'image', name: image.tag }],
          args: [
            'node',
            '-e',
            SERVICE + { a: INTERACTIVE, b: INTERACTIVE + NAME_SERVER, c: '' }[id],
          ],
          env: id === 'b' ? { BIND: [...FIXED.b, 'b'].join(' ') } : {},
          files: id === 'b' ? { '/key': 'private' } : {},
          user: '1234',
          stop: { signal: 'SIGTERM', graceMs: 1_000 },
          container: { capAdd: [], capDrop: [], ulimits: [], tmpfs: {}, ...settings[id] },
        },
      ],
      ports: { main: 7000 },
      fixedAddresses: FIXED[id],
    });
    cluster = new DockerCluster(engine(), image, new ServerImages(engine(), () => undefined), {
      ...specFor(['a', 'b'], runFolder, runId),
      implementation: { kind: 'server', node, helpers: ['c'], subnets: [FRONT, BACK] },
      needs: ['cut-links', 'clog-links', 'skew-clock-offset'],
    });
    await cluster.start();
  }, 120_000);

  afterAll(async () => {
    await cluster?.stop();
    await engine().docker.getNetwork(usersNetwork).remove();
  });

  it('have their settings', async () => {
    expect(
      await inside(
        'a',
        "read('/proc/1/comm')",
        "/ \\/ \\S+ ro,/.test(read('/proc/mounts'))",
        "fs.statfsSync('/dev/shm').blocks * fs.statfsSync('/dev/shm').bsize",
        "read('/proc/sys/net/core/somaxconn')",
        "read('/proc/sys/kernel/msgmax')",
        "/NoNewPrivs:\\s1/.test(read('/proc/self/status'))",
      ),
    ).toEqual(['docker-init', true, 8 * 1024 ** 2, '777', '4444', true]);
  });

  it('have their groups, domain, MAC address and name server', async () => {
    expect(
      await inside(
        'a',
        'process.getgroups().includes(4321)',
        "read('/proc/sys/kernel/domainname')",
        'os.networkInterfaces().eth0[0].mac',
        "read('/etc/resolv.conf')",
        "ask('b').then(() => dns.promises.resolve4('orders.consul'))",
      ),
    ).toEqual([
      true,
      'shop.test',
      '02:00:00:00:00:0a',
      expect.stringMatching(/search consul.*attempts:3/s),
      [FIXED.b[0]],
    ]);
  });

  it('have their build settings, file owners and empty volumes', async () => {
    expect(
      await inside('b', "read('/built')", "fs.statSync('/key')", "fs.readdirSync('/filled')"),
    ).toMatchObject([
      expect.stringMatching(/127\.0\.0\.9\smirror.*interfaces: lo$/s),
      { uid: 1234, gid: 55, mode: 0o100500 },
      [],
    ]);
  });

  it('share one copy of what they mount, and leave the originals alone', async () => {
    expect(
      await inside(
        'a',
        "read('/shared/note.txt')",
        "attempt(() => fs.writeFileSync('/shared/note.txt', 'changed'))",
        "attempt(() => fs.writeFileSync('/shared/inner/made.txt', 'made'))",
        "attempt(() => fs.writeFileSync('/new/file', ''))",
        "attempt(() => read('/shared/link'))",
      ),
    ).toEqual(['original', 'done', 'done', 'done', 'ENOENT']);
    expect(await inside('b', "read('/note.txt')", "read('/inner/made.txt')")).toEqual([
      'changed',
      'made',
    ]);
    const { Mounts } = await engine().docker.getContainer(`ordeal-${runId}-c`).inspect();
    const given = Mounts.filter(({ Destination }) => Destination !== '/dev/ordeal');
    expect(given).toMatchObject([{ RW: false, Source: expect.stringContaining(`${runId}.copy`) }]);
    expect(readFileSync(join(project, 'shared/note.txt'), 'utf8')).toBe('original');
    expect(existsSync(join(project, 'shared/inner/made.txt'))).toBe(false);
    expect(existsSync(join(project, 'missing'))).toBe(false);
  });

  it('reach each other at fixed addresses, whichever address a server listens on', async () => {
    const toB = [
      "ask('198.51.100.12')",
      "ask('198.51.100.140')",
      "ask('198.51.100.12', 7001)",
      "ask('database', 7002)",
      "ask('b', 7003)",
      "askUdp('198.51.100.140')",
    ];
    expect(await inside('a', ...toB)).toEqual(toB.map(() => 'b sees 198.51.100.11'));
    expect(await inside('b', "ask('198.51.100.11')", "ask('198.51.100.2')")).toEqual([
      'a sees 198.51.100.12',
      'c sees 198.51.100.12',
    ]);
    expect(await cluster.traffic.observe()).toContainEqual({ from: 'a', to: 'b', port: 7002 });
    expect(await cluster.servers.isListening('b', 'main', 5_000)).toBe(true);
  });

  it.for([
    { name: 'a cut', state: { from: 'a', to: 'b', ...WHOLE, cut: true } },
    { name: 'a cut of the replies', state: { from: 'b', to: 'a', ...WHOLE, cut: true } },
  ])('lose the traffic to fixed addresses in $name', async ({ state }) => {
    await cluster.links.setLinks([state]);
    const asked = [
      "ask('198.51.100.12', 7001, 500)",
      "ask('198.51.100.140', 7002, 500)",
      "askUdp('198.51.100.140', 500)",
    ];
    expect(await inside('a', ...asked)).toEqual(asked.map(() => 'silent'));
    expect(await cluster.links.dropped(state, false)).toBeGreaterThanOrEqual(asked.length);
    await cluster.links.setLinks([]);
  });

  it('send the traffic to fixed addresses through the relay, from any local port', async () => {
    await cluster.links.setLinks([{ from: 'b', to: 'a', ...WHOLE, clogged: true }]);
    const asked = FIXED.b.map((address) => `ask('${address}', 7000, 500)`);
    expect(await inside('a', ...asked)).toEqual(['silent', 'silent']);
    await cluster.links.setLinks([]);
    expect(await inside('a', "ask('198.51.100.140')")).toEqual(['b sees 198.51.100.11']);
  });

  it('can be paused, killed and restarted, and keep their copy and their clock', async () => {
    const offsetMs = 3_600_000;
    await cluster.clocks.setClock('a', { offsetMs, ratePpm: 1_000_000 });
    await cluster.processes.pause('a');
    expect(await cluster.nodeState('a')).toMatchObject({ status: 'paused' });
    await cluster.processes.resume('a');
    await cluster.processes.kill('a');
    expect(await cluster.nodeState('a')).toMatchObject({ status: 'down' });
    await cluster.processes.restart('a');
    const skewed = `new Promise((done) => setInterval(() => Date.now() >= ${Date.now() + offsetMs} && done(true), 10))`;
    expect(await inside('a', "read('/shared/note.txt')", skewed)).toEqual(['changed', true]);
  });

  it("are labelled for `ordeal clean`, and leave only the user's network", async () => {
    const ours = async () => (await findLeftovers(engine())).filter(({ run }) => run === runId);
    const copies = (await ours()).filter(({ name }) => name.endsWith('.copy'));
    expect(copies.map(({ kind }) => kind)).toEqual(['container', 'volume']);
    expect(await cluster.stop()).toEqual([]);
    expect(await ours()).toEqual([]);
    expect(await engine().docker.getNetwork(usersNetwork).inspect()).toMatchObject({
      Containers: {},
    });
  });

  it("have stored a terminal's output as plain lines", () => {
    expect(readFileSync(join(runFolder, 'nodes/a.log'), 'utf8')).toContain(
      '"text":"terminal: true"',
    );
  });
});
