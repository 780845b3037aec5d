// What today's build does with runs and campaigns that it would not make in the same way.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { thisBuild } from '../../../src/base/build.ts';
import { readJson, unpack } from './released.ts';

/** The `packet` run with this verdict; `changes` go into its `test.json`. */
function packetRun(verdict, changes = {}) {
  const { ordeal, runs } = unpack('upgrade-1eb1e10');
  const { directory, test } = runs.find(
    ({ test, results }) => test.spec.nemesis[0] === 'packet' && results.verdict === verdict,
  );
  writeFileSync(join(directory, 'test.json'), JSON.stringify({ ...test, ...changes }));
  return { ordeal, directory };
}

describe('a replay that differs', () => {
  it.each([
    ['valid', 2],
    ['invalid', 1],
  ])('from another version and is %s exits %i', async (verdict, exitCode) => {
    const { ordeal, directory } = packetRun(verdict);
    const text = await ordeal('replay', directory);
    expect(text.exitCode).toBe(exitCode);
    expect(text.stdout).toMatch(/^not the same {2}first difference at event \d+/m);
    expect(text.stdout).toContain('the stored run is from Ordeal 0.1.0');
    expect(await ordeal('replay', directory, '--json')).toMatchObject({
      exitCode,
      json: { exitCode, comparison: { same: false }, results: { verdict } },
    });
  });

  it('from another commit of this version names the commit', async () => {
    const build = { ...thisBuild(), commit: '0123456789abcdef0123456789abcdef01234567' };
    const { ordeal, directory } = packetRun('valid', build);
    const { exitCode, stderr, json } = await ordeal('replay', directory, '--json');
    expect(exitCode).toBe(2);
    expect(json.otherBuild).toEqual(build);
    expect(stderr).toContain(`another build, Ordeal ${build.version} (commit 0123456789ab)`);
    const { runs } = (await ordeal('runs', '--json')).json;
    expect(runs.map(({ commit }) => commit)).toContain(build.commit);
  });

  it.each(['valid', 'invalid'])(
    'from this build and is %s is a harness failure',
    async (verdict) => {
      const { ordeal, directory } = packetRun(verdict, thisBuild());
      const { exitCode, stderr, json } = await ordeal('replay', directory, '--json');
      expect(exitCode).toBe(255);
      expect(json.otherBuild).toBeNull();
      expect(stderr).not.toContain('another build');
    },
  );
});

describe('a failure of another build that does not reproduce', () => {
  const reason = /does not reproduce \(event \d+ differs\): .* another build, Ordeal 0\.1\.0/;

  it('is refused by shrink as bad input, and its replay can be shrunk', async () => {
    const { ordeal, directory } = packetRun('invalid');
    await expect(ordeal('shrink', directory)).rejects.toMatchObject({
      code: 'input',
      message: expect.stringMatching(reason),
    });
    const replay = await ordeal('replay', directory, '--json');
    const { json } = await ordeal('shrink', replay.json.directory, '--attempts', '1', '--json');
    expect(json).toMatchObject({ exitCode: 1, verdict: 'invalid' });
  });

  it('is explained without its origin', async () => {
    const { ordeal, directory } = packetRun('invalid');
    const { exitCode, stdout } = await ordeal('explain', directory);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(reason);
  });

  it('is refused by shrink if the history is the same but the violation is not', async () => {
    const { ordeal, runs } = unpack('stored-1eb1e10');
    const { directory } = runs.find(({ test }) => test.spec.script !== null);
    const results = readJson(directory, 'results.json');
    results.checkers.linearizable.anomalies[0].kind = 'retired';
    writeFileSync(join(directory, 'results.json'), JSON.stringify(results));
    await expect(ordeal('shrink', directory)).rejects.toThrow(
      'expected linearizable/retired, got linearizable/nonlinearizable',
    );
  });
});

describe('campaign --resume of a plan that has changed', () => {
  it('keeps the old cell, and runs the workloads that the system has gained', async () => {
    const { ordeal, folder } = unpack('upgrade-1eb1e10');
    const words = ['campaign', join(folder, 'every-workload.yaml'), '--resume', '--json'];
    const { json } = await ordeal(...words);
    expect(json.cells.map(({ id, status, keptFrom }) => [id, status, keptFrom])).toEqual([
      ['raft-kv/register/partition/sim/1', 'valid', '0.1.0'],
      ['raft-kv/append/partition/sim/1', 'valid', null],
      ['raft-kv/json-kv/partition/sim/1', 'valid', null],
    ]);
  });

  it('reports the results that it does not keep', async () => {
    const { ordeal, folder } = unpack('stored-1362ddd');
    const file = join(folder, 'fewer.yaml');
    const cell = 'systems: raft-kv, workloads: register, nemeses: partition, runtimes: sim';
    writeFileSync(file, `name: compat\nmatrix: { ${cell}, seeds: 1, timeLimit: 2s, rate: 10 }\n`);
    const { stderr } = await ordeal('campaign', file, '--resume');
    expect(stderr).toContain('keeping its results for 1 of 1 cell');
    expect(stderr).toContain('not keeping its results for 1 cell');
  });
});
