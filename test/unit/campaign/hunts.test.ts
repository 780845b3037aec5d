// Hunts among the cells of a campaign: how they are planned, and what becomes of what they find.

import { describe, expect, it } from 'vitest';
import { InterruptedError } from '../../../src/base/errors.ts';
import { type RunnerOptions, runCells } from '../../../src/campaign/runner.ts';
import type { Attempt, Hunted, RunEnd } from '../../../src/campaign/types.ts';
import { huntCommand } from '../../../src/report/repeat-command.ts';
import type { RunSpec } from '../../../src/run/types.ts';
import { judged, planOf, ran, summaryOf } from './support/campaigns.ts';

const hunts = (seeds: string, more = ''): string =>
  `name: x\nmatrix: { systems: raft-kv, runtimes: sim, seeds: ${seeds}, hunt: 10m${more} }`;

describe('a hunt in a campaign file', () => {
  it('is one cell for each system and seed, and draws what nobody gave', () => {
    const { cells } = planOf(hunts('1..2')).plan;
    expect(cells.map(({ id }) => id)).toEqual([
      'raft-kv/all/all/sim/1/hunt',
      'raft-kv/all/all/sim/2/hunt',
    ]);
    expect(cells[0]?.hunt).toMatchObject({ timeMs: 600_000 });
    expect(cells[0]?.hunt?.open).toEqual(expect.arrayContaining(['workload', 'nemesis', 'nodes']));
  });

  it('keeps to what was given', () => {
    const more = ', workloads: register, nemeses: "kill,pause", nodes: 3';
    const [cell] = planOf(hunts('1', more)).plan.cells;
    expect(cell?.id).toBe('raft-kv/register/kill+pause/sim/1/hunt');
    const { spec, hunt } = cell ?? {};
    expect(spec && hunt && huntCommand(spec, hunt)).toBe(
      'npx --no ordeal hunt raft-kv --budget 10m --nodes 3 --workload register --nemesis kill,pause',
    );
  });

  it.each([
    [hunts('1').replace('sim', '[sim, docker]'), /2:\d+: a hunt requires the sim runtime/],
    [hunts('1').replace('10m', '0s'), /2:\d+: expected a positive duration, got '0s'/],
    [hunts('1', ', world: calm'), /world calm is not supported in a hunt/],
    [hunts('90071992547'), /seed 90071992547 is not supported in a hunt/],
  ])('is refused where it can be none: %s', (text, problem) => {
    expect(() => planOf(text)).toThrow(problem);
  });
});

const [cell] = planOf(hunts('1')).plan.cells;
if (cell === undefined) throw new Error('the plan is empty');
const found: RunSpec = { ...cell.spec, seed: 77 };
const hunted: Hunted = {
  ...{ runs: 40, failed: 3, coverage: { runs: 40, seen: {} } },
  corpus: { read: 5, written: 7, foreign: 0, damaged: 1, refused: 0 },
};
const whole = judged('valid', { hunt: hunted });

/** Runs the hunt, which finds one run; returns what came of it, and what was written down. */
async function run(end: () => RunEnd, before: readonly Attempt[] = [], runs: number | null = null) {
  const written: RunEnd[] = [];
  const options: RunnerOptions = {
    cells: planOf(hunts('1')).plan.cells,
    before: new Map([[cell?.id ?? '', before]]),
    budget: { timeMs: null, runs, failures: null },
    jobs: { sim: 1, cluster: 1 },
    ...{ retries: 0, bail: false, today: '2026-06-15' },
    store: {
      begin: () => 'somewhere',
      end: (_cell, directory, end, durationMs) => {
        written.push(end);
        return { end, durationMs, directory };
      },
    },
    perform: async ({ hunt }, _directory, _signal, tell) => {
      if (hunt === undefined) return judged('invalid', { sightings: { 'failure x': 1 } });
      tell(found);
      return end();
    },
    observer: { started: () => undefined, finished: () => undefined },
    storeFailed: (error) => {
      throw error;
    },
    signal: new AbortController().signal,
  };
  const [result] = await runCells(options);
  return { result, written };
}

