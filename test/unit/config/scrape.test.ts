// What a server tells Prometheus, as far as a run wants it.

import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readExposition, scrape } from '../../../src/clients/hooks/scrape.ts';
import type { NodeAccess } from '../../../src/system/node-access.ts';

const TEXT = `# HELP requests_total Requests by method.
# TYPE requests_total counter
requests_total{method="GET",path="/a b"} 3
requests_total{method="PUT"} 4 1700000000000
fsync_seconds_bucket{disk="a",le="0.1"} 7
fsync_seconds_bucket{disk="b",le="1e-1"} 1
fsync_seconds_bucket{disk="a",le="+Inf"} 9
fsync_seconds_sum 0.5
fsync_seconds_count 9
latency{quantile="0.99"} 2
go_goroutines 12
broken NaN
<b>no sample</b>
`;

it('adds up what differs by labels only but for bounds, and leaves out quantiles', () => {
  expect(readExposition(TEXT)).toEqual({
    ...{ requests_total: 7, fsync_seconds_sum: 0.5, fsync_seconds_count: 9 },
    ...{ 'fsync_seconds_bucket{le="0.1"}': 8, 'fsync_seconds_bucket{le="+Inf"}': 9 },
    go_goroutines: 12,
  });
  expect(readExposition(TEXT, ['fsync_', 'req'])).not.toHaveProperty('go_goroutines');
});

it.each([
  ['  \ta 3', { a: 3 }],
  ['a {b="c"} 3', { a: 3 }],
  ['a{b="c"}3', { a: 3 }],
  ['a{b="} 9 \\" {"} 3', { a: 3 }],
  ['a_total 3 # {trace_id="x"} 9', { a_total: 3 }],
  ['a_bucket{le="1"} 3 # {trace_id="x"} 0.67 1520879607.789', { 'a_bucket{le="1"}': 3 }],
  ['a{b="c"} 3\r', { a: 3 }],
  ['  # HELP a 3', {}],
])('reads the sample %j', (line, values) => {
  expect(readExposition(line)).toEqual(values);
});

it('takes no more series than a run can keep', () => {
  const many = (line: (at: number) => string): string =>
    Array.from({ length: 900 }, (_, at) => line(at)).join('');
  const read = readExposition(
    many((at) => `a${at} 1\n`) + many((at) => `b_bucket{le="${at}"} 1\n`),
  );
  const names = Object.keys(read);
  expect(names.filter((name) => name.startsWith('a'))).toHaveLength(200);
  expect(names.filter((name) => name.startsWith('b'))).toHaveLength(400);
});

describe('an endpoint', () => {
  /** By path; `/slow` never answers. */
  const pages: Readonly<Record<string, string | Buffer>> = {
    '/metrics': TEXT,
    '/binary': Buffer.from(Array.from({ length: 10_000 }, (_, at) => (at * 37) % 256)),
    '/page': '<!doctype html>\n<p>Please log in</p>\n<script>alert(1)</script>\n',
    // The last number that fits is cut in its middle.
    '/huge': `first 12\n${'# so much to say\n'.repeat(300_000)}last 12\n`,
    '/endless-line': `first 12\nlast ${'1'.repeat(6 << 20)}`,
  };
  let server: Server;
  let access: NodeAccess;
  beforeAll(async () => {
    server = createServer(({ url = '' }, response) => {
      if (url === '/slow') return;
      response.statusCode = url in pages ? 200 : 404;
      response.end(pages[url]);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    access = { endpoint: async () => ({ host: '127.0.0.1', port }) } as unknown as NodeAccess;
  });
  afterAll(() => {
    server.close();
    server.closeAllConnections();
  });
  const ask = (path: string, timeoutMs = 20_000) =>
    scrape({ port: 'client', path }, access, timeoutMs);

  it('gives what is wanted of it', async () => {
    const asked = { port: 'client', only: ['requests'] };
    expect(await scrape(asked, access, 20_000)).toEqual({ requests_total: 7 });
  });

  it.each([
    ['/nothing', null],
    ['/binary', {}],
    ['/page', {}],
    ['/huge', { first: 12 }],
    ['/endless-line', { first: 12 }],
  ])('that is none gives nothing, and one that is huge its beginning: %s', async (path, values) => {
    expect(await ask(path)).toEqual(values);
  });

  it('that does not answer is left after its time', async () => {
    await expect(ask('/slow', 50)).rejects.toThrow('timeout');
  });
});
