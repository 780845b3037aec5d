// The commands that start other processes, on runs that the releases stored. The other commands are
// tested in test/unit/compatibility.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { readJson, unpack } from '../unit/compatibility/released.ts';

afterEach(() => vi.unstubAllEnvs());

describe.each(['stored-1eb1e10', 'stored-1362ddd'])('%s', (name) => {
  it('replay repeats the run of processes with its stored plan', async () => {
    const { ordeal, runs } = unpack(name);
    const { directory } = runs.find(({ test }) => test.spec.runtime === 'process');
    const { json, stderr } = await ordeal('replay', directory, '--json');
    expect(stderr).toContain('made by another build, Ordeal 0.1.0');
    expect(json).toMatchObject({
      exitCode: 0,
      verdictBefore: 'valid',
      otherBuild: { version: '0.1.0', commit: null },
      spec: { runtime: 'process', plan: readJson(directory, 'plan.json') },
    });
  });

  it('open writes the missing report of the latest run', async () => {
    vi.stubEnv('ORDEAL_OPENER', 'true');
    const { ordeal, out } = unpack(name);
    const report = join(out, 'latest/report.html');
    expect(existsSync(report)).toBe(false);
    expect(await ordeal('open', 'latest')).toMatchObject({ exitCode: 0, stderr: '' });
    expect(existsSync(report)).toBe(true);
  });
});
