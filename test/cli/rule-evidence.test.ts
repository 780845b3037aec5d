// Business rules on simulated servers: checks that cannot fail, and the explanation of violations.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const PAY = { post: '/', body: '{id}', retries: 1 };
const KILL = [{ id: 'f1', kind: 'kill', at: 1_000, until: 1_500, targets: { select: 'all' } }];

/** `post` and `get` are the bodies of the server's handlers. */
async function run({
  post = 'send(201, rows.push(text))',
  get = 'send(200, rows)',
  action = PAY,
  checks,
  faults = ['--nemesis', 'none'],
}) {
  const node = { program: './server.cjs', count: 1, ports: [3000] };
  const folder = projectWith({
    'ordeal.yaml': JSON.stringify({ systems: { app: { node, actions: { pay: action }, checks } } }),
    'package.json': '{}',
    'server.cjs': `const rows = [];
      require('node:http').createServer(async (request, response) => {
        let text = '';
        try { for await (const part of request) text += part; } catch { return; }
        const send = (status, value, headers) => response.writeHead(status, headers).end(JSON.stringify(value));
        if (request.method === 'POST') { ${post} } else { ${get} }
      }).listen(3000);`,
  });
  const ordeal = (...words) => startOrdeal(words, {}, folder);
  const { stdout } = await ordeal(
    ...'run --runtime sim --seed 1 --rate 20 --time-limit 3s --json'.split(' '),
    ...faults,
  );
  const { results, directory } = JSON.parse(stdout);
  expect(results, stdout).toBeDefined();
  return { results, directory: resolve(folder, directory), ordeal };
}

const GRAPHQL_ERROR =
  "send(200, { data: { rows: null }, errors: [{ message: 'not authorised' }] })";

it.each([
  [
    'rejected GraphQL mutations',
    /status 200: .*not authorised/,
    {
      post: GRAPHQL_ERROR,
      get: 'send(200, [100])',
      checks: { conserved: { sum: 'unchanged', get: '/' } },
    },
  ],
  [
    'a redirect to a login page',
    /the observed rows never changed/,
    {
      post: "send(302, '', { location: '/login' })",
      get: 'send(200, [50, 50])',
      action: { post: '/', ok: 302 },
      checks: { conserved: { sum: 100, get: '/' } },
    },
  ],
  [
    'a first page and its total',
    /first page: it has 7 rows of a total of \d+/,
    {
      get: 'send(200, { total: rows.length, items: rows.slice(0, 7) })',
      checks: { kept: { exactlyOnce: 'pay', get: '/', value: '$.items', within: '1s' } },
    },
  ],
  [
    'a first page without any sign',
    /first page: it has 10 rows and most ids are missing/,
    { get: 'send(200, rows.slice(0, 10))', checks: { once: { atMostOnce: 'pay', get: '/' } } },
  ],
])('a run with %s is unknown', async (_, reason, parts) => {
  const { results } = await run(parts);
  expect(results.verdict).toBe('unknown');
  expect(results.doubts.map(({ text }) => text).join()).toMatch(reason);
});

it.each([
  ['an id inside text', 'valid', { action: { post: '/', body: '{id}@example.test' } }],
  [
    'declined GraphQL mutations',
    'valid',
    {
      post: `if (Math.random() < 0.2) return ${GRAPHQL_ERROR};
        send(200, { data: { order: rows.push(JSON.parse(text).variables.ref) } })`,
      action: {
        post: '/',
        graphql: 'mutation($ref: ID!) { order(ref: $ref) {id} }',
        variables: { ref: '{id}' },
        fail: { '$.errors[0].message': 'not authorised' },
      },
    },
  ],
  [
    'a duplicate on a later page',
    'invalid',
    {
      post: 'send(rows.push(text) === 25 ? 500 : 201)',
      get: `const from = Number(request.url.slice(1));
        send(200, rows.slice(from, from + 10), rows[from + 10] && { link: '</' + (from + 10) + '>; rel="next"' })`,
    },
  ],
])('a run with %s is %s', async (_, verdict, parts) => {
  const checks = { once: { exactlyOnce: 'pay', get: '/', within: '3s' } };
  expect((await run({ ...parts, checks })).results.verdict).toBe(verdict);
});

