// Programs that speak Maelstrom's protocol: who is told to be whose neighbour, and what clients say
// and take.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { maelstromClient, maelstromWorkloads } from '../../../src/clients/maelstrom.ts';
import { maelstrom } from '../../../src/config/maelstrom/maelstrom.ts';
import { topologyNames, topologyOf } from '../../../src/config/maelstrom/topologies.ts';
import type { Body } from '../../../src/node/types.ts';

const call = { signal: new AbortController().signal, timeoutMs: 1_000, process: 0 };

describe('topologies', () => {
  const nodes = Array.from({ length: 7 }, (_, index) => `n${index}`);

  it.each(topologyNames)('%s: neighbours are mutual, and everybody can be reached', (name) => {
    const neighbours = topologyOf(name, nodes);
    for (const [node, others] of Object.entries(neighbours)) {
      expect(others).not.toContain(node);
      for (const other of others) expect(neighbours[other]).toContain(node);
    }
    const reached = new Set(['n0']);
    for (const node of reached) for (const other of neighbours[node] ?? []) reached.add(other);
    expect([...reached].sort()).toEqual(nodes);
  });

  it('a grid has rows of equal length', () => {
    expect(topologyOf('grid', nodes)['n4']).toEqual(['n1', 'n3', 'n5']);
  });
});

describe('a client', () => {
  const clientOf = (answer: (body: Body) => Body) => {
    const asked: Body[] = [];
    const violations = [];
    const client = maelstromClient({
      run: { misspoke: (text) => violations.push(text) },
      async request(body) {
        asked.push(body);
        return answer(body);
      },
    });
    return { client, asked, violations };
  };

  it.each([
    [{ type: 'txn_ok', txn: [['append', 3, 4]] }, null],
    [{ type: 'banana', txn: [['append', 3, 4]] }, 'expected txn_ok'],
    [{ type: 'txn_ok' }, 'expected txn_ok with txn'],
    [{ type: 'txn_ok', txn: [7] }, 'expected txn_ok with txn'],
  ])('checks the reply %j against the protocol', async (reply, problem) => {
    const { client, violations } = clientOf(() => reply);
    await client['list-append'].txn([['append', 'k3', 4]]).catch(() => undefined);
    expect(violations).toEqual(problem === null ? [] : [expect.stringContaining(problem)]);
  });

  it('keeps the keys of a reply, so that the run can compare them with the request', async () => {
    const { client } = clientOf(() => ({ type: 'txn_ok', txn: [['append', 999, 4]] }));
    expect(await client['list-append'].txn([['append', 'k3', 4]])).toEqual([['append', 'k999', 4]]);
  });

  it('has every workload that is offered', () => {
    const { client } = clientOf((body) => body);
    expect(Object.keys(client).sort()).toEqual([...maelstromWorkloads].sort());
  });

  it('names keys by numbers, and gives transactions back by their own', async () => {
    const txn = [
      ['r', 12, [1, 2]],
      ['append', 3, 4],
    ];
    const { client, asked } = clientOf(() => ({ type: 'txn_ok', txn }));
    const parts = [
      ['r', 'k12', null],
      ['append', 'k3', 4],
    ] as const;
    expect(await client['list-append'].txn(parts)).toEqual([
      ['r', 'k12', [1, 2]],
      ['append', 'k3', 4],
    ]);
    expect(asked).toEqual([
      {
        type: 'txn',
        txn: [
          ['r', 12, null],
          ['append', 3, 4],
        ],
      },
    ]);
  });

  it('says what was missing in an answer', async () => {
    const { client } = clientOf(() => ({ type: 'read_ok', value: [1] }));
    await expect(client.broadcast.read()).rejects.toThrow(
      'the answer was {"type":"read_ok","value":[1]}; expected read_ok with messages',
    );
  });

  it('takes null for an empty list, as Maelstrom does', async () => {
    const { client } = clientOf(({ type }) => ({
      type: `${type}_ok`,
      messages: null,
      value: null,
      msgs: { 1: null },
    }));
    expect(await client.broadcast.read()).toEqual([]);
    expect(await client['g-set'].read()).toEqual([]);
    expect(await client.kafka.poll(call)).toEqual({ k1: [] });
    await expect(client['g-counter'].read()).rejects.toThrow('expected read_ok with value');
  });

  it('goes through logs from what was committed, and commits what it has told', async () => {
    const { client, asked } = clientOf(({ type }) =>
      type === 'poll'
        ? { type: 'poll_ok', msgs: { 1: [[5, 50]] } }
        : { type: `${type}_ok`, offsets: { 1: 4 } },
    );
    const { assign, poll } = client.kafka;
    expect(await assign({ keys: ['k1', 'k2'], from: 'committed' }, call)).toEqual({
      k1: 4,
      k2: null,
    });
    expect(await poll(call)).toEqual({ k1: [[5, 50]] });
    await poll(call);
    expect(asked).toEqual([
      { type: 'list_committed_offsets', keys: ['1', '2'] },
      { type: 'poll', offsets: { 1: 5, 2: 0 } },
      { type: 'commit_offsets', offsets: { 1: 5 } },
      { type: 'poll', offsets: { 1: 6, 2: 0 } },
    ]);
  });
});

describe('a definition', () => {
  it('is named after its program, and its nodes as Maelstrom names them', () => {
    const { name, nodes } = maelstrom('./bin/My Node.py');
    expect(name).toBe('my-node');
    expect(typeof nodes === 'object' && nodes.names?.(3)).toEqual(['n0', 'n1', 'n2']);
  });

  it('draws latencies around their mean', () => {
    const { node } = maelstrom('./node');
    if (typeof node === 'function' || !('speaks' in node)) throw new Error('it speaks');
    const random = createRandom(1);
    for (const kind of ['constant', 'uniform', 'exponential']) {
      const options = { latency: 10, 'latency-dist': kind };
      const drawn = Array.from({ length: 2_000 }, () => node.latencyMs(options, random));
      const mean = drawn.reduce((sum, ms) => sum + ms, 0) / drawn.length;
      expect(mean).toBeCloseTo(10, -1);
      expect(Math.min(...drawn)).toBeGreaterThanOrEqual(0);
    }
  });
});
