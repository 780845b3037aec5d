// Whether the chance that more runs show something new is the chance that they do: a search of a
// system with its planted bugs, which can fail in many ways; after a part of the runs the chance is
// estimated, and held against what the next runs showed. Each run has one bug.
// `npx tsx bench/hunt/calibration.ts [SYSTEM] [RUNS] [JOBS]`

import { assert } from '../../src/base/errors.ts';
import { createRandom } from '../../src/base/random.ts';
import { chanceOf, NEW_FAILURE, NEWS } from '../../src/coverage/chance.ts';
import { Coverage } from '../../src/coverage/coverage.ts';
import type { Counted, Sightings } from '../../src/coverage/sightings.ts';
import { bundled } from '../../src/registry/registry.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { searchSeeds } from '../../src/search/seeds.ts';
import { planHunt } from '../../src/spec/plan-hunt.ts';
import type { System } from '../../src/system/system.ts';
import { machine } from '../support/measure.ts';
import { wholeNumber, wordsOf } from '../support/words.ts';

const usage = '[SYSTEM] [RUNS] [JOBS]';
const [name = 'raft-kv', runs = '200', jobs = '1'] = wordsOf(usage);
/** After so many per cent of the runs the chance is estimated. */
const PARTS = [10, 25, 50, 75];
/** For so many more runs. */
const AHEAD = [1, 10, 50];
/** A random search might have met its runs in any order. */
const ORDERS = 200;
/** Estimates are put together up to these chances. */
const CLASSES = [0.1, 0.3, 0.5, 0.7, 0.9, 1];

/** Keeps what each run reached, in order. */
class Recorded extends Coverage {
  readonly each: Sightings[] = [];
  /** Failures of different bugs are different ones. */
  planted = '';

  override add(sightings: Sightings): void {
    const named = Object.entries(sightings).map(([name, times]) => [
      name.replace(/^failure /, `failure ${this.planted}`),
      times,
    ]);
    this.each.push(Object.fromEntries(named));
    super.add(this.each.at(-1) as Sightings);
  }
}

interface Estimate {
  readonly chance: number;
  readonly came: boolean;
}

const system = bundled.systems.get(name);
assert(system !== undefined, `${name} is a bundled system`);
const { nemesis } = planHunt({ system: name }, bundled, 1).first.spec;
const coverage = new Recorded();
const bugs = system.bugs.map((bug) => bug.name);
const all = wholeNumber(runs);
// One at a time, so that some failures are rare.
const share = Math.ceil(all / bugs.length);
for (const [place, bug] of bugs.entries()) await search([bug], 1 + place * share, share);
const failures = coverage.of('failure').size;
say(
  `search of ${name}, ${coverage.runs} runs, ${failures} ways to fail: ${JSON.stringify(machine())}`,
);
report('something new', estimates(NEWS));
report('a new failure', estimates(NEW_FAILURE));

async function search(planted: readonly string[], firstSeed: number, seeds: number): Promise<void> {
  coverage.planted = planted.length === 1 ? `${planted[0]} ` : '';
  await searchSeeds({
    registry: bundled,
    spec: { ...usualSpec(system as System, 'sim', 1), bugs: planted, nemesis, timeLimitMs: 10_000 },
    roughness: 'swarm',
    seeds: Array.from({ length: seeds }, (_, place) => firstSeed + place),
    jobs: wholeNumber(jobs),
    stopAtFirst: false,
    coverage,
    signal: new AbortController().signal,
  });
}

function estimates(news: readonly Counted[]): readonly Estimate[] {
  const random = createRandom(1);
  return Array.from({ length: ORDERS }, (_, order) => {
    const runs = random.fork(`${order}`).shuffle(coverage.each);
    return PARTS.flatMap((part) => estimatesAt(Math.round((runs.length * part) / 100), runs, news));
  }).flat();
}

/** After the first runs, for each number of runs ahead. */
function estimatesAt(
  first: number,
  runs: readonly Sightings[],
  news: readonly Counted[],
): readonly Estimate[] {
  const known = coverageOf(runs.slice(0, first));
  return AHEAD.filter((ahead) => first + ahead <= runs.length).map((ahead) => {
    const after = coverageOf(runs.slice(0, first + ahead));
    const came = numberSeen(news, after) > numberSeen(news, known);
    return { chance: chanceOf(news, known, ahead).chance, came };
  });
}

function coverageOf(runs: readonly Sightings[]): Coverage {
  const sum = new Coverage();
  for (const run of runs) sum.add(run);
  return sum;
}

function numberSeen(news: readonly Counted[], known: Coverage): number {
  return news.flatMap((counted) => [...known.of(counted).values()]).filter(({ runs }) => runs > 0)
    .length;
}

/** How often it came where the chance of it was estimated to be about so great. */
function report(what: string, all: readonly Estimate[]): void {
  say(`\n${what}: estimated, happened, estimates`);
  const line = (members: readonly Estimate[], name = ''): void => {
    if (members.length === 0) return;
    const shareOf = (sum: number): string =>
      `${((100 * sum) / members.length).toFixed(0)} %`.padStart(6);
    const estimated = members.reduce((sum, { chance }) => sum + chance, 0);
    const happened = members.filter(({ came }) => came).length;
    say(`${shareOf(estimated)}${shareOf(happened)}${`${members.length}`.padStart(7)} ${name}`);
  };
  for (const [place, most] of CLASSES.entries()) {
    const least = CLASSES[place - 1] ?? -1;
    line(all.filter(({ chance }) => chance > least && chance <= most));
  }
  line(all, 'all');
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
