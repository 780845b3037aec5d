// Clients and hooks in the simulator, the replay of failures, and `replay --inspect`.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { nodeProgram, run } from '../../src/library/ordeal.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';
import { project } from './support/simulated-set.ts';

describe('a simulated server with a client and hooks', () => {
  it('runs all hooks, repeats its failure, and reports changed software in a replay', async () => {
    const { folder, out, run, replay, stored } = project();
    writeFileSync(join(folder, 'phantom'), '777777');
    const first = await run('hooked', 'flag,clock', '--nemesis-interval', '300ms');
    expect(first.exitCode, first.stderr).toBe(1);
    expect(first.stderr).toContain('replaying the failure');
    const results = JSON.parse(stored('results.json'));
    // The replay stores no metrics and clocks, and must have the same history all the same.
    expect(results.doubts).toEqual([]);
    expect(results.operations.ok).toBeGreaterThan(10);
    const kinds = results.faults.map(({ kind }: { kind: string }) => kind);
    expect(new Set(kinds)).toEqual(new Set(['own', 'clock']));
    expect(results.nodes.n1.details).toEqual({
      flags: ['hello2020'],
      host: expect.stringMatching(/^10\./),
    });
    expect(stored('metrics.jsonl')).toContain('flags');
    expect(stored('test.json')).not.toContain('hello');

    const unknown = await replay('--inspect', 'database');
    expect(unknown.exitCode).toBe(254);
    expect(unknown.stderr).toContain('valid values: n1, clients');

    const test = JSON.parse(stored('test.json'));
    test.facts.node = 'v18.0.0';
    writeFileSync(join(out, 'latest/test.json'), JSON.stringify(test));
    appendFileSync(join(folder, 'server.mjs'), 'phantoms.length = 0;\n');
    const fixed = await replay();
    expect(fixed.exitCode).toBe(2);
    expect(fixed.stdout).toContain('the Node.js version changed from v18.0.0');
    expect(fixed.stdout).toMatch(/the hash of the program of n1 changed from \w{12} to \w{12}/);
  });

  nightlyTest('runs membership hooks', async () => {
    const { run, stored } = project();
    const { stdout, stderr } = await run('growing', 'membership', '--nemesis-interval', '300ms');
    const [fault] = JSON.parse(stored('results.json')).faults;
    expect(fault, stdout + stderr).toMatchObject({
      kind: 'membership',
      evidence: { effective: true },
    });
  });

  it('refuses a client program by name', async () => {
    const { exitCode, stderr } = await project().run('external');
    expect(exitCode).toBe(254);
    expect(stderr).toContain('its client is the external program python3');
  });

  nightlyTest('refuses a definition that is not in a file', async () => {
    const { folder, out } = project();
    const node = () => ({ run: nodeProgram(join(folder, 'server.mjs')), ports: { http: 8080 } });
    await expect(run({ system: { name: 'inline', node }, runtime: 'sim', out })).rejects.toThrow(
      'inline cannot be simulated from a definition object',
    );
  });

  nightlyTest.each([
    ['bad-setup', 254, /ordeal.config.ts:\d+.*the setup of bad-setup failed: no schema/],
    ['uncaught', 2, /uncaught error in a client or hook of uncaught: not awaited/],
    ['exits', 2, /the client process ended: exit code 3/],
    ['wrong-port', 255, /nothing is listening on port http/],
  ])('reports the mistake of %s', async (system, code, message) => {
    const { exitCode, stdout, stderr } = await project().run(system);
    expect(stdout + stderr).toMatch(message);
    expect(exitCode).toBe(code);
  });

  nightlyTest('reports a config that cannot load in the simulator', async () => {
    const { config, run } = project();
    appendFileSync(config, "(await import('node:child_process')).execFileSync('true');\n");
    const { exitCode, stderr } = await run('plain');
    expect(stderr).toMatch(/failed to load in the simulator: .*child_process/);
    expect(exitCode).toBe(254);
  });

  nightlyTest.each(['n1', 'clients'])('stops in %s without changing the run', async (node) => {
    const { flags, run } = project();
    expect((await run('plain')).exitCode).toBe(0);
    const replay = startOrdeal([
      'replay',
      'latest',
      '--inspect',
      node,
      '--inspect-port',
      '0',
      ...flags,
    ]);
    let pauses = 0;
    replay.stderr.on('data', (chunk) => {
      const [url] = /ws:\/\/127\.0\.0\.1\S+/.exec(String(chunk)) ?? [];
      if (url !== undefined) debug(url, () => pauses++);
    });
    const { stdout, stderr, exitCode } = await replay;
    expect(stdout, stderr).toContain('byte for byte');
    expect(exitCode).toBe(0);
    expect(pauses).toBeGreaterThan(10);
  });
});

/** Sets breakpoints in the server's `answer` and the config's `get`, and resumes after each pause. */
function debug(url: string, onPause: () => void): void {
  const socket = new WebSocket(url);
  let id = 0;
  const send = (method: string, params = {}): void =>
    socket.send(JSON.stringify({ id: ++id, method, params }));
  socket.on('open', () => {
    send('Debugger.enable');
    send('Debugger.setBreakpointByUrl', { urlRegex: 'server\\.mjs$', lineNumber: 10 });
    send('Debugger.setBreakpointByUrl', { urlRegex: 'ordeal\\.config\\.ts$', lineNumber: 5 });
    send('Runtime.runIfWaitingForDebugger');
  });
  socket.on('message', (data) => {
    if (JSON.parse(String(data)).method !== 'Debugger.paused') return;
    onPause();
    send('Debugger.resume');
  });
}
