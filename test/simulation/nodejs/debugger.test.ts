// A client of the Chrome DevTools Protocol debugs a simulated program.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import type { SimOptions } from '../../../src/runtime/sim/sim-options.ts';
import { type SimulatedServers, simulateServers } from '../../support/simulated-servers.ts';
import { slowTest } from '../../support/tiers.ts';
import { program } from './kernel/programs.ts';

const SOURCE = `let value = String(Math.random());
console.log(value);
setTimeout(() => {
  value = [Date.now(), crypto.randomUUID()].join();
  debugger;
  console.log(value);
}, 1000);
setInterval(() => {}, 1000);`;

/** Sets a breakpoint in the second line, and reads `value` at each stop. */
function attach(url: string, values: string[]): void {
  const socket = new WebSocket(url);
  let id = 0;
  const send = (method: string, params = {}): void =>
    socket.send(JSON.stringify({ id: ++id, method, params }));
  socket.on('open', () => {
    send('Runtime.enable');
    send('Debugger.enable');
    send('Debugger.setAsyncCallStackDepth', { maxDepth: 32 });
    send('Debugger.setBreakpointByUrl', { urlRegex: 'main\\.mjs$', lineNumber: 1 });
    send('Runtime.runIfWaitingForDebugger');
  });
  socket.on('message', (data) => {
    const { method, params, result } = JSON.parse(String(data));
    if (result?.result !== undefined) values.push(result.result.value);
    if (method !== 'Debugger.paused') return;
    const { callFrameId } = params.callFrames[0];
    send('Debugger.evaluateOnCallFrame', { callFrameId, expression: 'value' });
    send('Debugger.resume');
  });
}

function simulate(options: SimOptions): Promise<SimulatedServers> {
  const restart = async ({ cluster, sleep }: SimulatedServers): Promise<void> => {
    await sleep(2_000);
    await cluster.processes.kill('n1');
    await cluster.processes.restart('n1');
    await sleep(2_000);
  };
  return simulateServers({ n1: program(SOURCE, 'mjs') }, restart, { options });
}

describe('a debugger', () => {
  slowTest('stops in each incarnation, on one port, without changing the run', async () => {
    const values: string[] = [];
    const ports = new Set<string>();
    const listening = (url: string): void => {
      ports.add(new URL(url).port);
      attach(url, values);
    };
    const debugged = await simulate({ inspect: { node: 'n1', port: 0, listening } });
    const plain = await simulate({});
    expect(values).toHaveLength(4);
    expect(values).toEqual(plain.lines('n1'));
    expect(debugged.cluster.log('n1')).toBe(plain.cluster.log('n1'));
    expect(ports.size).toBe(1);
  });

  it('fails the run if its port is taken', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const { failures } = await simulate({
      inspect: { node: 'n1', port, listening: () => undefined },
    });
    expect(failures[0]?.message).toContain(`cannot listen on 127.0.0.1:${port}`);
  });
});
