// Simulates several seeds from the command line, with fixed and with sampled profiles.

import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';
import { FAILING } from './support/stale-read.ts';

const folder = temporaryFolder('cli');
const inFolder = ['--out', folder];

describe('run --seeds', () => {
  nightlyTest('says where all that failed is outside of the promise', async () => {
    const args = ['run', 'redlock', '--runtime', 'sim', '--seeds', '2', '--seed', '1'];
    const asked = ['--bug', 'free-anything', '--nemesis', 'clock', ...inFolder];
    const { stdout } = await ordeal([...args, ...asked]);
    expect(stdout).toContain(
      'outside its guarantees: redlock assumes that wall clocks do not jump',
    );
  });

  it('groups equal failures, keeps their runs, and prints a command that reproduces one', async () => {
    const out = temporaryFolder('seeds');
    const words = ['run', 'raft-kv', ...FAILING, '--seeds', '6', '--jobs', '2', '--out', out];
    const { exitCode, stdout } = await ordeal(words);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/^invalid {2}\d of 6 seeds of raft-kv valid/);
    expect(stdout).toMatch(/^stale-read {2}3 seeds: 1, 4, 5$/m);
    // In these histories, no later read shows that the missed writes survived.
    expect(stdout).toMatch(/^lost-write-or-stale-read {2}2 seeds: 3, 6$/m);
    expect(readdirSync(join(out, 'raft-kv'))).toHaveLength(5);
    expect(stdout).toMatch(
      /^ {2}Repeat {2}npx --no ordeal run raft-kv .*--bug stale-read .*--seed 1$/m,
    );
  });

  nightlyTest('finds the same with two threads as with one', async () => {
    const words = ['run', 'raft-kv', '--runtime', 'sim', '--time-limit', '3s', '--seed', '5'];
    const [one, two] = await Promise.all(
      ['1', '2'].map((jobs) =>
        ordeal([...words, '--seeds', '4', '--jobs', jobs, '--json', ...inFolder]),
      ),
    );
    expect(JSON.parse(two?.stdout ?? '').seeds).toEqual(JSON.parse(one?.stdout ?? '').seeds);
    expect(two?.stderr).not.toContain('Warning');
  });
});

describe('a swarm', () => {
  const load = ['--nodes', '3', '--rate', '200', '--concurrency', '20', '--time-limit', '10s'];
  const swarm = ['run', 'raft-kv', '--runtime', 'sim', '--bug', 'stale-read', ...load];
  const words = [...swarm, '--nemesis', 'partition,kill', '--seed', '1', '--seeds', '3'];

  it('tells what each seed drew, and repeats exactly that', async () => {
    const { exitCode, stdout, stderr } = await ordeal([...words, '--json', ...inFolder]);
    expect(exitCode, stderr).toBe(1);
    const { seeds, stored } = JSON.parse(stdout);
    for (const { drew } of seeds) {
      expect(drew.profile.network).toHaveProperty('lossPpm');
      expect(drew.intensity.nemeses).not.toEqual([]);
    }
    const drawn = new Set(seeds.map(({ drew }: { drew: object }) => JSON.stringify(drew)));
    expect(drawn.size).toBe(3);
    const directory = realpathSync(stored[0].directory);
    const { facts, spec } = JSON.parse(readFileSync(join(directory, 'test.json'), 'utf8'));
    const first = seeds.find(({ seed }: { seed: number }) => seed === stored[0].seed);
    const { load, ...world } = first.drew;
    expect(facts).toMatchObject(world);
    expect(spec).toMatchObject(load);
    const plan = JSON.parse(readFileSync(join(directory, 'plan.json'), 'utf8'));
    const kinds = new Set(plan.map(({ kind }: { kind: string }) => kind));
    expect([...kinds].sort()).toEqual([...facts.intensity.nemeses].sort());
    expect(spec.nemesis).toEqual(['partition', 'kill']);

    const replayed = await ordeal(['replay', directory, '--json', ...inFolder]);
    expect(JSON.parse(replayed.stdout).comparison).toMatchObject({ same: true });
  });

  nightlyTest(
    'shows it of every failing seed, and of the run that its command repeats',
    async () => {
      const { stdout } = await ordeal([...words, ...inFolder]);
      const [, failed = ''] = /^lost-write-or-stale-read {2}\d seeds?: (.*)$/m.exec(stdout) ?? [];
      const told = [...stdout.matchAll(/^ {2}seed (\d+): .*; faults .*; latency .*; sync .*$/gm)];
      expect(told.map(([, seed]) => seed).join(', ')).toBe(failed);
      const [, repeat = ''] = /^ {2}Repeat {2}npx --no ordeal (.*)$/m.exec(stdout) ?? [];
      const [, files = ''] = /^ {2}Files {3}(.*)$/m.exec(stdout) ?? [];
      expect(repeat).toContain('--world swarm');
      const again = await ordeal([...repeat.split(' '), '--json', ...inFolder]);
      expect(again.stderr).toContain(`sample ${told[0]?.[0].replace(/^ +seed \d+: /, '')}`);
      const { directory } = JSON.parse(again.stdout);
      const history = (path: string): string =>
        readFileSync(join(realpathSync(path), 'history.jsonl'), 'utf8');
      expect(history(directory)).toBe(history(files));
    },
  );
});
