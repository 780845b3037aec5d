// Simulated runs from the command line: search, replay, shrink and self-test, through the built
// binary.

import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli');
const inFolder = ['--out', folder];
const FAILING = ['--runtime', 'sim', '--bug', 'stale-read', '--world', 'calm', '--seed', '1'];

/** The stored run that fails, which the tests replay and shrink. */
let failing = '';
beforeAll(async () => {
  const words = ['run', 'raft-kv', ...FAILING, '--seeds', '3', '--bail', '--json', ...inFolder];
  const { exitCode, stdout, stderr } = await ordeal(words);
  expect(exitCode, stderr).toBe(1);
  const { stored } = JSON.parse(stdout) as { stored: { seed: number; directory: string }[] };
  expect(stored).toMatchObject([{ seed: 1 }]);
  failing = realpathSync(stored[0]?.directory ?? '');
});

/** A copy of the failing run that may be damaged. */
function copyOfRun(name: string): string {
  const copy = join(folder, 'raft-kv', name);
  cpSync(failing, copy, { recursive: true });
  return copy;
}

function edit(path: string, change: (text: string) => string): void {
  writeFileSync(path, change(readFileSync(path, 'utf8')));
}

function runs(): readonly string[] {
  return readdirSync(join(folder, 'raft-kv'));
}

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

describe('a hunt', () => {
  it('keeps a run that fails, and names the command that repeats it', async () => {
    const words = ['hunt', 'raft-kv', '--bug', 'stale-read', '--seed', '1', '--bail'];
    const { exitCode, stdout, stderr } = await ordeal([...words, ...inFolder]);
    expect(exitCode, stderr).toBe(1);
    const [, repeat = ''] = /^ {2}Repeat {2}npx --no ordeal (replay .*)$/m.exec(stdout) ?? [];
    const replayed = await ordeal([...repeat.split(' '), '--json', ...inFolder]);
    expect(JSON.parse(replayed.stdout).comparison).toMatchObject({ same: true });
  });
});

it('a hunt goes on from the corpus of the last one, and says what it left out', async () => {
  const corpus = temporaryFolder('corpus');
  const hunt = ['hunt', 'raft-kv', '--time', '2s', '--corpus', corpus, ...inFolder];
  const first = await ordeal([...hunt, '--seed', '1', '--json']);
  const { written } = JSON.parse(first.stdout).corpus;
  expect(written).toBeGreaterThan(0);
  writeFileSync(join(corpus, 'raft-kv/damaged.json'), '{');
  const second = await ordeal([...hunt, '--seed', '1000']);
  expect(second.stdout, second.stderr).toMatch(
    new RegExp(`: ${written} read, \\d+ added; 1 skipped \\(corrupt\\)`),
  );
  const other = await ordeal([...hunt, '--nodes', '3', '--json']);
  expect(JSON.parse(other.stdout).corpus).toMatchObject({ read: 0, damaged: 1 });
});

nightlyTest('a hunt in a system without moments and invariants says what it lacks', async () => {
  const config = join(root, 'examples/my-raft/ordeal.config.ts');
  const words = ['hunt', 'my-raft', '--config', config, '--bug', 'stale-reads', '--bail'];
  const { exitCode, stderr } = await ordeal([...words, '--seed', '1', ...inFolder]);
  expect(exitCode, stderr).toBe(1);
  expect(stderr).toContain(
    'note   my-raft declares no moments (triggers): faults are injected at random times',
  );
  expect(stderr).toContain('declares no invariants: only the client history is checked');
});