describe('what a hunt finds', () => {
  const kept = judged('invalid', { spec: found });

  it('is run once more, and written down with what repeats it', async () => {
    const { result, written } = await run(() => whole);
    expect(written).toEqual(expect.arrayContaining([kept, whole]));
    expect(result?.ran && result.attempts.map(({ end }) => end)).toEqual([kept, whole]);
  });

  it('stays where the hunt is interrupted, which then goes on', async () => {
    const { result } = await run(() => {
      throw new InterruptedError({ message: 'interrupted' });
    });
    const before = result?.ran ? result.attempts : [];
    expect(before.map(({ end }) => end)).toEqual([kept]);
    const resumed = await run(() => whole, before);
    expect(resumed.written).toContain(whole);
    const again = await run(() => whole, resumed.result?.ran ? resumed.result.attempts : []);
    expect(again.written).toEqual([]);
  });

  it('is a group for each way to fail, over all hunts', () => {
    const { plan } = planOf(hunts('1..3'));
    const [one = '', two = '', three = ''] = plan.cells.map(({ id }) => id);
    const other = judged('invalid', { signature: 'liveness/no-progress', spec: found });
    const summary = summaryOf(plan, [
      ran(one, kept, other, whole),
      ran(two, kept, whole),
      ran(three, whole),
    ]);
    expect(summary.groups.map(({ signature, cells }) => [signature, cells])).toEqual([
      ['raft-kv linearizable/nonlinearizable', [one, two]],
      ['raft-kv liveness/no-progress', [one]],
    ]);
    expect(summary.counts).toMatchObject({ invalid: 2, valid: 1 });
    const corpus = { read: 15, written: 21, foreign: 0, damaged: 3, refused: 0 };
    expect(summary.hunted).toEqual({ hunts: 3, runs: 120, failed: 9, corpus });
    expect(summary.cells[0]).toMatchObject({ workload: 'all', nemesis: ['all'], attempts: 1 });
  });

  it('is no less expected than what a single run shows', () => {
    const { plan } = planOf(hunts('1..2', ', expect: invalid'));
    const [one = '', two = ''] = plan.cells.map(({ id }) => id);
    const { cells } = summaryOf(plan, [ran(one, kept, whole), ran(two, whole)]);
    expect(cells.map(({ status }) => status)).toEqual(['found', 'missed']);
  });
});

it('the findings of an earlier session do not use up the run budget', async () => {
  const before = [{ end: judged('invalid', { spec: found }), durationMs: 1, directory: null }];
  expect((await run(() => whole, before, 1)).written).toContain(whole);
});

describe('a hunt with known failures', () => {
  const finding = (signature: string) => judged('invalid', { signature, spec: found });
  const statusOf = (strict: boolean, ...ends: RunEnd[]) => {
    const entry = { match: { seed: 1 }, issue: 'https://x.org', expires: '2027-01-01', strict };
    const known = ['a/a', 'b/b'].map((signature) => ({ ...entry, signature }));
    const { plan } = planOf(`${hunts('1')}\nknown: ${JSON.stringify(known)}`);
    return summaryOf(plan, [ran(cell.id, ...ends)]).cells[0]?.status;
  };

  it.each([false, true])('is unknown if it did not finish (strict: %s)', (strict) => {
    expect(statusOf(strict, finding('a/a'))).toBe('unknown');
    expect(statusOf(strict, finding('a/a'), finding('c/c'))).toBe('invalid');
  });

  it('may reproduce each strict one in a different run', () => {
    expect(statusOf(true, finding('a/a'), finding('b/b'), whole)).toBe('known');
    expect(statusOf(true, finding('a/a'), whole)).toBe('fixed');
  });
});
