// `ordeal maelstrom`, as people from there would type it: right nodes, wrong ones, and such as do
// not speak the protocol.

import { once } from 'node:events';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';

const folder = temporaryFolder('maelstrom');
const example = (name: string): string => join(root, 'examples/maelstrom', `${name}.mjs`);
const test = (...words: string[]) => ordeal(['maelstrom', 'test', ...words, '--out', folder]);

/** An executable file with this text. */
function program(name: string, text: string, extension = ''): string {
  const path = join(folder, name + extension);
  writeFileSync(path, text);
  chmodSync(path, 0o755);
  return path;
}

describe('a right node', () => {
  it('is valid, and what nodes say to each other is counted', async () => {
    const { exitCode, stdout } = await test(
      ...['-w', 'broadcast', '--bin', example('broadcast'), '--node-count', '3'],
      ...['--time-limit', '4', '--rate', '20', '--latency', '5', '--seed', '1'],
      ...['--recovery-time', '2'],
    );
    expect(stdout).toMatch(/^valid {2}no violation found in maelstrom \(broadcast, 3 nodes/);
    expect(stdout).toMatch(/^ {2}messages: \d+ between servers \(\d+\.\d per operation\)/m);
    expect(stdout).toMatch(/^Propagation {2}median \d+ ms, max \d+ ms$/m);
    expect(exitCode).toBe(0);
  });

  it('is heard where one asks for it: its own words, and each message', async () => {
    const node = program(
      'talkative',
      `#!/bin/sh\necho up and running >&2\nexec ${example('echo')}\n`,
    );
    const { exitCode, stderr } = await test(
      ...['-w', 'echo', '--bin', node, '--node-count', '1', '--time-limit', '1', '--rate', '20'],
      ...['--log-stderr', '--log-net-send', '--log-net-recv'],
    );
    expect(stderr).toMatch(/^n0 {2}up and running$/m);
    expect(stderr).toMatch(/^send {3}c\d+ → n0 \{.*"type":"echo"/m);
    expect(stderr).toMatch(/^recv {3}c\d+ → n0 \{.*"type":"echo"/m);
    expect(stderr).toMatch(/^recv {3}n0 → c\d+ \{.*"type":"echo_ok"/m);
    expect(exitCode).toBe(0);
  });

  it('hears of clients only once it knows who it is, in each of its lives', async () => {
    const node = program(
      'slow-to-wake',
      `#!/usr/bin/env node
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '${join(root, 'examples/maelstrom/node.mjs')}';
let isAwake = false;
serve({
  init: async () => { await sleep(300); isAwake = true; return {}; },
  echo: ({ echo }) => isAwake ? { echo } : console.log('who am I?') ?? null,
});
`,
      '.mjs',
    );
    const { exitCode, stdout } = await test(
      ...['-w', 'echo', '--bin', node, '--node-count', '1', '--time-limit', '4', '--rate', '100'],
      ...['--nemesis', 'kill', '--nemesis-interval', '1', '--seed', '1'],
    );
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^valid/)]);
  });

  it('keeps its promise where it is killed and cut off, by the clock', async () => {
    const { exitCode, stdout, stderr } = await test(
      ...['-w', 'unique-ids', '--bin', example('unique-ids'), '--nodes', 'a,b,c'],
      ...['--time-limit', '5', '--rate', '50', '--nemesis', 'kill,partition'],
      ...['--nemesis-interval', '1', '--seed', '1'],
    );
    expect(stderr).toMatch(/^fault {2}f1 kill [abc]/m);
    expect(stderr).toMatch(/^fault {2}f2 partition/m);
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^valid/)]);
  });
});

