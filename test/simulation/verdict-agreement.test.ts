// Every command reports the same verdict for a stored run, whether or not it was interrupted.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createRandom } from '../../src/base/random.ts';
import type { RunPhase } from '../../src/results/run.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { InterruptedRunError } from '../../src/run/interruption.ts';
import { createRunDirectory } from '../../src/run/stored/stored-run.ts';
import type { RunObserver, RunOutcome, RunSpec } from '../../src/run/types.ts';
import { wasInterrupted } from '../../src/verdict/run-facts.ts';
import { systems } from '../../systems/index.ts';
import { simulate } from '../support/bundled.ts';
import { runCommand } from '../support/command-line.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { scaled } from '../support/tiers.ts';

const PHASES: readonly RunPhase[] = ['main', 'main', 'liveness', 'heal', 'final', 'stop'];

/** Odd seeds are interrupted, some events after the start of a phase. */
async function sampleRun(seed: number, out: string): Promise<RunOutcome> {
  const random = createRandom(seed);
  const system = random.pick([...systems.values()]);
  const spec: RunSpec = {
    ...usualSpec(system, 'sim', seed),
    workload: random.pick(system.workloads),
    bugs: random.chance(1, 2) ? system.bugs.map(({ name }) => name) : [],
    timeLimitMs: random.pick([100, 4_000, 4_000]),
    nemesis: [random.pick(['kill', 'pause', 'partition'])],
    rate: random.chance(1, 6) ? 0 : 30,
    liveness: random.pick(['core', 'none'] as const),
    stopOnViolation: random.chance(1, 4),
  };
  const phase = seed % 2 === 1 ? random.pick(PHASES) : null;
  const abort = new AbortController();
  let eventsLeft = Infinity;
  const observer: RunObserver = {
    phase(name) {
      if (name === phase) eventsLeft = random.int(name === 'main' ? 200 : 4);
      if (eventsLeft === 0 || (name === 'stop' && phase !== null)) abort.abort();
    },
    op() {
      if (--eventsLeft === 0) abort.abort();
    },
  };
  const directory = createRunDirectory(out, spec.system, '2026-01-01T00:00:00.000Z', seed);
  return simulate(spec, { directory, observer, signal: abort.signal }).catch((error) => {
    if (error instanceof InterruptedRunError) return error.outcome;
    throw error;
  });
}

it('check, runs, explain and the report agree with the run', async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= scaled(192); seed++) {
    const out = temporaryFolder('agreement');
    const { spec, results, directory } = await sampleRun(seed, out);
    const label = `seed ${seed}: ${spec.system}, ${spec.workload}`;
    const json = async (...words: string[]) => {
      const { text, failure } = await runCommand([...words, '--out', out, '--json']);
      expect(failure, label).toBeNull();
      return JSON.parse(text.split('\n').at(-1) as string);
    };
    await runCommand(['report', directory]);
    const verdicts = [
      (await json('runs')).runs[0].verdict,
      (await json('explain', directory, '--quick')).verdict,
      /<title>(\w+)/.exec(readFileSync(join(directory, 'report.html'), 'utf8'))?.[1],
    ];
    expect(verdicts, label).toEqual(Array(3).fill(results.verdict));
    expect((await json('check', directory)).results, label).toEqual(
      JSON.parse(JSON.stringify(results)),
    );
    if (spec.bugs.length === 0) expect(results.verdict, label).not.toBe('invalid');
    seen.add(`${wasInterrupted(results) ? 'interrupted' : 'complete'} ${results.verdict}`);
  }
  expect([...seen].sort()).toEqual([
    'complete invalid',
    'complete unknown',
    'complete valid',
    'interrupted invalid',
    'interrupted unknown',
  ]);
}, 600_000);
