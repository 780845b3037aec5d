// How long job-runner takes to count or to sort a million records, for each way to spread keys over
// those who reduce them: `npx tsx bench/jobs.ts [RECORDS] [WORKERS]`.
//
// Time is that of the simulation, in which a record costs a worker a microsecond, and links carry a
// gigabit a second. How long the simulation itself takes is told apart: it does the work of all
// workers, one after the other.

import { expectedOf, type JobKind, wrongOutput } from '../checkers/jobs-output.ts';
import type { Json, JsonObject } from '../src/base/json.ts';
import { createRandom, type Random } from '../src/base/random.ts';
import { connectTo } from '../src/run/reach-node.ts';
import { DEFAULT_SIM_PROFILE } from '../src/runtime/sim/profile.ts';
import { createSimRuntime } from '../src/runtime/sim/sim-runtime.ts';
import { openJobClient } from '../systems/job-runner/client.ts';
import { jobRunner } from '../systems/job-runner/index.ts';
import { SORTS } from '../systems/job-runner/settings.ts';
import { wholeNumber, wordsOf } from './support/words.ts';

const [records = '1000000', workers = '8'] = wordsOf('[RECORDS] [WORKERS]');
const [recordCount, workerCount] = [wholeNumber(records), wholeNumber(workers)];
/** Several for each worker, so that who is done early can take another. */
const SPLITS = 4 * workerCount;
const WORDS = 50_000;
const POLL_MS = 5;

/** Numbers are spread evenly; of words some are much more frequent than others. */
function inputOf(kind: JobKind, random: Random): readonly (readonly Json[])[] {
  const record = (): Json =>
    kind === 'sort' ? random.uint32() : `w${Math.floor(WORDS ** random.float())}`;
  const size = (split: number): number =>
    Math.floor(((split + 1) * recordCount) / SPLITS) - Math.floor((split * recordCount) / SPLITS);
  return Array.from({ length: SPLITS }, (_, split) => Array.from({ length: size(split) }, record));
}

/** Simulated milliseconds from the submission of a job to its output, which is checked. */
async function run(kind: JobKind, sort: string): Promise<number> {
  const network = { ...DEFAULT_SIM_PROFILE.network, bytesPerSecond: 125e6 };
  const cluster = await createSimRuntime({ profile: { ...DEFAULT_SIM_PROFILE, network } }).start(
    {
      ...{ runId: 'jobs', system: 'job-runner', implementation: jobRunner.implementation },
      ...{ nodes: Array.from({ length: workerCount + 1 }, (_, at) => `n${at + 1}`), bugs: [] },
      ...{ options: { sort, recordUs: 1, stuckPermille: 0, patienceMs: 60_000 } },
      ...{ seed: 1, directory: '' },
    },
    new AbortController().signal,
  );
  const { clock, nodes } = cluster;
  const wait = (ms: number): Promise<void> =>
    new Promise((resolve) => void clock.setTimer(ms, resolve));
  await wait(1_000);
  const random = createRandom(1);
  const client = await openJobClient({
    ...{ process: 0, nodes, home: 'n1', clock, random: random.fork('client'), timeoutMs: 60_000 },
    asks: () => undefined,
    connect: (node) => connectTo(cluster, 'c0', node),
  });
  const input = inputOf(kind, random.fork('input'));
  const start = clock.now();
  await client.invoke({ f: 'submit', value: { id: 'job', kind, input } });
  for (;;) {
    const asked = await client.invoke({ f: 'result', value: { id: 'job' } });
    const { state, output } = (asked.type === 'ok' ? asked.value : {}) as JsonObject;
    if (state === 'done') {
      const tookMs = (clock.now() - start) / 1e6;
      const expected = expectedOf(kind, input) ?? new Map<Json, number>();
      const wrong = wrongOutput(kind, expected, output as readonly Json[]);
      if (wrong !== null) throw new Error(`the job ${wrong.what}`);
      await cluster.stop();
      return tookMs;
    }
    await wait(POLL_MS);
  }
}

const row = (cells: readonly string[]): string =>
  `${cells.map((cell, at) => (at < 2 ? cell.padEnd(12) : cell.padStart(12))).join('')}\n`;

process.stdout.write(`${recordCount} records, ${workerCount} workers, ${SPLITS} splits\n`);
process.stdout.write(row(['job', 'sort', 'simulated', 'processor']));
for (const kind of ['word-count', 'sort'] as const) {
  for (const sort of SORTS) {
    const before = process.cpuUsage();
    const tookMs = await run(kind, sort);
    const { user, system } = process.cpuUsage(before);
    const processor = `${((user + system) / 1e6).toFixed(1)} s`;
    process.stdout.write(row([kind, sort, `${tookMs.toFixed(0)} ms`, processor]));
  }
}