describe("Maelstrom's command lines", () => {
  const echo = ['maelstrom', 'test', '-w', 'echo', '--node-count', '1', '--time-limit', '1'];

  it('find --bin in the working directory, pass it arguments, and repeat the test', async () => {
    program('local.sh', `#!/bin/sh\necho "got $1|$2" >&2\nexec ${example('echo')}\n`);
    const flags = ['--bin', 'local.sh', '--rate', '20', '--concurrency', '20n', '--log-stderr'];
    const words = [...echo, ...flags, '--test-count', '2', '--seed', '7', 'a b', '--', '-x'];
    const { exitCode, stdout, stderr } = await startOrdeal(words, {}, folder);
    expect(stderr.match(/^n0 {2}got a b\|-x$/gm)).toHaveLength(2);
    expect(stdout.match(/--op-timeout 5s .*--seed \d+/g)?.map((text) => text.at(-1))).toEqual([
      '7',
      '8',
    ]);
    expect(exitCode).toBe(0);
  });

  it('with --rate 0 start the nodes, send no request, and stop at that unknown run', async () => {
    const flags = ['--bin', example('echo'), '--rate', '0', '--test-count', '3', '--out', folder];
    const { exitCode, stdout } = await ordeal([...echo, ...flags]);
    expect(stdout.match(/^unknown/gm)).toHaveLength(1);
    expect(stdout).toMatch(/\b0 operations/);
    expect(exitCode).toBe(2);
  });

  it.each([
    [['--no-ssh'], '--no-ssh is not supported', 'nodes are local processes'],
    [['-n', 'n1'], '--node is not supported', '--nodes n1,n2'],
    [['--leave-db-running'], '--leave-db-running is not supported', 'always stops the nodes'],
  ])('are refused for %j with the reason', async (flags, message, hint) => {
    const { exitCode, stderr } = await ordeal([...echo, '--bin', example('echo'), ...flags]);
    expect(stderr).toContain(message);
    expect(stderr).toContain(hint);
    expect(exitCode).toBe(254);
  });

  it('include serve, which shows the stored runs', async () => {
    const server = startOrdeal(['maelstrom', 'serve', '-p', '0', '--out', folder]);
    try {
      const [line] = await Promise.race([once(server.stdout, 'data'), server.then(() => [])]);
      expect((await fetch(/http:\S+/.exec(`${line}`)[0])).status).toBe(200);
    } finally {
      server.kill('SIGINT');
      await server;
    }
  });
});

describe("Maelstrom's final reads", () => {
  const counter = ['-w', 'g-counter', '--rate', '30', '--seed', '1'];

  it('are not retried, so a stale one is invalid, also when the run is repeated', async () => {
    // The first read after half a second without requests is stale.
    const node = program(
      'stale',
      `#!/usr/bin/env node
import { serve } from '${example('node')}';
let sum = 0;
let last = Infinity;
serve({
  add: ({ delta }) => { sum += delta; last = Date.now(); return {}; },
  read() {
    const isStale = Date.now() - last > 500;
    last = Date.now();
    return { value: isStale ? sum - 1 : sum };
  },
});
`,
      '.mjs',
    );
    const flags = ['--node-count', '1', '--time-limit', '1'];
    const first = await test(...counter, '--bin', node, ...flags, '--recovery-time', '1');
    const directory = /^Files +(.+)$/m.exec(first.stdout)[1];
    const repeat = /^Repeat +npx --no ordeal (.+)$/m.exec(first.stdout)[1].split(' ');
    const out = ['--out', folder];
    const others = [
      [...repeat, ...out],
      ['replay', directory, ...out],
      ['check', directory],
    ];
    const again = await Promise.all(others.map((words) => ordeal(words)));
    for (const { stdout, exitCode } of [first, ...again]) {
      expect([exitCode, stdout]).toEqual([1, expect.stringContaining('wrong-count')]);
    }
  });

  it('make the run unknown if one fails', async () => {
    const node = program(
      'no-reads-on-n1',
      `#!/usr/bin/env node
import { serve } from '${example('node')}';
const node = serve({
  add: async ({ delta }) => {
    if (node.id === 'n1') return node.ask('n0', { type: 'add', delta }).then(() => ({}));
    sum += delta;
    return {};
  },
  read: () => (node.id === 'n1' ? Promise.reject({ code: 11, text: 'busy' }) : { value: sum }),
});
let sum = 0;
`,
      '.mjs',
    );
    const times = ['--time-limit', '1', '--recovery-time', '0.1'];
    const { exitCode, stdout } = await test(
      ...counter,
      '--bin',
      node,
      '--node-count',
      '2',
      ...times,
    );
    expect(stdout).toMatch(/final-reads-failed: the final read of client 1 failed: .*busy/);
    expect(exitCode).toBe(2);
  });

  it('pass a counter that uses only a service under partitions, with a warning', async () => {
    const faults = ['--nemesis', 'partition', '--time-limit', '2', '--recovery-time', '0.1'];
    const { exitCode, stdout } = await test(
      ...counter,
      '--bin',
      example('counter'),
      '--node-count',
      '2',
      ...faults,
    );
    expect(stdout).toContain('the partition could not affect the nodes: they used lin-kv');
    expect(exitCode).toBe(0);
  });
});

