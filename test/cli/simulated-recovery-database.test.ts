// The recovery of a simulated database that starts slowly.

import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';
import { run } from './support/recovery-run.ts';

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
