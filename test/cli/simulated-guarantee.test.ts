// A correct system passes with the guarantee of its config, and despite an answer that comes late.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const RUN = 'run --runtime sim --seed 1 --nemesis none --time-limit 6s --rate 10';
const ordeal = (command: string, folder: string) => startOrdeal(command.split(' '), {}, folder);

/** Read-only transactions see the state before the previous transaction. */
const SNAPSHOTS = `let lists = {}, previous = {};
require('node:http').createServer(async (request, response) => {
  const steps = await require('node:stream/consumers').json(request);
  const state = steps.every(([f]) => f === 'r') ? previous : lists;
  previous = { ...lists };
  response.end(JSON.stringify(steps.map(([f, key, value]) => {
    if (f === 'append') state[key] = [...(state[key] ?? []), value];
    return [f, key, f === 'r' ? state[key] ?? [] : value];
  })));
}).listen(3000);`;

const configWith = (model: string) => `systems:
  db:
    node: { program: ./server.cjs, ports: [3000], count: 1 }
    consistency: ${model}
    client: { http: { list-append: { txn: { post: /txn, body: "{value}", value: $ } } } }`;

it('checks and names the model of the config, and keeps it for a stored run', async () => {
  const folder = projectWith({
    'server.cjs': SNAPSHOTS,
    'ordeal.yaml': configWith('snapshot-isolation'),
  });
  const run = await ordeal(RUN, folder);
  expect(run.exitCode, run.stdout + run.stderr).toBe(0);
  expect(run.stdout).toContain('checked: snapshot-isolation');
  const page = readFileSync(join(folder, 'runs/latest/report.html'), 'utf8');
  expect(page.includes('Checked: snapshot-isolation')).toBe(true);

  writeFileSync(join(folder, 'ordeal.yaml'), configWith('strict-serializable'));
  const check = async (flags: string) => {
    const { results } = JSON.parse((await ordeal(`check runs/latest ${flags}`, folder)).stdout);
    return [results.verdict, results.guarantee.consistency];
  };
  expect(await check('--json')).toEqual(['valid', ['snapshot-isolation']]);
  expect(await check('--json --consistency PL-SS')).toEqual(['invalid', ['strict-serializable']]);
  const weaker = await ordeal(`${RUN} --consistency read-committed`, folder);
  expect(weaker.stdout).toMatch(/^valid .*not tested: strict-serializable/);
});

it('takes a late answer for an indeterminate result, and not for a retry', async () => {
  const folder = projectWith({
    'server.cjs': `const sets = {}; let additions = 0;
      require('node:http').createServer((request, response) => {
        const [, key, value] = request.url.split('/');
        if (value) (sets[key] ??= []).push(Number(value));
        const delayMs = value && ++additions === 5 ? 4000 : 0;
        setTimeout(() => response.end(JSON.stringify(sets[key] ?? [])), delayMs);
      }).listen(3000);`,
    // Like many database drivers, the client takes no AbortSignal.
    'ordeal.config.ts': `import { nodeProgram } from 'ordeal';
      export default { systems: [{
        name: 'store', nodes: 1, workloads: ['set'],
        node: () => ({ run: nodeProgram('./server.cjs'), ports: { http: 3000 } }),
        client: ({ url }) => {
          const send = async (...path) => (await fetch([url('http'), ...path].join('/'))).json();
          return { set: { add: async (key, value) => void (await send(key, value)), read: (key) => send(key) } };
        },
      }] };`,
  });
  const { results } = JSON.parse((await ordeal(`${RUN} --json`, folder)).stdout);
  expect(results).toMatchObject({ verdict: 'valid', doubts: [], operations: { info: 1 } });
});
