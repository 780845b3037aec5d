// A test that is run from a program: `run` of the package.

import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import myRaft from '../../examples/my-raft/ordeal.config.ts';
import { run } from '../../src/library/ordeal.ts';
import { runCommand } from '../support/command-line.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { slowTest } from '../support/tiers.ts';

const [system] = myRaft.systems;
const usual = { runtime: 'sim', timeLimitMs: 8_000, seed: 3 } as const;

let out: string;
beforeEach(() => {
  out = temporaryFolder('library-run');
});

describe('run', () => {
  it('gives the verdict on a system of the program itself, and says where the run is', async () => {
    const listeners = process.listenerCount('SIGINT');
    const report = await run({ ...usual, system: system as NonNullable<typeof system>, out });
    expect(report).toMatchObject({ verdict: 'valid', seed: 3, results: { doubts: [] } });
    expect(existsSync(join(report.directory, 'results.json'))).toBe(true);
    expect(process.listenerCount('SIGINT')).toBe(listeners);
  });

  it('takes the name of a bundled system, and what is to be tried', async () => {
    const asked = { system: 'lock-server', workload: 'lease', nemesis: ['pause'], out };
    const { results } = await run({ ...usual, ...asked });
    const { faults } = results as unknown as { readonly faults: readonly { kind: string }[] };
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['pause']));
  });

  it('asks for no more than the system promises as it is set', async () => {
    const asked = { system: 'zab-kv', options: { reads: 'local' }, nemesis: ['partition'], out };
    const { results } = await run({ ...usual, ...asked });
    expect(results).toMatchObject({ verdict: 'valid' });
    const none = { system: 'quorum-register', options: { promise: 'linearizable', R: 1, W: 1 } };
    await expect(run({ ...usual, ...none, out })).rejects.toThrow(/^--option: /);
  });

  it('rejects with a remedy where there is nothing to run', async () => {
    const unknown = run({ ...usual, system: 'raft-kw', out });
    await expect(unknown).rejects.toMatchObject({ hint: 'did you mean raft-kv?' });
    const strange = run({ ...usual, system: 'raft-kv', workload: 'bank', out });
    await expect(strange).rejects.toThrow('raft-kv does not support workload bank');
    const idle = run({ ...usual, system: 'raft-kv', nemesis: ['sleep'], out });
    await expect(idle).rejects.toThrow("unknown nemesis 'sleep'");
  });

  it('stores the same run as the command line and as its Repeat command', async () => {
    const request = { system: 'raft-kv', runtime: 'sim', nemesis: ['kill'], timeLimitMs: 3_000 };
    const { directory, results } = await run({ ...request, seed: 3, messages: true, out });
    expect(results.liveness).toMatchObject({ core: expect.any(Array) });
    const typed = 'run raft-kv --runtime sim --nemesis kill --time-limit 3s --seed 3';
    const viaFlags = async (line) => {
      const { text } = await runCommand([...line.split(' '), '--messages', '--json', '--out', out]);
      return JSON.parse(text.split('\n').at(-1));
    };
    const first = await viaFlags(typed);
    const second = await viaFlags(first.repeat.replace('npx --no ordeal ', ''));
    const stored = (folder) =>
      ['history.jsonl', 'messages.jsonl'].map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(stored(first.directory)).toEqual(stored(directory));
    expect(stored(second.directory)).toEqual(stored(directory));
  });

  it('is unknown at a rate of 0, although the final reads succeed', async () => {
    const request = { system: 'gossip', runtime: 'sim', nemesis: ['pause'], timeLimitMs: 2_000 };
    const { verdict, results } = await run({ ...request, rate: 0, seed: 1, out });
    expect(results.reachedRate).toBe(0);
    expect(results.doubts[0].text).toBe('the rate is 0, so nothing was tested');
    expect(verdict).toBe('unknown');
  });

  it('tries further seeds for a planted bug if none is given', async () => {
    const report = await run({ system: 'raft-kv', runtime: 'sim', bugs: ['stale-read'], out });
    expect(report.verdict).toBe('invalid');
  });

  slowTest('searches many seeds, and returns the first run that fails', async () => {
    const request = { ...usual, system: 'raft-kv', bugs: ['stale-read'], world: 'calm', out };
    const { verdict, seed, seeds, directory } = await run({ ...request, seeds: 9, bail: true });
    expect(verdict).toBe('invalid');
    expect(seeds.at(-1)).toEqual({ seed, verdict });
    expect(existsSync(join(directory, 'results.json'))).toBe(true);
  });

  it.each([
    [{ nodes: 'many' }, 'nodes: expected an integer of at least 1, got "many"'],
    [{ nemesis: 'kill' }, 'nemesis: expected an array of names, got "kill"'],
    [
      { timeLimitMs: Number.NaN },
      'timeLimitMs: expected a positive number of milliseconds, got NaN',
    ],
    [
      { runtime: 'vm' },
      'runtime: expected one of auto, docker, process, sim, attach, kubernetes, got "vm"',
    ],
    [{ system: undefined }, 'system: expected a name or a definition, got undefined'],
    [{ system, seeds: 2 }, "seeds needs a system's name, not its definition"],
    [{ consistency: ['strongest'] }, "unknown consistency model 'strongest'"],
    [{ nodeNames: ['a', 'b', 'c'] }, '--node-names: the nodes of raft-kv are named n1,n2,n3'],
  ])('refuses %j', async (wrong, message) => {
    const refused = run({ ...usual, system: 'raft-kv', out, ...wrong });
    await expect(refused).rejects.toMatchObject({ code: 'usage', message });
  });

  it.each([
    [{ workloads: 'set' }, "run() ignores the unknown field 'workloads'; did you mean workload?"],
    [{ options: { extra: true } }, "--option: raft-kv has no option 'extra'"],
  ])('warns of %j, which released versions accepted', async (extra, text) => {
    const warned = once(process, 'warning');
    const request = { ...usual, system: 'raft-kv', nemesis: [], timeLimitMs: 1_000, out };
    expect(await run({ ...request, ...extra })).toMatchObject({ verdict: 'valid' });
    expect((await warned)[0].message).toContain(text);
  });

  it('ends with the signal', async () => {
    const signal = AbortSignal.abort();
    await expect(run({ ...usual, system: 'raft-kv', out }, { signal })).rejects.toThrow(
      /^interrupted/,
    );
  });
});
