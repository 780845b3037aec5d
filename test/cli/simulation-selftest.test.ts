// `ordeal selftest` on a planted bug and on the correct system.

import { describe, expect, it } from 'vitest';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';

describe('selftest', () => {
  nightlyTest('finds a planted bug, and does not blame the correct system', async () => {
    const words = ['selftest', 'raft-kv', '--bug', 'stale-read', '--profiles', 'kill', '--seeds'];
    const { exitCode, stdout, stderr } = await ordeal([...words, '3', '--jobs', '2', '--json']);
    expect(exitCode, stderr).toBe(0);
    const { tables } = JSON.parse(stdout);
    expect(tables).toMatchObject([
      {
        system: 'raft-kv',
        rows: [
          { bug: 'stale-read', profile: 'entry', seedsMax: 20, seeds: 20, broken: false },
          { bug: 'stale-read', profile: 'kill', seedsMax: null, seeds: 3 },
          { bug: null, profile: 'entry', found: 0, seeds: 20 },
          { bug: null, profile: 'kill', found: 0, seeds: 3 },
        ],
      },
    ]);
    expect(tables[0].rows[0].found).toBeGreaterThan(0);
  });

  it('ends with the first find where it is to be quick', async () => {
    const words = ['selftest', 'raft-kv', '--bug', 'stale-read', '--quick', '--jobs', '2'];
    const { exitCode, stdout, stderr } = await ordeal([...words, '--json']);
    expect(exitCode, stderr).toBe(0);
    const { rows } = JSON.parse(stdout).tables[0];
    expect(rows).toMatchObject([
      { bug: 'stale-read', found: 1, seeds: rows[0].firstSeed, broken: false },
      { bug: null, found: 0, seeds: 2 },
    ]);
  });

  it('keeps no record of what is no rate', async () => {
    const { exitCode, stderr } = await ordeal(['selftest', '--quick', '--record', 'record.json']);
    expect(exitCode).toBe(254);
    expect(stderr).toContain('--quick cannot be combined with --record');
  });
});
