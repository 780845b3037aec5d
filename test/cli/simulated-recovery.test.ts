// The rehearsal, recovery and crashes of an application, from its config to its verdict.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import {
  FINISHED,
  KILL_STORE,
  KILLS,
  kill,
  ORDER,
  planned,
  project,
} from '../support/recovering-app.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

async function run(folder, flags) {
  const words = ['run', '--runtime', 'sim', '--seed', '1', '--rate', '10', '--json', ...flags];
  const { stdout, exitCode } = await startOrdeal(words, {}, folder);
  const { results, directory = '', error } = JSON.parse(stdout);
  const stored = (name) => readFileSync(resolve(folder, directory, name), 'utf8');
  const anomaly = results?.checkers.recovery?.anomalies?.[0];
  return { ...results, exitCode, error, stored, anomaly };
}

describe('the rehearsal', () => {
  it('ends the run with the request, the response and the likely cause', async () => {
    const folder = project('none', { system: { actions: { order: { post: '/ordres/{id}' } } } });
    const { exitCode, doubts, faults } = await run(folder, ['--time-limit', '1h']);
    expect([exitCode, faults]).toEqual([2, []]);
    const text = /POST \/ordres.*status 404: no such route.*the path or the method is wrong/;
    expect(doubts).toEqual([{ code: 'rehearsal-failed', text: expect.stringMatching(text) }]);
    const validated = await startOrdeal(['validate', '--runtime', 'sim'], {}, folder);
    expect(validated.exitCode).toBe(1);
    expect(validated.stdout).toContain('no such route');
    expect(validated.stdout).not.toContain('was not injected');
  });

  it.each(['slow-first-request', 'needs-carts'])('allows for %s', async (flaw) => {
    const actions = { order: ORDER, cart: { post: '/carts' } };
    const { verdict, doubts } = await run(project(flaw, { system: { actions } }), KILL_STORE);
    expect([verdict, doubts]).toEqual(['valid', []]);
  });
});

describe('a generated plan', () => {
  it('waits for a slow recovery, and its resolved times give the same history', async () => {
    const folder = project('slow-recovery');
    const { verdict, faults, stored } = await run(folder, KILLS);
    expect(verdict).toBe('valid');
    expect(Math.max(...faults.map(({ recovery }) => recovery.afterMs))).toBeGreaterThan(7_000);
    expect(new Set(faults.map(({ recovery }) => recovery.outcome))).toEqual(new Set(['recovered']));
    expect(stored('report.html')).toContain('recovered in ');
    const again = await run(folder, [...KILLS, '--plan', stored('plan.json')]);
    expect(again.stored('history.jsonl')).toBe(stored('history.jsonl'));
  });

  it('names the kinds that a short run had no time for', async () => {
    const { verdict, faults, omittedNemeses } = await run(project('none'), ['--time-limit', '3s']);
    expect(verdict).toBe('valid');
    const kinds = [...faults.map(({ kind }) => kind), ...omittedNemeses];
    expect(kinds.sort().join()).toBe('connection,http,kill,partition,pause,recreate,restart');
  });

  nightlyTest('does not cure a dead pool with an upgrade', async () => {
    const versions = [{ name: 'v1' }, { name: 'v2', services: { app: { environment: { V: 2 } } } }];
    const system = { versions, nodes: ['app', 'store'], recoverWithin: '8s' };
    const { anomaly } = await run(project('dead-pool', { system }), KILLS.with(1, 'upgrade,kill'));
    expect(anomaly.summary).toMatch(/from f\d \(kill store\) within/);
  });

  const pending = { noRows: 'eventually', service: 'store', get: '/pending', within: '3s' };
  it.each([
    ['dead-pool', 'not-recovered', { finished: FINISHED }, 'the pool is closed'],
    ...nightlyRows(['stalls', 'stalled', { finished: FINISHED }, 'finished saw no effect']),
    ['stalls', 'stalled', { pending }, 'the rows of the check pending remained'],
  ])('does not cure %s with a later kill', async (flaw, kind, checks, text) => {
    const { exitCode, anomaly, faults } = await run(project(flaw, { system: { checks } }), KILLS);
    const { id, recovery } = faults.at(-1);
    expect([exitCode, recovery.outcome]).toEqual([1, 'not-recovered']);
    expect(anomaly).toMatchObject({ kind, details: { faults: [id] } });
    expect(anomaly.summary).toContain(`${id} (kill store)`);
    expect(anomaly.summary).toContain(text);
  });
});

describe('after the last fault', () => {
  it.each([
    ['hangs', {}, /within 30 s: no order succeeded/],
    ...nightlyRows([
      'slow-recovery',
      { system: { recoverWithin: '4s' } },
      /within 4 s: .*reconnecting/,
    ]),
    [
      'dead-pool',
      { spare: true, system: { actions: { order: { ...ORDER, retries: 1 } } } },
      /no request to app succeeded.*the pool is closed/,
    ],
  ])('an application with the flaw %s is invalid', async (flaw, options, summary) => {
    const folder = project(flaw, options);
    const { anomaly } = await run(folder, KILL_STORE);
    expect(anomaly.summary).toMatch(summary);
    expect((await startOrdeal(['check', 'latest'], {}, folder)).exitCode).toBe(1);
  });

  nightlyTest('an application that recovers and then dies is invalid', async () => {
    const { anomaly } = await run(project('dies-later'), KILL_STORE.with(-1, '12s'));
    expect(anomaly.summary).toMatch(/f1 \(kill store\).*out of connections/);
  });

  it.each([
    ['expired-token', /401: token expired/],
    ['sold-out', /409: sold out.*renewedBy/],
  ])('an application that only refuses (%s) is unknown', async (flaw, text) => {
    const { verdict, doubts } = await run(project(flaw), KILL_STORE);
    expect(verdict).toBe('unknown');
    expect(doubts).toEqual([
      { code: 'no-recovery', causes: ['all-refused'], text: expect.stringMatching(text) },
    ]);
  });

  nightlyTest('a written plan that never lets the system serve is unknown', async () => {
    const plan = planned(...[1, 3, 5, 7].map((at) => kill(`f${at}`, 'store', at * 1_000)));
    const { verdict, doubts } = await run(project('slow-recovery'), plan);
    expect(verdict).toBe('unknown');
    expect(doubts[0].text).toContain('after 3 of 4 faults, the next one came before');
  });

  nightlyTest('a failed recovery shrinks to its fault, and is explained', async () => {
    const folder = project('dead-pool', { system: { recoverWithin: '4s' } });
    await run(folder, KILLS);
    const explained = await startOrdeal(['explain', 'latest', '--quick'], {}, folder);
    expect(explained.stdout).toContain('kill store');
    const shrunk = await startOrdeal(['shrink', 'latest'], {}, folder);
    expect(shrunk.stdout).toMatch(/after .* 1 fault,/);
  });
});

