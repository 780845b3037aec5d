// What a run tells Prometheus of its nodes.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it } from 'vitest';
import { readExposition } from '../../../src/clients/hooks/scrape.ts';
import { serveMetrics } from '../../../src/run/metrics/endpoint.ts';
import { exposition } from '../../../src/run/metrics/exposition.ts';

const lines = [
  { time: 0, node: 'n1', values: { up: 1, sent_total: 3 } },
  {
    ...{ time: 0, node: 'n2' },
    values: { up: 1, 'no name': 4, 'x"} 1\ny{z="': 5, 'sync_bucket{le="0.1"}': 6 },
  },
];

it('has the samples of each name together, and none that has no name', () => {
  expect(exposition(lines).split('\n')).toEqual([
    '# TYPE sent_total counter',
    'sent_total{node="n1"} 3',
    '# TYPE sync histogram',
    'sync_bucket{node="n2",le="0.1"} 6',
    '# TYPE up gauge',
    ...['up{node="n1"} 1', 'up{node="n2"} 1', ''],
  ]);
  const read = { sent_total: 3, up: 2, 'sync_bucket{le="0.1"}': 6 };
  expect(readExposition(exposition(lines))).toEqual(read);
});

it('writes the buckets of a histogram in numeric order, before its sum and count', () => {
  const buckets = ['+Inf', '10', '0.5', '2'].map((bound) => [`s_bucket{le="${bound}"}`, 1]);
  const values = {
    s_count: 1,
    s_sum: 2,
    ...Object.fromEntries(buckets),
    s_max: 3,
    t_sum: 4,
    t_count: 5,
  };
  expect(exposition([{ time: 0, node: 'a"b', values }]).split('\n')).toEqual([
    '# TYPE s histogram',
    ...['0.5', '2', '10', '+Inf'].map((bound) => `s_bucket{node="a\\"b",le="${bound}"} 1`),
    's_sum{node="a\\"b"} 2',
    's_count{node="a\\"b"} 1',
    '# TYPE s_max untyped',
    's_max{node="a\\"b"} 3',
    '# TYPE t summary',
    't_sum{node="a\\"b"} 4',
    't_count{node="a\\"b"} 5',
    '',
  ]);
});

it('refuses a port that is taken', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  try {
    await expect(serveMetrics(port, () => lines)).rejects.toThrow('cannot listen on port');
  } finally {
    other.close();
  }
});

it('answers for as long as it is not ended', async () => {
  const probe = createServer();
  await new Promise<void>((resolve) => probe.listen(0, '127.0.0.1', resolve));
  const { port } = probe.address() as AddressInfo;
  await new Promise((resolve) => probe.close(resolve));
  const close = await serveMetrics(port, () => lines);
  const response = await fetch(`http://127.0.0.1:${port}/metrics`);
  expect(await response.text()).toContain('up{node="n2"} 1');
  close();
  await expect(fetch(`http://127.0.0.1:${port}/metrics`)).rejects.toThrow();
});
