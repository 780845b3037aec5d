import { describe, expect, it } from 'vitest';
import { createRandom, type Random } from '../../../src/base/random.ts';
import { chanceOf, NEW_FAILURE, NEWS } from '../../../src/coverage/chance.ts';
import { Coverage } from '../../../src/coverage/coverage.ts';

function coverageOf(runs: readonly (readonly string[])[]): Coverage {
  const coverage = new Coverage();
  for (const names of runs) coverage.add(Object.fromEntries(names.map((name) => [name, 1])));
  return coverage;
}

describe('the chance that the next run shows something new', () => {
  it('is the share of runs that showed what no other did', () => {
    const runs = [['moment a', 'moment b'], ['moment b'], ['moment b', 'moment c'], ['moment b']];
    expect(chanceOf(NEWS, coverageOf(runs), 1).chance).toBe(0.5);
  });

  it('counts a run once that was news in two ways', () => {
    const runs = [['moment a', 'failure b'], [], [], []];
    expect(chanceOf(NEWS, coverageOf(runs), 1).chance).toBe(0.25);
  });

  it('is certain before anything was run, and unknown', () => {
    expect(chanceOf(NEWS, new Coverage(), 1)).toEqual({ chance: 1, low: 0, high: 1 });
  });

  it('grows with the number of runs ahead', () => {
    const coverage = coverageOf([['failure a'], ...Array.from({ length: 99 }, () => [])]);
    expect(chanceOf(NEW_FAILURE, coverage, 100).chance).toBeCloseTo(1 - 0.99 ** 100, 10);
  });
});

/** Chances of things to show in a run, each by itself. */
const worlds: Readonly<Record<string, readonly number[]>> = {
  'a few common things and many rare ones': [0.5, 0.3, ...Array.from({ length: 60 }, () => 0.004)],
  'each thing rarer than the one before': Array.from(
    { length: 80 },
    (_, place) => 0.5 / (place + 1) ** 1.5,
  ),
  'nothing but rare things': Array.from({ length: 30 }, () => 0.001),
};

function sample(chances: readonly number[], runs: number, random: Random): Coverage {
  const draw = () =>
    chances.flatMap((chance, place) => (random.float() < chance ? [`moment ${place}`] : []));
  return coverageOf(Array.from({ length: runs }, draw));
}

/** The chance itself, which only who has made the world can know. */
function truth(chances: readonly number[], coverage: Coverage): number {
  const seen = coverage.of('moment');
  const missed = chances.filter((_, place) => !seen.has(String(place)));
  return 1 - missed.reduce((none, chance) => none * (1 - chance), 1);
}

describe('against worlds whose chances are known', () => {
  const samples = 400;

  it.each(Object.entries(worlds))('%s', (name, chances) => {
    const random = createRandom(1).fork(name);
    let [estimated, real, within] = [0, 0, 0];
    for (let place = 0; place < samples; place++) {
      const coverage = sample(chances, 200, random);
      const { chance, low, high } = chanceOf(NEWS, coverage, 1);
      const isSo = truth(chances, coverage);
      estimated += chance / samples;
      real += isSo / samples;
      if (low <= isSo && isSo <= high) within++;
    }
    expect(estimated / real).toBeGreaterThan(0.9);
    expect(estimated / real).toBeLessThan(1.1);
    expect(within / samples).toBeGreaterThan(0.9);
  });
});
