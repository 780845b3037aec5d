// Unmodified Maelstrom programs in the simulator.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('maelstrom-simulation');
const example = (name: string): string => join(root, 'examples/maelstrom', `${name}.mjs`);
const COMMON = ['--runtime', 'sim', '--node-count', '2', '--time-limit', '6', '--seed', '1'];

function simulate(bin: string, flags: string) {
  return ordeal([
    'maelstrom',
    'test',
    '--bin',
    bin,
    ...COMMON,
    '--out',
    folder,
    ...flags.split(' '),
  ]);
}

function executable(name: string, text: string): string {
  writeFileSync(join(folder, name), text, { mode: 0o755 });
  return join(folder, name);
}

/** A node that answers `init`, and runs `code` for every other `message`. */
function node(name: string, code: string): string {
  return executable(
    name,
    `#!/usr/bin/env node
let id;
const send = (message) => console.log(JSON.stringify(message));
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const message = JSON.parse(line);
  const { type, msg_id, echo, node_id } = message.body;
  id ??= node_id;
  const reply = () =>
    send({ src: id, dest: message.src, body: { type: type + '_ok', in_reply_to: msg_id, echo } });
  if (type === 'init') return reply();
  ${code}
});`,
  );
}

const runOf = (stdout: string): string => /^Files +(.*)$/m.exec(stdout)?.[1] ?? '';

describe('ordeal maelstrom test --runtime sim', { timeout: 240_000 }, () => {
  it('passes a correct node under faults, and replays the run', async () => {
    const faults = '--nemesis partition,kill,pause --nemesis-interval 1 --latency 50';
    const { exitCode, stdout } = await simulate(example('counter'), `-w g-counter ${faults}`);
    expect(stdout).toMatch(/^valid .*\n.* [1-9]\d+ ok/);
    expect(stdout).toMatch(/latency p50 [1-9]\d\d/);
    expect(stdout).toMatch(/messages: [1-9]\d+ between servers/);
    expect(exitCode).toBe(0);
    expect((await ordeal(['replay', runOf(stdout), '--out', folder])).exitCode).toBe(0);
  });

  it('finds a planted bug with --seeds', async () => {
    const flags = '-w broadcast --nemesis partition --seeds 3 --bail -- --mistake tells-once';
    const { exitCode, stdout } = await simulate(example('broadcast'), flags);
    expect(stdout).toMatch(/^diverged-nodes {2}1 seed/m);
    expect(exitCode).toBe(1);
  });

  it('delivers forwarded requests, keeps numbers exact, and logs stderr', async () => {
    const code = `if (id === 'n1') return console.error('got ' + line), reply();
      console.log(line.replace('"n0"', '"n1"').replace('"type"', '"big":9007199254740993,"type"'));`;
    const { stdout } = await simulate(node('forwarder', code), '-w echo');
    expect(stdout).toMatch(/^valid .*\n.* 0 failed, 0 indeterminate/);
    expect(readFileSync(join(runOf(stdout), 'nodes/n1.log'), 'utf8')).toContain('9007199254740993');
  });

  it('is unknown after a protocol violation or a caught refusal', async () => {
    const code = `try { require('child_process').spawnSync('true'); } catch {}
      console.log('debugging'); reply();`;
    const { exitCode, stdout } = await simulate(node('careless', code), '-w echo');
    expect(stdout).toContain('n0 wrote a line that is not JSON: debugging');
    expect(stdout).toContain('the simulator refused child_process');
    expect(exitCode).toBe(2);
  });

  it('refuses a program in another language', async () => {
    const { exitCode, stderr } = await simulate(executable('node', '#!/bin/sh\n'), '-w echo');
    expect(stderr).toMatch(/expected a Node.js program, got a script for .*--runtime process/s);
    expect(exitCode).toBe(254);
  });

  nightlyTest('reports why a node did not start', async () => {
    const bin = executable('broken', "#!/usr/bin/env node\nthrow new Error('no luck');");
    expect((await simulate(bin, '-w echo')).stderr).toMatch(
      /n0 did not start: exit code 1.*no luck/,
    );
  });
});
