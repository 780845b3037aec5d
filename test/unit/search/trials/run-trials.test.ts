// Parallel trials, on fake clusters.

import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { runTrials, trialCapacity, trialJobs } from '../../../../src/search/trials/run-trials.ts';
import { raftKvSpec } from '../../../support/run-spec.ts';

const spec = raftKvSpec({ runtime: 'process' });

/** Only the first `ending` runs end by themselves. */
function clusters(ending: number) {
  const counts = { begun: 0, running: 0, peak: 0 };
  const perform = async (_, { observer, signal }) => {
    counts.peak = Math.max(counts.peak, ++counts.running);
    observer.phase('main');
    await (++counts.begun <= ending ? setImmediate() : once(signal, 'abort'));
    counts.running--;
    signal.throwIfAborted();
    return { results: { doubts: [] } };
  };
  return { counts, perform, jobs: 3, times: 7, signal: new AbortController().signal };
}

it('runs a spec the requested number of times, on a limited number of clusters', async () => {
  const options = clusters(7);
  expect(await runTrials(spec, options)).toHaveLength(7);
  expect(options.counts).toEqual({ begun: 7, running: 0, peak: 3 });
});

it('runs a cluster alone if it does not fit twice', async () => {
  const options = clusters(7);
  const found = { size: { memoryBytes: 4e9, cores: 0 }, host: { cores: 2, freeBytes: 7e9 } };
  await runTrials(spec, { ...options, meter: async () => found });
  expect(options.counts).toEqual({ begun: 7, running: 0, peak: 1 });
});

it('measures a cluster if only its assumed memory limits the jobs', async () => {
  const host = { cores: 2, freeBytes: 3e9 };
  const runtime = { name: 'process' };
  expect(trialCapacity(spec, null, runtime, { ...host, freeBytes: 1e10 })).toEqual({ jobs: 4 });
  expect(trialCapacity(spec, 1, runtime, host)).toEqual({ jobs: 1 });
  const capacity = trialCapacity(spec, null, runtime, host);
  expect(capacity).toEqual({ jobs: 1, jobsMax: 4, meter: expect.any(Function) });
  const small = { size: { memoryBytes: 1e8, cores: 0 }, host };
  for (const [found, peak] of [
    [small, 4],
    [null, 1],
  ]) {
    const options = clusters(7);
    await runTrials(spec, { ...options, ...capacity, meter: async () => found });
    expect(options.counts.peak).toBe(peak);
  }
});

it('cancels the other runs at an early stop or an interruption', async () => {
  const user = new AbortController();
  for (const stop of [
    { isEnough: () => true },
    { signal: user.signal, onTrial: () => user.abort() },
  ]) {
    const options = clusters(1);
    expect(await runTrials(spec, { ...options, ...stop })).toHaveLength(1);
    expect(options.counts).toEqual({ begun: 3, running: 0, peak: 3 });
  }
});

it('stops all clusters before it throws', async () => {
  const options = clusters(1);
  const onTrial = () => {
    throw new TypeError('a bug');
  };
  await expect(runTrials(spec, { ...options, onTrial })).rejects.toThrow('a bug');
  expect(options.counts.running).toBe(0);
});

it('never runs in parallel on an attached system', () => {
  expect([trialJobs(spec, 3), trialJobs({ ...spec, runtime: 'attach' }, 3)]).toEqual([3, 1]);
  const pods = { ...spec, runtime: 'kubernetes' } as const;
  expect([trialJobs(pods), trialJobs(pods, 3)]).toEqual([1, 3]);
});
