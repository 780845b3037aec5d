// How many simulated seconds a second of CPU time is worth: raft-kv with 100 operations per second
// and the default faults, by number of nodes; and what invariants and coverage take of that.
// Checking is not counted. `npx tsx bench/sim/speed.ts [SECONDS] [JSON]`

import { bundled } from '../../src/registry/registry.ts';
import { simulate } from '../../src/search/simulate.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { type Figure, report } from '../support/measure.ts';
import { wholeNumber, wordsOf } from '../support/words.ts';
import { holdHostGuard, type Timed, timedRun } from './timed-run.ts';

const NODES = [3, 5, 7, 15, 31];
const RUNS = 5;

const [seconds = '60', json = null] = wordsOf('[SECONDS] [JSON]');
const timeLimitMs = wholeNumber(seconds) * 1000;

/** All that coverage asks of a run while it goes on is which of the system's moments come. */
const unwatched = { ...bundled, systems: new Map([['raft-kv', { ...raftKv, moments: [] }]]) };

const WITHOUT: Readonly<Record<string, (seed: number) => Promise<Timed>>> = {
  invariants: (seed) => timedRun({ nodes: 5, seed, timeLimitMs, invariants: false }),
  coverage: (seed) =>
    timedRun({ nodes: 5, seed, timeLimitMs }, (spec, options) =>
      simulate(spec, { registry: unwatched, ...options }),
    ),
};

/**
 * How much longer a simulation takes than one without something, in percent. Of each seed the
 * quickest of several runs counts, on and off in turns: others may use the machine meanwhile.
 */
async function costOf(without: (seed: number) => Promise<Timed>, seed: number): Promise<number> {
  let [on, off] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  for (let run = 0; run < RUNS; run++) {
    on = Math.min(on, (await timedRun({ nodes: 5, seed, timeLimitMs })).cpuSeconds);
    off = Math.min(off, (await without(seed)).cpuSeconds);
  }
  return 100 * (on / off - 1);
}

const figures: Figure[] = [];
const release = holdHostGuard();
// The engine compiles what is hot while it warms up; a search over many seeds soon leaves that
// behind.
await timedRun({ nodes: 5, seed: 0, timeLimitMs: 60_000 });
for (const nodes of NODES) {
  const runs = [];
  for (let seed = 1; seed <= RUNS; seed++) runs.push(await timedRun({ nodes, seed, timeLimitMs }));
  figures.push({
    name: `${nodes} nodes: simulated seconds per CPU second`,
    unit: '×',
    values: runs.map((run) => run.simulatedSeconds / run.cpuSeconds),
  });
  figures.push({
    name: `${nodes} nodes: messages per simulated second`,
    unit: '/s',
    values: runs.map((run) => run.messages / run.simulatedSeconds),
  });
}
for (const [what, without] of Object.entries(WITHOUT)) {
  const values: number[] = [];
  for (let seed = 1; seed <= RUNS; seed++) values.push(await costOf(without, seed));
  figures.push({ name: `5 nodes: the cost of ${what}`, unit: '%', values });
}
release();
report(`simulation, raft-kv, ${timeLimitMs / 1000} s each`, figures, json);
