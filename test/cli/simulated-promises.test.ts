// Something untested makes a run `unknown` if the config promises it, and is otherwise a limit.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

function project(program, node, fields) {
  const environment = { DATA: '{data}', ...node.environment };
  const store = { node: { ...node, program, ports: [3000], environment }, ...fields };
  return projectWith({
    'package.json': '{}',
    [program]: readFileSync(join(import.meta.dirname, 'fixtures/promises', program), 'utf8'),
    'ordeal.yaml': JSON.stringify({ systems: { store } }),
  });
}

async function expectRun(folder, flags, code, text) {
  const words = `run --runtime sim --seed 1 ${flags}`.split(' ');
  const { exitCode, stdout, stderr } = await startOrdeal(words, {}, folder);
  expect(stdout.replace(/\s+/g, ' '), stderr).toMatch(text);
  expect(exitCode).toBe(code);
}

describe('a fixed primary', () => {
  const FLAGS = '--rate 4 --nemesis partition';
  const register = {
    read: { get: '/kv/{key}', value: '$.value' },
    write: { put: '/kv/{key}', body: { value: '{value}' } },
  };
  const mirror = (environment, fields) =>
    project(
      'fixed-primary.mjs',
      { environment: { ID: '{id}', PRIMARY: '{hosts.n1}', ...environment } },
      {
        roles: ['primary', 'replica'],
        status: { http: '/status', role: '$.role' },
        client: { http: { register } },
        ...fields,
      },
    );

  it('is valid, and the terminal, the page and a later check name the limit', async () => {
    const folder = mirror();
    const limit = '; not tested: failover';
    await expectRun(folder, FLAGS, 0, `valid no violation found in store${limit}`);
    const page = readFileSync(join(folder, 'runs/latest/report.html'), 'utf8');
    expect(page.match(/<h1>.*<\/h1>/)[0]).toContain(limit);
    expect((await startOrdeal(['check', 'latest'], {}, folder)).stdout).toContain(limit);
  });

  it('is unknown if a short run isolated it for all of failoverWithin', async () => {
    const folder = mirror({}, { failoverWithin: '10s' });
    await expectRun(folder, `${FLAGS} --time-limit 20s`, 2, 'no-failover: ');
  });

  it('is unknown if its status has a term', async () => {
    await expectRun(mirror({ ELECTION_TERM: '1' }), FLAGS, 2, 'no-failover: ');
  });
});

describe('an action that stops succeeding', () => {
  const CALM = '--time-limit 2s --rate 10 --nemesis none';
  const KILL = '--time-limit 6s --rate 10 --nemesis kill';
  const plan = [{ id: 'f1', kind: 'kill', at: 8_000, until: 9_000, targets: { select: 'all' } }];
  const LATE_KILL = `--time-limit 10s --rate 10 --plan ${JSON.stringify(plan)}`;
  const LIMIT = 'no violation found in store; not tested: action activate';
  const actions = { note: { post: '/notes/{id}' }, activate: { post: '/activate', fail: 409 } };
  const kept = { exactlyOnce: 'note', get: '/notes' };
  const intact = { noRows: 'always', get: '/damaged' };

  it.each([
    ['is a limit', { kept }, {}, CALM, 0, LIMIT],
    ['does not prevent a recovery', { kept }, {}, KILL, 0, LIMIT],
    ['is a limit if it outlasted the rehearsal', { kept }, { LATE: '1' }, LATE_KILL, 0, LIMIT],
    ['is required if a check depends on it', { kept, intact }, {}, CALM, 2, 'action-untested: '],
    [
      'must recover if a fault stopped it',
      { kept },
      { STUCK: '1' },
      KILL,
      2,
      'every activate was refused',
    ],
  ])('%s', async (_, checks, environment, flags, code, text) => {
    const folder = project('activation.mjs', { count: 1, environment }, { actions, checks });
    await expectRun(folder, flags, code, text);
  });
});
