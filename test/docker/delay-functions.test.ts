// Delayed functions in a real server, in both runtimes.

import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { findLeftovers } from '../../src/runtime/docker/clean.ts';
import { removeAll } from '../../src/runtime/docker/engine/removal.ts';
import { processesNaming, stateOf } from '../cli/support/processes.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { createRacyStore } from './support/racy-store.ts';

const PATIENCE = { timeout: 60_000, interval: 100 };

const fault = (kind, at, until, params = undefined) => ({
  ...{ id: `${kind}-${at}`, kind, at, until, params },
  targets: { select: 'all' },
});
const delay = (at, until, name, delayMs) =>
  fault('delay-functions', at, until, { functions: [name], delayMs });

/** 0 if the process is not traced, or has ended. */
function tracerOf(pid: number): number {
  try {
    return Number(/TracerPid:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]);
  } catch {
    return 0;
  }
}

async function resultsOf(run) {
  const { stdout, stderr } = await run;
  expect(stdout, stdout + stderr).toContain('"results"');
  return JSON.parse(stdout).results;
}

describeWithEngine('delayed functions', () => {
  let project = null;
  beforeAll(async () => {
    project = await createRacyStore(engine(), temporaryFolder('racy'));
  });
  afterAll(() => project?.remove());

  /** Attaching also stops a thread, but only briefly. */
  async function heldServer(): Promise<number> {
    let looks = 0;
    return await vi.waitUntil(() => {
      const held = processesNaming(project.mark, undefined).find((pid) => stateOf(pid) === 't');
      looks = held === undefined ? 0 : looks + 1;
      return looks > 3 && held;
    }, PATIENCE);
  }

  describe.each(['process', 'docker'])('in %s', (runtime) => {
    const start = (plan, env = {}) => {
      const limitMs = Math.max(...plan.map(({ until }) => until)) + 500;
      const words = `run --runtime ${runtime} --rate 40 --seed 1 --time-limit ${limitMs}ms --json`;
      return project.ordeal([...words.split(' '), '--plan', JSON.stringify(plan)], env);
    };

    it('expose a lost write', async () => {
      const run = start([delay(100, 3_000, 'append_record', 400)], {
        MODE: 'racy',
        GOMAXPROCS: undefined,
      });
      const server = await vi.waitUntil(
        () => processesNaming(project.mark, undefined).find((pid) => tracerOf(pid) > 0),
        PATIENCE,
      );
      const variables = readFileSync(`/proc/${server}/environ`, 'utf8').split('\0');
      const { verdict, faults, checkers } = await resultsOf(run);
      expect(faults[0].evidence).toMatchObject({
        effective: true,
        measurements: { delayed: ['append_record'] },
      });
      expect([verdict, checkers['set-full'].verdict]).toEqual(['invalid', 'invalid']);
      expect(variables.find((one) => one.startsWith('GOMAXPROCS='))).toBe(
        `GOMAXPROCS=${Math.max(8, availableParallelism())}`,
      );
    });

    nightlyTest('leave no process held or traced if Ordeal is killed', async () => {
      const run = start([delay(100, 90_000, 'start_worker', 60_000)]);
      try {
        const server = await heldServer();
        const tracer = tracerOf(server);
        run.kill('SIGKILL');
        await vi.waitUntil(() => ['', 'Z'].includes(stateOf(tracer)), { timeout: 30_000 });
        expect(tracerOf(server)).toBe(0);
        // A container outlives Ordeal until `ordeal clean`.
        expect(stateOf(server)).toMatch(runtime === 'docker' ? /^[RS]$/ : /^[^tT]?$/);
      } finally {
        run.kill('SIGKILL');
        await run;
        const left = await findLeftovers(engine());
        await removeAll(
          engine(),
          left.filter((one) => one.run?.includes('racy-store')),
        );
      }
    });

    nightlyTest(
      'outlive a restart, and overlap a pause, a clock jump and a power loss',
      async () => {
        const results = await resultsOf(
          start([
            fault('kill', 500, 1_500),
            delay(1_000, 14_000, 'start_worker', 1_000),
            { ...fault('pause', 1_000, 7_000), moment: 'enters start_worker' },
            fault('clock', 7_500, 10_500, { type: 'jump', offsetMs: 60_000 }),
            fault('power', 11_000, 11_500, { unsynced: 'lost' }),
          ]),
        );
        expect([results.verdict, results.doubts]).toEqual(['valid', []]);
        expect(results.faults.filter(({ evidence }) => evidence.effective)).toHaveLength(5);
        expect(JSON.stringify(results)).not.toContain('tracer-failed');
      },
    );

    nightlyTest('are inconclusive with a misspelt name', async () => {
      const { verdict, doubts } = await resultsOf(start([delay(100, 1_500, 'apend_record', 20)]));
      expect(verdict).toBe('unknown');
      expect(doubts[0].text).toContain('no target has a function named apend_record');
    });

    nightlyTest('do not report the crash that follows the death of the tracer', async () => {
      const run = start([delay(100, 10_000, 'start_worker', 60_000)]);
      const tracer = tracerOf(await heldServer());
      expect(tracer).toBeGreaterThan(0);
      process.kill(tracer, 'SIGKILL');
      const { verdict, warnings } = await resultsOf(run);
      expect(verdict).toBe('unknown');
      expect(warnings.map(({ code }) => code)).toContain('tracer-failed');
    });
  });
});