it('each check reports what it saw, live and from the stored run', async () => {
  const { results, directory, ordeal } = await run({
    get: `if (request.url === '/page') return send(200, rows.slice(0, 10), { 'x-total-count': rows.length });
      if (request.url === '/error') return ${GRAPHQL_ERROR};
      send(200, { go: rows.length > 0 ? rows : null, none: [], nothing: null });`,
    checks: {
      page: { atMostOnce: 'pay', get: '/page' },
      error: { noRows: 'always', get: '/error', value: '$.data.rows' },
      nothing: { noRows: 'always', get: '/', value: '$.nothing' },
      typo: { noRows: 'always', get: '/', value: '$.none' },
      refusals: { notIfFailed: 'pay', get: '/', value: '$.go' },
      go: { exactlyOnce: 'pay', get: '/', value: '$.go', watch: '60s' },
    },
  });
  const unknown = (text) => ({ verdict: 'unknown', reason: expect.stringContaining(text) });
  expect(results.checkers).toMatchObject({
    page: unknown('a next page after 10 rows'),
    error: unknown('not authorised'),
    nothing: unknown('got null'),
    typo: { verdict: 'valid' },
    go: { verdict: 'valid' },
  });
  const { stdout } = await ordeal('check', directory);
  for (const text of [stdout, readFileSync(resolve(directory, 'report.html'), 'utf8')]) {
    expect(text).toMatch(/go saw (\d+) of \1 acknowledged ids, and watched for/);
    expect(text).toContain('typo: it never saw a row');
    expect(text).toContain('refusals: no pay failed');
    expect(text).toContain('got null');
  }
});

it('watch finds a late duplicate', async () => {
  const once = { exactlyOnce: 'pay', get: '/' };
  const { results } = await run({
    post: 'setTimeout(() => rows.push(text), 45_000); send(202, rows.push(text))',
    checks: { brief: once, watched: { ...once, watch: '60s' } },
  });
  expect(results.checkers.brief.verdict).toBe('valid');
  expect(results.checkers.watched.anomalies[0].kind).toBe('duplicate-effect');
});

it('explains every violated check with its attempts, later faults and log lines', async () => {
  const { directory, ordeal } = await run({
    post: "console.log('charging', text); send(rows.push(text) === 5 ? 503 : 201, 'busy')",
    get: 'send(200, { rows, twice: rows.filter((id, i) => rows.indexOf(id) < i).map((id) => ({ id })) })',
    checks: {
      kept: { atLeastOnce: 'pay', get: '/', value: '$.rows', within: '15s' },
      single: { noRows: 'always', get: '/', value: '$.twice' },
    },
    faults: ['--plan', JSON.stringify(KILL)],
  });
  const explain = (...words) => ordeal('explain', directory, '--quick', ...words);
  const [kept, single] = JSON.parse((await explain('--json')).stdout).accounts;
  const title = 'faults between the acknowledgement and the observation';
  expect(kept.faultGroups).toMatchObject([{ title, faults: [{ id: 'f1' }] }]);
  const [{ id, attempts }] = single.finding.anomaly.details.requests;
  expect(attempts.map(({ result }) => result)).toEqual(['status 503: "busy"', 'status 201']);
  expect(single.logs).toMatchObject([{ id }, { id }]);
  for (const text of [
    (await explain()).stdout,
    readFileSync(resolve(directory, 'report.html'), 'utf8'),
  ]) {
    for (const part of [title, 'unexpected-rows', 'attempt 2 to n1', `charging ${id}`])
      expect(text).toContain(part);
    expect(text).not.toContain('no fault was active');
  }
});
