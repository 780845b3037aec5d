// A finding is verified after the user has changed the nodes of its cluster.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cutBetween } from '../../nemeses/partition/grudges.ts';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

/** Registers on majorities. A node that reaches no majority answers reads from its own copy. */
const SERVER = `
  const http = require('http');
  const { json } = require('stream/consumers');
  const nodes = process.env.NODES.split(',');
  const copies = new Map();
  const newer = (a, b) => ((a.version - b.version || a.value - b.value) >= 0 ? a : b);
  const majority = (path) => new Promise((resolve, reject) => {
    const replies = [];
    const signal = AbortSignal.timeout(300);
    signal.onabort = reject;
    const take = (copy) => replies.push(copy) > nodes.length / 2 && resolve(replies.reduce(newer));
    for (const host of nodes)
      http.get({ host, port: 3000, path, signal }, (reply) => json(reply).then(take, () => {})).on('error', () => {});
  });
  http.createServer(async ({ url }, response) => {
    const [, verb, key, value, version] = url.split('/');
    const send = (body, status = 200) => response.writeHead(status).end(JSON.stringify(body));
    const own = () => copies.get(key) ?? { version: 0, value: null };
    if (verb === 'store') copies.set(key, newer(own(), { version: +version, value: JSON.parse(value) }));
    if (verb === 'store' || verb === 'load') return send(own());
    try {
      let copy = await majority('/load/' + key);
      if (verb === 'write') copy = { version: copy.version + 1, value: +value };
      await majority(['/store', key, copy.value ?? 'null', copy.version].join('/'));
      send(copy);
    } catch { send(own(), verb === 'read' ? 200 : 504); }
  }).listen(3000);`;
const register = {
  write: { post: '/write/{key}/{value}' },
  read: { get: '/read/{key}', value: '$.value' },
};
const params = { shape: 'links', cut: cutBetween(['kv1'], ['kv2', 'kv3']) };
const PLAN = [{ id: 'f0', at: 500, until: 3_500, kind: 'partition', params }];
const LOAD = '--seed 1 --keys 1 --rate 15 --concurrency 5 --time-limit 4s --liveness none';

it('follows added nodes, and cannot tell if the plan no longer fits', {
  timeout: 300_000,
}, async () => {
  const folder = projectWith({ 'package.json': '{}', 'server.js': SERVER });
  const write = (name, content) => writeFileSync(join(folder, name), JSON.stringify(content));
  const deploy = (names) => {
    const nodes = names.split(',');
    const service = {
      ...{ image: 'node:20', working_dir: '/app', command: ['node', 'server.js'], expose: [3000] },
      ...{ volumes: ['./server.js:/app/server.js:ro'], environment: { NODES: names } },
    };
    write('compose.yaml', { services: Object.fromEntries(nodes.map((node) => [node, service])) });
    const store = { compose: './compose.yaml', nodes, topology: 'leaderless' };
    write('ordeal.yaml', { systems: { store: { ...store, client: { http: { register } } } } });
  };
  const ordeal = async (line) => {
    const { exitCode, stdout, stderr } = await startOrdeal(`${line} --json`.split(' '), {}, folder);
    expect(exitCode, stdout + stderr).toBeLessThan(3);
    return JSON.parse(stdout);
  };
  deploy('kv1,kv2,kv3');
  const failed = await ordeal(`run --runtime sim ${LOAD} --plan ${JSON.stringify(PLAN)}`);
  expect(failed.exitCode).toBe(1);

  deploy('kv1,kv2,kv3,kv4,kv5');
  const { answer, regression } = await ordeal('verify latest');
  expect(answer).toBe('still-there');
  const saved = JSON.parse(readFileSync(join(folder, regression), 'utf8'));
  expect(saved.spec).toMatchObject({ names: ['kv1', 'kv2', 'kv3'], plan: PLAN });

  // The five clients of the run would not reach the last node.
  deploy('kv2,kv3,kv4,kv5,kv6,kv1');
  expect(await ordeal('verify latest --confidence 50')).toMatchObject({
    answer: 'still-there',
    regression,
  });

  deploy('kv1,kv2,kv3,kv4,kv5');
  const bridge = [{ ...PLAN[0], params: { ...params, cut: cutBetween(['kv1'], ['kv2']) } }];
  write(regression, { ...saved, spec: { ...saved.spec, plan: bridge } });
  const unclear = await ordeal(`verify ${regression} --confidence 50`);
  expect(unclear).toMatchObject({ exitCode: 2, answer: 'could-not-tell', passed: 3 });
  expect(unclear.gate.gaps[0].text).toContain('faults on kv1 and kv2');

  deploy('db1,db2');
  const renamed = await ordeal('verify latest');
  expect(renamed).toMatchObject({ exitCode: 2, answer: 'could-not-tell', trials: [] });
  expect(renamed.gate.gaps[0].text).toContain('names kv1, which the config no longer has');
});