describe('an interrupted search', () => {
  const hunt = ['hunt', 'raft-kv', '--bug', 'stale-read', '--seed', '1', '--json', ...inFolder];

  /** Interrupted once it has told that some runs were not valid. */
  async function interrupted(words: readonly string[]) {
    const child = startOrdeal(words);
    child.stderr.on('data', (text: Buffer) => {
      if (/: [1-9]\d* not valid/.test(`${text}`)) child.kill('SIGINT');
    });
    return child;
  }

  nightlyTest('keeps and tells what it had found', async () => {
    const { exitCode, stdout, stderr } = await interrupted(hunt);
    expect(stderr).toContain('interrupted: saving the results so far');
    expect(exitCode, stderr).toBe(1);
    const { isInterrupted, groups, stored } = JSON.parse(stdout);
    expect(isInterrupted).toBe(true);
    expect(groups[0].verdict).toBe('invalid');
    expect(existsSync(join(realpathSync(stored[0].directory), 'test.json'))).toBe(true);
  });

  it('exits 130 where nothing was wrong', async () => {
    const words = ['run', 'raft-kv', '--runtime', 'sim', '--nemesis', 'none', '--seeds', '100000'];
    const child = startOrdeal([...words, '--seed', '1', ...inFolder]);
    child.stderr.on('data', (text: Buffer) => {
      if (/^seeds +[1-9]/m.test(`${text}`)) child.kill('SIGINT');
    });
    const { exitCode, stdout, stderr } = await child;
    expect(exitCode, stderr).toBe(130);
    expect(stdout).toMatch(/^unknown {2}(\d+) of \1 seeds? of raft-kv valid/);
    expect(stdout).toMatch(/ simulated seconds in .*, interrupted /);
  });
});