it('kafka can be totally available', async () => {
  const { exitCode, stdout } = await test(
    ...['-w', 'kafka', '--bin', example('kafka'), '--node-count', '1', '--rate', '200'],
    ...['--availability', 'total', '--time-limit', '1', '--recovery-time', '0.1', '--seed', '1'],
  );
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('availability valid')]);
});

nightlyTest('a node that tells others once only is invalid once it was cut off', async () => {
  const { exitCode, stdout } = await ordeal([
    ...['run', 'broadcast', '--config', join(root, 'examples/maelstrom/ordeal.config.ts')],
    ...['--finding', 'tells-once', '--out', folder],
  ]);
  expect(stdout).toContain('not-converged');
  const explained = await ordeal(['explain', 'latest', '--quick', '--out', folder]);
  expect(explained.stdout).toMatch(/not-converged: The final read of client \d+ is missing /);
  expect(exitCode).toBe(1);
});

nightlyTest('is a system like any other in a campaign', async () => {
  const file = join(folder, 'campaign.yaml');
  writeFileSync(
    file,
    'name: nodes\nsettings: { short: { timeLimit: 2s, rate: 30 } }\n' +
      'matrix: { systems: [echo, counter], nemeses: pause, runtimes: process, seeds: 1, use: short }\n',
  );
  const config = join(root, 'examples/maelstrom/ordeal.config.ts');
  const { exitCode, stdout } = await ordeal([
    'campaign',
    file,
    '--config',
    config,
    '--out',
    folder,
  ]);
  expect(stdout).toMatch(/^valid {2}campaign nodes: 2 cells/m);
  expect(exitCode).toBe(0);
});

describe('what is no node', () => {
  const echo = (path: string) =>
    test('-w', 'echo', '--bin', path, '--node-count', '1', '--time-limit', '1');

  it.each<readonly [string, string, string]>([
    ['a script without a first line', 'print(1)\n', 'has no shebang line'],
    ['one that dies', '#!/bin/sh\necho no disk >&2\nexit 3\n', 'last log line: no disk'],
  ])('%s is told', async (name, text, told) => {
    const { exitCode, stderr } = await echo(program(name.replaceAll(' ', '-'), text));
    expect(stderr).toContain(told);
    expect(exitCode).toBeGreaterThan(2);
  });

  it('one that writes its logs to stdout shows nothing, and is told what is right', async () => {
    const text = `#!/bin/sh\necho starting up\nexec ${example('echo')}\n`;
    const { exitCode, stdout } = await echo(program('chatty', text));
    expect(stdout).toContain(
      'node-misspoke: n0 wrote a line that is not JSON: starting up; use stdout for messages only, and stderr for logs',
    );
    expect(exitCode).toBe(2);
  });
});

it('a missing program and an unknown action are mistakes in the words', async () => {
  const { exitCode, stderr } = await test('-w', 'echo');
  expect([exitCode, stderr]).toEqual([254, expect.stringContaining('--bin is required')]);
  expect((await ordeal(['maelstrom', 'tset'])).stderr).toContain('did you mean test?');
});

it('the documentation of a workload is its messages', async () => {
  const { stdout } = await ordeal(['maelstrom', 'doc', '-w', 'lin-kv']);
  expect(stdout).toMatch(/^`\{"type": "read", "key": 1\}` is answered by `read_ok`/);
});
