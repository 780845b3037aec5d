import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { WorkerPool } from '../../../src/base/worker-pool.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const source = join(temporaryFolder('worker-pool'), 'thread.mjs');
writeFileSync(
  source,
  `import { parentPort, threadId, workerData } from 'node:worker_threads';
let jobs = 0;
parentPort.on('message', (job) => {
  if (job === 'throw') throw new Error('thrown in the thread');
  if (job === 'exit') process.exit(3);
  if (job !== 'hang') parentPort.postMessage({ job, threadId, workerData, jobs: ++jobs });
});
`,
);

function poolOf(threads) {
  const pool = new WorkerPool(pathToFileURL(source), threads, { workerData: 'shared' });
  onTestFinished(() => pool.close());
  return pool;
}

it('runs queued jobs in order, and a thread keeps its state', async () => {
  const pool = poolOf(1);
  expect(await Promise.all(['a', 'b', 'c'].map((job) => pool.run(job)))).toMatchObject([
    { job: 'a', jobs: 1, workerData: 'shared' },
    { job: 'b', jobs: 2 },
    { job: 'c', jobs: 3 },
  ]);
});

it('starts as many threads as it may, and no more', async () => {
  const pool = poolOf(2);
  const results = await Promise.all([1, 2, 3, 4, 5].map((job) => pool.run(job)));
  expect(results.map(({ job }) => job)).toEqual([1, 2, 3, 4, 5]);
  expect(new Set(results.map(({ threadId }) => threadId)).size).toBe(2);
});

it('fails only the job whose thread crashed, and starts a new thread for the next', async () => {
  const pool = poolOf(1);
  expect(
    await Promise.allSettled(['throw', 'exit', 'a'].map((job) => pool.run(job))),
  ).toMatchObject([
    { reason: { message: 'thrown in the thread' } },
    { reason: { message: 'the worker thread exited with code 3' } },
    { value: { job: 'a', jobs: 1 } },
  ]);
});

it('cancels the running and queued jobs of an aborted signal, and no others', async () => {
  const pool = poolOf(1);
  const controller = new AbortController();
  const { signal } = controller;
  const [first, ...rest] = [
    pool.run('a'),
    pool.run('hang', signal),
    pool.run('b', signal),
    pool.run('c'),
  ];
  await first;
  await new Promise(setImmediate);
  controller.abort();
  expect(await Promise.all(rest)).toMatchObject([null, null, { job: 'c', jobs: 1 }]);
});

it('cancels running, queued and later jobs when it is closed', async () => {
  const pool = poolOf(1);
  const [first, ...rest] = ['a', 'hang', 'b'].map((job) => pool.run(job));
  await first;
  await new Promise(setImmediate);
  await pool.close();
  expect(await Promise.all([...rest, pool.run('c')])).toEqual([null, null, null]);
});
