// The hold nemesis: it delivers stale messages, but only in ways that each transport allows.

import { expect, it } from 'vitest';
import { createRandom } from '../../src/base/random.ts';
import { borne } from '../../src/faults/assumptions.ts';
import { checkCapabilities } from '../../src/faults/capabilities.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { CreateProgram } from '../../src/node/types.ts';
import { bundled } from '../../src/registry/registry.ts';
import { signatureOf } from '../../src/run/findings/signature.ts';
import type { HoldRule } from '../../src/runtime/abilities/holds.ts';
import type { MessageEvent } from '../../src/runtime/observation/message-trace.ts';
import { SimHolds } from '../../src/runtime/sim/hold/holds.ts';
import { simCapabilities } from '../../src/runtime/sim/sim-runtime.ts';
import { simulate } from '../../src/search/simulate.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { createRaftKv } from '../../systems/raft-kv/node.ts';
import { runSpec } from '../support/run-spec.ts';
import { simulatedTcp } from '../support/simulated-tcp.ts';
import { sleepVirtually, startSimulation } from './support/clusters.ts';

const RULE: HoldRule = {
  seed: 1,
  withholdPercent: 30,
  copies: true,
  isolated: [],
  followsLeader: false,
};
const FAULT = {
  ...({ id: 'f1', kind: 'hold', at: 100, until: 3_500, targets: { select: 'leader' } } as const),
  params: { actions: ['restart'], roundMs: 1_000, withholdPercent: 10, copies: true },
};

it('delivers after each kind of change, and replays exactly', async () => {
  const spec = runSpec({ nodes: 3, rate: 20, timeLimitMs: 4_000, plan: [FAULT] });
  const { results } = await simulate(spec, { registry: bundled });
  expect(results.verdict).toBe('valid');
  expect(results.faults[0]?.evidence.summary).toMatch(
    /: [1-9]\d* after a restart, [1-9]\d* after a role change, [1-9]\d* after a later request/,
  );
  expect((await simulate(spec, { registry: bundled })).results.faults).toEqual(results.faults);
});

it.each([
  [Infinity, 'invalid', 'restart/exit-on-own-data'],
  [1, 'unknown', null],
])('a node that fails %d starts after a restart is %s', async (failures, verdict, signature) => {
  let starts = 0;
  const create: CreateProgram = (env) => {
    if (++starts > 3 && starts <= 3 + failures) throw new Error('bad record');
    return createRaftKv(env);
  };
  const system = {
    ...raftKv,
    invariants: [],
    implementation: { kind: 'program', create } as const,
  };
  const registry = { ...bundled, systems: new Map([[system.name, system]]) };
  const spec = runSpec({
    nodes: 3,
    rate: 5,
    timeLimitMs: 2_000,
    plan: [{ ...FAULT, until: 1_500 }],
  });
  const { results } = await simulate(spec, { registry });
  expect([results.verdict, signatureOf(results)]).toEqual([verdict, signature]);
});

it('is inconclusive if nothing was late', async () => {
  const spec = runSpec({ nodes: 3, rate: 5, timeLimitMs: 1_000, plan: [{ ...FAULT, until: 101 }] });
  const { results } = await simulate(spec, { registry: bundled });
  expect(results.doubts.map(({ code }) => code)).toContain('fault-without-evidence');
});

it('needs a simulation, and a system that tolerates delays and crashes', () => {
  const { 'hold-messages': _, ...others } = simCapabilities({ kind: 'program' });
  expect(() => checkCapabilities([FAULT], others, 'process')).toThrow('only a simulation');
  for (const name of ['packet', 'kill']) {
    expect(borne(['hold'], { assumes: () => [{ nemeses: [name], that: '' }] }, {})).toEqual([]);
  }
});

const server: CreateProgram = (env) => ({
  start: () => undefined,
  receive({ src, body: { type, msg_id: request = 0 } }) {
    const code = MaelstromError.preconditionFailed;
    env.send(src, { type: type === 'refuse' ? 'error' : 'ok', code, in_reply_to: request });
  },
});

/** The requests that a node receives, by client. Each client sends 20 of one type. */
async function receivedRequests(options: { lateRequests?: true }, rule: HoldRule) {
  const events: MessageEvent[] = [];
  const onMessage = (event: MessageEvent): void => void events.push(event);
  const cluster = await startSimulation(server, { nodes: 1, onMessage, ...options });
  cluster.holds.setHolds([rule]);
  await Promise.all(
    Object.entries({ c1: 'write', c2: 'refuse', monitor: 'status' }).map(async ([client, type]) => {
      const connection = await cluster.messages.connect(client, 'n1');
      for (let count = 0; count < 20; count++) {
        await connection.request({ type }, 10);
        await sleepVirtually(cluster, 50);
      }
    }),
  );
  cluster.holds.setHolds([]);
  await sleepVirtually(cluster, 1);
  await cluster.stop();
  return (client: string) =>
    events.filter(({ event, src }) => event === 'received' && src === client);
}

it('keeps the requests of a connection in order, and spares the monitor', async () => {
  const from = await receivedRequests({}, RULE);
  expect(from('c1').some(({ held }) => held !== undefined)).toBe(true);
  expect(from('c1').map(({ body }) => body.msg_id)).toEqual(
    Array.from({ length: 20 }, (_, index) => index + 1),
  );
  expect(from('monitor').map(({ held }) => held)).toEqual(Array(20).fill(undefined));
});

it('copies requests if the system allows it, but not after a definite error', async () => {
  const from = await receivedRequests({ lateRequests: true }, { ...RULE, withholdPercent: 0 });
  expect(from('c1').length).toBeGreaterThan(20);
  expect(from('c2')).toHaveLength(20);
});

function heldTcp() {
  const tcp = simulatedTcp();
  const holds = new SimHolds(tcp.world, ['n2'], createRandom(1)).ability;
  const [caller, callee] = tcp.connect();
  holds.noteRole('n2', 'follower', null);
  holds.setHolds([{ ...RULE, withholdPercent: 100 }]);
  for (const text of 'abc') caller.write(text);
  tcp.advance(100);
  return { ...tcp, holds, caller, callee };
}

it('holds one direction of a TCP connection, with its FIN, in order', () => {
  const { holds, caller, callee, advance, messages } = heldTcp();
  caller.socket.shutdown();
  callee.write('back');
  advance(100);
  expect([caller.text, callee.text, callee.events]).toEqual(['back', '', []]);
  holds.noteRole('n2', 'leader', 'n2');
  advance(20_000);
  expect([callee.text, callee.events]).toEqual(['abc', ['ended']]);
  expect(messages.find(({ held }) => held)?.held?.after).toBe('role-change');
});

it.each(['caller', 'callee'] as const)('discards held TCP data when the %s resets', (end) => {
  const tcp = heldTcp();
  tcp[end].socket.reset();
  tcp.advance(100);
  tcp.holds.noteRole('n2', 'leader', 'n2');
  tcp.advance(20_000);
  expect(tcp.callee.text).toBe('');
  expect(tcp.holds.lateDeliveries(RULE.seed)['role-change']).toBe(0);
});
