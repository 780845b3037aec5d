// Planted bugs that random search has a hard time with, chosen by its own figures alone:
// `npx tsx bench/hunt/hard-bugs.ts` makes hard-bugs.json. See docs/benchmarks.md.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../src/base/package-root.ts';
import { bundled } from '../../src/registry/registry.ts';
import { runDefaults, usualSpec } from '../../src/run/defaults.ts';
import type { SeedJob } from '../../src/search/seed-job.ts';
import { simulateSeed } from '../../src/search/simulate-seed.ts';
import { planHunt } from '../../src/spec/plan-hunt.ts';

/**
 * From the easiest to the hardest: what `ordeal hunt` does by itself; with `--invariants off`, so
 * that only what clients see counts; then with few clients that ask for little; and that with the
 * faults of a usual run alone.
 */
const SETTINGS = ['usual', 'clients', 'quiet', 'tame'] as const;

/** A bug that is searched for as if nobody knew it: with every fault and every workload. */
export interface Target {
  readonly system: string;
  readonly bug: string;
  readonly setting: (typeof SETTINGS)[number];
}

interface Candidate extends Target {
  readonly seeds: number;
  readonly found: number;
}

const FILE = join(packageRoot(), 'bench/hunt/hard-bugs.json');
const SEEDS = 20;
/** Found in more of them, it needs five seeds or fewer. */
const FOUND_MAX = 3;
/** No search that is measured comes to these seeds. */
const FIRST_SEED = 900_000_001;
const CHOSEN = 12;

/** What `ordeal hunt` asks for one seed, with the bug in the system. */
export function jobOf({ system: name, bug, setting }: Target, seed: number): SeedJob {
  const system = bundled.systems.get(name);
  if (system === undefined) throw new Error(`there is no system ${name}`);
  const isQuiet = setting === 'quiet' || setting === 'tame';
  const hunted = planHunt({ system: name }, bundled, seed).first.spec;
  const names = setting === 'tame' ? runDefaults.nemesis : hunted.nemesis;
  return {
    spec: {
      ...usualSpec(system, 'sim', seed),
      nemesis: names,
      bugs: [bug],
      liveness: 'core',
      invariants: setting === 'usual',
      ...(isQuiet ? { rate: 30, concurrency: 3 } : {}),
    },
    roughness: 'swarm',
    open: [
      ...(['workload', 'nodes', 'keys', 'operationTimeoutMs', 'shape', 'options'] as const),
      ...(isQuiet ? [] : (['rate', 'concurrency'] as const)),
    ],
  };
}

/** The first of all that are hard, each bug in the easiest setting in which it is. */
export function hardBugs(): readonly Target[] {
  const hard = measured().filter(isHard);
  const first = hard.filter((one, place) => hard.findIndex(({ bug }) => bug === one.bug) === place);
  return first.slice(0, CHOSEN).map(({ system, bug, setting }) => ({ system, bug, setting }));
}

function isHard({ found }: Candidate): boolean {
  return found <= FOUND_MAX;
}

function measured(): Candidate[] {
  return existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];
}

async function measure(target: Target): Promise<Candidate> {
  let [seeds, found] = [0, 0];
  while (seeds < SEEDS && found <= FOUND_MAX) {
    const { verdict } = await simulateSeed(jobOf(target, FIRST_SEED + seeds++), bundled);
    if (verdict === 'invalid') found++;
  }
  return { ...target, seeds, found };
}

if (import.meta.filename === process.argv[1]) {
  const candidates = measured();
  for (const setting of SETTINGS) {
    for (const { name: system, bugs } of bundled.systems.values()) {
      for (const { name: bug } of bugs) {
        if (hardBugs().length === CHOSEN) process.exit();
        const earlier = candidates.filter((one) => one.bug === bug);
        if (earlier.some((one) => one.setting === setting || isHard(one))) continue;
        const candidate = await measure({ system, bug, setting });
        candidates.push(candidate);
        writeFileSync(FILE, `${JSON.stringify(candidates, null, 2)}\n`);
        process.stdout.write(`${JSON.stringify(candidate)}\n`);
      }
    }
  }
}
