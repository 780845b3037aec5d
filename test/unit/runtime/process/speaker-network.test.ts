// The network between Maelstrom programs, their services and their clients, without processes.

import { expect, it } from 'vitest';
import { uniqueIdsChecker } from '../../../../checkers/unique-ids.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { trafficResults } from '../../../../src/run/summaries/traffic.ts';
import { NodeEvents } from '../../../../src/runtime/observation/node-events.ts';
import { PipedNode } from '../../../../src/runtime/process/piped-node.ts';
import { createRouter } from '../../../../src/runtime/process/router.ts';
import { SpeakerHost } from '../../../../src/runtime/process/speaker-host.ts';
import { Switchboard } from '../../../../src/runtime/process/switchboard.ts';

async function network(latencyMs = 0) {
  const timers = [];
  const clock = {
    now: () => 0,
    setTimer(ms, fire) {
      timers.push({ ms, fire });
      return { cancel: () => undefined };
    },
  };
  const random = createRandom(1);
  const router = createRouter(clock, random);
  const spec = { nodes: ['n0', 'n1'], options: {} };
  const implementation = { program: process.execPath, latencyMs: () => latencyMs };
  const host = new SpeakerHost(implementation, { spec, clock, random, router });
  await host.prepare();
  const nodes = new Map(spec.nodes.map((id) => [id, new PipedNode(id, null)]));
  const events = new NodeEvents();
  const board = new Switchboard({ nodes, clock, router, host, events, trace: null, clients: null });
  const inbox = [];
  const send = (line) => {
    inbox.push(line);
    return null;
  };
  for (const id of spec.nodes) board.attach(id, { send })();
  const n0 = nodes.get('n0');
  const write = (dest, body) => board.receive(n0, `{"src":"n0","dest":"${dest}","body":${body}}`);
  /** Sends a request to n0, which answers with these fields. */
  const ask = async (client, type, fields = '"x":0') => {
    const reply = board.open(client, n0).request({ type }, 5000);
    const id = JSON.parse(inbox.at(-1)).body.msg_id;
    write(client, `{"type":"${type}_ok","in_reply_to":${id},${fields}}`);
    return (await reply).body;
  };
  const restart = (id) => board.attach(id, { send });
  const writeAsN1 = (dest, body) =>
    board.receive(nodes.get('n1'), JSON.stringify({ src: 'n1', dest, body }));
  return { router, timers, inbox, write, ask, restart, writeAsN1 };
}

it('passes numbers unchanged between nodes and through a service', async () => {
  const { inbox, write } = await network();
  const value = '[9007199254740993,1.0]';
  write('n1', `{"type":"gossip","value":${value}}`);
  write('lin-kv', `{"type":"write","key":1,"value":${value}}`);
  write('lin-kv', '{"type":"read","key":1,"msg_id":9007199254740995}');
  expect(inbox).toEqual([
    `{"id":0,"src":"n0","dest":"n1","body":{"type":"gossip","value":${value}}}`,
    '{"id":1,"src":"lin-kv","dest":"n0","body":{"type":"write_ok"}}',
    `{"id":2,"src":"lin-kv","dest":"n0","body":{"type":"read_ok","value":${value},"in_reply_to":9007199254740995}}`,
  ]);
});

it('tells large ids apart, and still finds their duplicates', async () => {
  const { ask } = await network();
  const check = async (...ids) => {
    const history = [];
    for (const id of ids) {
      const { id: value } = await ask('c1', 'generate', `"id":${id}`);
      history.push({ index: history.length, type: 'ok', process: 1, f: 'generate', value });
    }
    return uniqueIdsChecker.check(history);
  };
  expect(await check('9007199254740992', '9007199254740993', '10000000000000001')).toMatchObject({
    verdict: 'valid',
    statistics: { range: [2 ** 53, '10000000000000001'] },
  });
  expect((await check('[1,9007199254740992]', '[1,9007199254740993]')).verdict).toBe('valid');
  expect(await check('9007199254740993', '9007199254740993')).toMatchObject({
    anomalies: [{ kind: 'duplicate-id', ops: [0, 1] }],
  });
});

it('delays requests to services and their replies, but no messages of clients', async () => {
  const { timers, inbox, write, ask } = await network(100);
  write('lin-tso', '{"type":"ts"}');
  for (const leg of [0, 1]) {
    expect([timers[leg].ms, inbox.length]).toEqual([100, 0]);
    timers[leg].fire();
  }
  expect(JSON.parse(inbox[0]).body).toEqual({ type: 'ts_ok', ts: 0 });
  expect((await ask('c1', 'read')).type).toBe('read_ok');
});

it('counts init among the messages of clients, and services among the servers', async () => {
  const { router, timers, write, ask } = await network(100);
  write('lin-tso', '{"type":"ts"}');
  timers[0].fire();
  timers[1].fire();
  write('n1', '{"type":"never-arrives"}');
  await ask('ordeal', 'init');
  await ask('c1', 'read');
  await ask('c2', 'read');
  expect(trafficResults(router.counts, { invoked: 2, ok: 1 })).toEqual({
    messages: {
      all: { sent: 9, received: 8, perOperation: 4.5 },
      clients: { sent: 6, received: 6, perOperation: 3 },
      servers: { sent: 3, received: 2, perOperation: 1.5 },
    },
    availability: 0.5,
  });
});

const typesIn = (inbox) => inbox.map((line) => JSON.parse(line).body.type);

it('holds messages of other nodes until a starting node has written one', async () => {
  const { inbox, write, restart, writeAsN1 } = await network();
  restart('n1');
  write('n1', '{"type":"first"}');
  write('n1', '{"type":"second"}');
  expect(inbox).toEqual([]);
  writeAsN1('n0', { type: 'hello' });
  write('n1', '{"type":"welcome"}');
  expect(typesIn(inbox)).toEqual(['first', 'second', 'hello', 'welcome']);
});

it('delivers to a starting node that stays silent after 5 s', async () => {
  const { inbox, write, restart, timers } = await network();
  restart('n1');
  write('n1', '{"type":"leader"}');
  expect(timers.map(({ ms }) => ms)).toEqual([5000]);
  timers[0].fire();
  expect(typesIn(inbox)).toEqual(['leader']);
});