describe('a crash under a fault', () => {
  it.each([
    [{ restart: 'always' }, 'valid', 'policy'],
    ...nightlyRows(
      [{ system: { restartPolicy: 'on-failure' } }, 'valid', 'policy'],
      [{ restart: 'on-failure:1' }, 'invalid', 'forced'],
    ),
    [{}, 'invalid', 'forced'],
  ])('with %j is %s', async (options, expected, restart) => {
    const { verdict, crashes, checkers } = await run(project('crashes', options), KILL_STORE);
    expect([verdict, checkers.finished.verdict]).toEqual([expected, 'valid']);
    expect(crashes.at(-1)).toMatchObject({ node: 'app', faults: ['f1'], restart });
    expect(crashes[0].reason).toContain('Error: lost the connection to the store');
  });

  it('is unknown if the service then exits with code 0 at every start', async () => {
    const system = { recoverWithin: '5s', checks: { added: { ...FINISHED, get: '/added' } } };
    const { verdict, doubts } = await run(
      project('exit-loop', { restart: 'always', system }),
      KILL_STORE,
    );
    expect([verdict, doubts[0].text]).toEqual(['unknown', expect.stringContaining('in a row')]);
  });

  nightlyTest('is invalid if it repeats, although no check observes the service', async () => {
    const system = { recoverWithin: '8s', checks: { added: { ...FINISHED, get: '/added' } } };
    const { anomaly } = await run(project('crash-loop', { restart: 'always', system }), KILL_STORE);
    expect(anomaly.kind).toBe('crash-loop');
    expect(anomaly.summary).toContain('unreadable state');
  });
});

describe('a database', () => {
  const SERVER = `
    const fs = require('node:fs');
    const [file, restartMs] = process.argv.slice(2);
    const delayMs = fs.existsSync(file) ? Number(restartMs) : 0;
    fs.appendFileSync(file, '');
    setTimeout(() => require('node:http').createServer((_, response) => {
      fs.appendFileSync(file, '.');
      response.end(String(fs.statSync(file).size));
    }).listen(3000), delayMs);`;

  function database(restartMs, settings) {
    const node = {
      program: 'db.js',
      count: 1,
      ports: [3000],
      args: ['{data}/ids', `${restartMs}`],
    };
    const client = { http: { 'unique-ids': { generate: { post: '/' } } } };
    return projectWith({
      'package.json': '{}',
      'db.js': SERVER,
      'ordeal.yaml': JSON.stringify({ systems: { db: { node, client, ...settings } } }),
    });
  }
  const FLAGS = ['--nemesis', 'kill,pause', '--time-limit', '40s', '--liveness', 'none'];

  it('that starts slowly serves between the groups of faults', async () => {
    const { verdict, faults, operations } = await run(database(5_000), FLAGS);
    expect(verdict).toBe('valid');
    expect(faults.filter(({ kind }) => kind === 'kill').length).toBeGreaterThan(1);
    expect(faults.filter(({ recovery }) => recovery.outcome !== 'recovered')).toEqual([]);
    expect(operations.ok / operations.invoked).toBeGreaterThan(0.2);
  });

  it.each([
    [{}, 'unique-ids', 'unknown'],
    [{ recoverWithin: '10s' }, 'unique-ids', 'invalid'],
    [{ recoverWithin: '50s' }, 'unique-ids', 'valid'],
    [{ recoverWithin: '50s' }, 'recovery', 'valid'],
    [{ recoverWithin: '10s' }, 'recovery', 'invalid'],
  ])(
    'that needs 40 s, with %j and the workload %s, is %s',
    async (settings, workload, expected) => {
      const folder = database(40_000, settings);
      const { verdict, exitCode } = await run(folder, [...FLAGS, '--workload', workload]);
      expect(verdict).toBe(expected);
      expect((await startOrdeal(['check', 'latest'], {}, folder)).exitCode).toBe(exitCode);
    },
  );
});

describe('bad input', () => {
  nightlyTest('a service that never stays up ends the run with its error', async () => {
    const { exitCode, error } = await run(project('never-starts', { restart: 'always' }), KILLS);
    expect(exitCode).toBe(254);
    expect(error.message).toMatch(/worker.*unreadable state/s);
  });

  it('a limit without a unit is refused', async () => {
    const { exitCode, error } = await run(project('none', { system: { recoverWithin: '30' } }), []);
    expect(exitCode).toBe(254);
    expect(error.message).toMatch(/ordeal.yaml:\d+.*recoverWithin: expected a duration/);
  });
});
