// What is stored of a run whose cluster never came up, or was lost on the way.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EngineLostError, HarnessError, NodeError } from '../../../src/base/errors.ts';
import { readHistoryFile } from '../../../src/history/jsonl.ts';
import { runTest } from '../../../src/run/run.ts';
import { readStoredRun } from '../../../src/run/stored-run.ts';
import { wrapCluster } from '../../../src/runtime/abilities/wrap-cluster.ts';
import { DEFAULT_SIM_PROFILE } from '../../../src/runtime/sim/profile.ts';
import { createSimRuntime } from '../../../src/runtime/sim/sim-runtime.ts';
import type { Runtime } from '../../../src/runtime/types.ts';
import { partsOf } from '../../support/bundled.ts';
import { raftKvSpec, runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Runs a test in a runtime that fails to start; `seen` are the files that were there by then. */
async function failToStart(error: Error) {
  const spec = runSpec();
  const parts = partsOf(spec);
  const directory = temporaryFolder('start');
  const seen: string[] = [];
  const runtime: Runtime = {
    ...createSimRuntime({ profile: DEFAULT_SIM_PROFILE, keepLogs: false }),
    start: async () => {
      seen.push(...['test.json', 'plan.json'].filter((file) => existsSync(join(directory, file))));
      throw error;
    },
  };
  const signal = new AbortController().signal;
  const common = { ...parts, runtime, directory, signal, observer: {}, version: '0.0.0' };
  const outcome = await runTest(spec, common).catch((thrown: unknown) => thrown);
  return { seen, outcome, directory };
}

it('it can be seen before its cluster is started', async () => {
  const error = new NodeError({ message: 'n1 did not start' });
  const { seen, outcome } = await failToStart(error);
  expect(seen).toEqual(['test.json', 'plan.json']);
  expect(outcome).toBe(error);
});

it('where the engine was lost it is unknown, and says what to do', async () => {
  const error = new EngineLostError({ message: 'the engine is gone', hint: 'run `ordeal clean`' });
  const { directory } = await failToStart(error);
  expect(readStoredRun(directory).results).toMatchObject({
    verdict: 'unknown',
    doubts: [{ code: 'engine-lost', text: 'the engine is gone; run `ordeal clean`' }],
  });
});

it('an engine that is lost in the middle leaves a run that is unknown, with its history', async () => {
  const spec = raftKvSpec({ timeLimitMs: 5_000 });
  const parts = partsOf(spec);
  const directory = temporaryFolder('lost');
  const whole = createSimRuntime({ profile: DEFAULT_SIM_PROFILE, keepLogs: false });
  const runtime: Runtime = {
    ...whole,
    async start(...words) {
      const cluster = await whole.start(...words);
      const lost = new HarnessError({ message: 'inspecting n1: connect ECONNREFUSED' });
      const isLost = () => cluster.clock.now() > 3e9;
      const failing =
        (method) =>
        (...given) =>
          isLost() ? Promise.reject(lost) : method(...given);
      const { processes, links } = cluster;
      return wrapCluster(cluster, {
        nodeState: failing((node) => cluster.nodeState(node)),
        processes: {
          ...processes,
          kill: failing(processes.kill),
          restart: failing(processes.restart),
        },
        links: { ...links, setLinks: failing(links.setLinks) },
      });
    },
  };
  const signal = new AbortController().signal;
  const common = { ...parts, runtime, directory, signal, observer: {}, version: '0.0.0' };
  const { results } = await runTest(spec, common);
  expect(results.verdict).toBe('unknown');
  expect(results.doubts).toContainEqual({
    code: 'engine-lost',
    endedRun: true,
    text: 'inspecting n1: connect ECONNREFUSED',
  });
  expect(results.operations.ok).toBeGreaterThan(50);
  expect(readHistoryFile(join(directory, 'history.jsonl')).length).toBeGreaterThan(100);
});