describe('replay', () => {
  it('repeats a run byte for byte, and keeps the messages where asked', async () => {
    const words = ['replay', failing, '--messages', '--times', '9', '--json', ...inFolder];
    const { exitCode, stdout, stderr } = await ordeal(words);
    expect(stderr).toContain('simulated runs are deterministic: replaying once');
    const { comparison, directory } = JSON.parse(stdout);
    expect(comparison).toMatchObject({ same: true });
    expect(exitCode).toBe(0);
    const again = join(realpathSync(directory), 'history.jsonl');
    expect(readFileSync(again, 'utf8')).toBe(readFileSync(join(failing, 'history.jsonl'), 'utf8'));
    expect(existsSync(join(realpathSync(directory), 'messages.jsonl'))).toBe(true);
  });

  it('names the first event that differs, and exits 255', async () => {
    const copy = copyOfRun('changed');
    edit(join(copy, 'history.jsonl'), (text) => text.replace(/("index":7,.*"time":)\d+/, '$11'));
    const { exitCode, stdout } = await ordeal(['replay', copy, ...inFolder]);
    expect(exitCode).toBe(255);
    expect(stdout).toContain('not the same  first difference at event 7');
    expect(stdout).toMatch(/^ {2}stored {4}\{"index":7,"time":1,/m);
  });

  it.each([
    ['no JSON', (text: string) => text.slice(0, 300), /test\.json/],
    [
      'a wrong value',
      (text: string) => text.replace(/"nodes": 5/, '"nodes": "five"'),
      /test\.json: \/spec\/nodes: expected an integer, got "five"/,
    ],
    [
      'an unknown system',
      (text: string) => text.replace(/"system": "raft-kv"/, '"system": "chain-kv"'),
      /unknown system 'chain-kv'/,
    ],
    [
      'a newer format',
      (text: string) => text.replace(/"format": 1/, '"format": 99'),
      /has format 99, newer than/,
    ],
  ])('of a test.json with %s exits 254 and names it', async (what, change, message) => {
    const copy = copyOfRun(`damaged-${what.replaceAll(' ', '-')}`);
    edit(join(copy, 'test.json'), change);
    for (const command of ['replay', 'shrink']) {
      const { exitCode, stdout, stderr } = await ordeal([command, copy, ...inFolder]);
      expect({ exitCode, stdout }).toEqual({ exitCode: 254, stdout: '' });
      expect(stderr).toMatch(message);
    }
  });

  nightlyTest('of a run by another version names that version', async () => {
    const copy = copyOfRun('other-version');
    edit(join(copy, 'test.json'), (text) =>
      text.replace(/"version": "[^"]+"/, '"version": "9.8.7"'),
    );
    const { exitCode, stdout, stderr } = await ordeal(['replay', copy, ...inFolder]);
    expect(stderr).toMatch(/made by another build, Ordeal 9\.8\.7\b.*; this is \d+\.\d+/);
    expect(stdout).toMatch(/^same {2}[\d,]+ events, byte for byte$/m);
    expect(exitCode).toBe(1);
  });

  it('of a run that is not there exits 254', async () => {
    const { exitCode, stderr } = await ordeal(['replay', 'nowhere', ...inFolder]);
    expect(exitCode).toBe(254);
    expect(stderr).toMatch(/no stored run named "nowhere"/);
    expect(stderr).toMatch(/^hint: /m);
  });
});

describe('shrink', () => {
  it('leaves a small run that fails in the same way and replays byte for byte', async () => {
    const words = ['shrink', failing, '--jobs', '2', '--json', ...inFolder];
    const { exitCode, stdout, stderr } = await ordeal(words);
    expect(exitCode, stderr).toBe(1);
    const { signature, before, after, directory } = JSON.parse(stdout);
    expect(signature).toBe('linearizable/nonlinearizable');
    expect(before.operations).toBeGreaterThan(1000);
    expect(after.operations).toBeLessThanOrEqual(12);
    expect(after.faults).toBeLessThanOrEqual(3);
    const shrunk = realpathSync(directory);
    const from = JSON.parse(readFileSync(join(shrunk, 'shrunk.json'), 'utf8')).shrunkFrom;
    expect(realpathSync(from)).toBe(failing);
    const replayed = await ordeal(['replay', shrunk, ...inFolder]);
    expect(replayed.stdout).toMatch(/^same {2}\d+ events, byte for byte$/m);
    expect(replayed.exitCode).toBe(1);
  });

  nightlyTest('by Ctrl-C keeps the smallest run so far, and exits 130', async () => {
    const before = runs();
    const child = startOrdeal(['shrink', failing, ...inFolder]);
    child.stderr.once('data', () => child.kill('SIGINT'));
    const { exitCode, stdout, stderr } = await child;
    expect(exitCode).toBe(130);
    expect(stderr).toContain('interrupted: keeping the smallest run so far');
    expect(stdout).toMatch(/^invalid {2}linearizable\/nonlinearizable\n {2}id +stale-read$/m);
    const [kept = ''] = runs().filter((name) => !before.includes(name));
    const { shrunkFrom } = JSON.parse(
      readFileSync(join(folder, 'raft-kv', kept, 'shrunk.json'), 'utf8'),
    );
    expect(realpathSync(shrunkFrom)).toBe(failing);
  });

  nightlyTest('keeps the chosen finding if it has no diagnosis, and is not the first', async () => {
    const json = async (words) =>
      JSON.parse((await ordeal([...words.split(' '), '--json', ...inFolder])).stdout);
    const bug = '--workload atomic-commit --bug unilateral-abort --time-limit 3s --rate 30';
    const ran = await json(`run two-phase-commit --runtime sim ${bug} --world swarm --seed 11`);
    const second = ran.gate.findings[1].signature;
    const shrunk = await json(`shrink ${ran.directory} --id ${second} --attempts 1`);
    expect(shrunk.signature).toBe(second);
    expect((await json(`verify ${shrunk.directory} --budget 1s --save off`)).id).toBe(second);
  });

  it('does not take the limit of a run in real time', async () => {
    const { exitCode, stderr } = await ordeal(['shrink', failing, '--budget', '1m', ...inFolder]);
    expect(exitCode).toBe(254);
    expect(stderr).toMatch(/^error: --budget does not apply to a run on sim$/m);
  });

  it('of a run that did not fail exits 254', async () => {
    const words = ['run', 'raft-kv', '--runtime', 'sim', '--nemesis', 'none', '--time-limit', '2s'];
    const valid = await ordeal([...words, '--seed', '9', '--json', ...inFolder]);
    const { directory } = JSON.parse(valid.stdout);
    const { exitCode, stderr } = await ordeal(['shrink', directory, ...inFolder]);
    expect(exitCode).toBe(254);
    expect(stderr).toMatch(/did not fail: its verdict is valid/);
  });
});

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
