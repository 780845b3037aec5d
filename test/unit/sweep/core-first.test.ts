// In the sweep of an application, no other level delays or reopens `core`.

import { describe, expect, it, vi } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { StartQueue } from '../../../src/run/capacity/start-queue.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { sweep } from './scripted-sweep.ts';

const alike = { classes: { error: 'same' } };
const slow = { effects: ['idle-drop'] };
const sporadic = { occasion: 'later' };
const selection = { levels: ['equivalent', 'second-faults'] };

/** `runs` has the points of each run, and the second in which it began. A run takes ten seconds. */
async function timed({ during, ...settings }) {
  // The queue waits on the host's clock.
  vi.spyOn(StartQueue.prototype, 'turn').mockResolvedValue(undefined);
  const clock = createVirtualClock();
  const runs = [];
  const outcome = async (ids, run) => {
    if (ids.length === 0) return {};
    runs.push(`${ids.join('')}@${Math.round(clock.now() / 1e9)}`);
    await sleep(clock, 1_000);
    const result = during?.(runs.length, run, ids);
    await sleep(clock, 9_000);
    return result;
  };
  const sweeping = sweep({ isApplication: true, clock, outcome, ...settings });
  return { ...(await clock.runUntilSettled(sweeping)), runs };
}

const sighting = (id, effects) => ({
  point: {
    kind: 'calls',
    id,
    phase: 'action',
    call: { from: 'app', to: 'db', name: id },
    path: [],
  },
  effects,
});

describe('with further required levels', () => {
  it('a slow fault of core and its second attempt go first', async () => {
    const results = await timed({
      selection,
      traits: { a: alike, b: alike, c: slow },
      during: (number) => number === 2 && { explored: { hidden: ['c:idle-drop'] } },
    });
    expect(results).toMatchObject({ verdict: 'valid', runs: ['a@0', 'c@10', 'c@20', 'b@30'] });
  });

  it.each([
    [2, ['b@0', 'c@0', 'a@10']],
    [3, ['b@0', 'c@0', 'a@0']],
  ])('those get only the spare stacks, out of %i', async (jobs, runs) => {
    const traits = { a: sporadic, b: { effects: ['kill'] }, c: slow };
    expect(await timed({ selection, traits, jobs })).toMatchObject({ verdict: 'valid', runs });
  });

  it('a run of core leaves the points that it finds to a later run', async () => {
    const reached = (number) => (number === 1 ? ['a'] : ['n', 'a']);
    expect((await timed({ selection, reached })).runs).toEqual(['a@0', 'n@10']);
  });

  it('a group waits for the checks of its faults of core', async () => {
    const during = (number, { announce }) => {
      announce({ hasEnded: true });
      return number === 1 && { explored: { hidden: ['a:error'] } };
    };
    const { runs } = await timed({ selection, jobs: 4, traits: { c: sporadic }, during });
    expect(runs).toEqual(['ab@0', 'a@10', 'c@20']);
  });

  it('an equivalent fault stands in within the same run', async () => {
    const reached = (number) => (number === 1 ? ['a', 'b', 'c'] : ['b', 'c']);
    const { runs } = await timed({ selection, reached, traits: { a: alike, b: alike } });
    expect(runs).toEqual(['bc@0']);
  });

  it('those still run if core is given up, and the sweep is unknown', async () => {
    const during = () => ({ explored: { hidden: ['c:idle-drop'] } });
    const results = await timed({ selection, traits: { b: sporadic, c: slow }, during });
    expect(results).toMatchObject({ verdict: 'unknown', b: 'passed' });
  });
});

it('starts a fault of core as soon as a run of another group has found it', async () => {
  const traits = {};
  const during = (_, { announce }) => {
    traits.a = slow;
    announce({ points: [sighting('a', slow.effects)] });
  };
  expect((await timed({ jobs: 4, traits, during })).runs).toEqual(['abc@0', 'a@1']);
});

it.each([
  ['idle-drop', {}, 'valid'],
  ['idle-drop', selection, 'unknown'],
  ['outage', {}, 'unknown'],
])(
  'if a later level finds an %s that stays undecided, %j is %s',
  async (effect, selection, verdict) => {
    const traits = { a: alike, b: alike };
    const during = (number) => {
      if (number === 1) return {};
      traits.c = { effects: [effect] };
      return { explored: { points: [sighting('c', [effect])], hidden: [`c:${effect}`] } };
    };
    expect(await timed({ selection, traits, during })).toMatchObject({ verdict, b: 'passed' });
  },
);
