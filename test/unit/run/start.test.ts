// What is stored of a run whose cluster never came up, or was lost on the way.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  EngineLostError,
  HarnessError,
  InputError,
  NodeError,
  StuckNodeError,
} from '../../../src/base/errors.ts';
import { readHistoryFile } from '../../../src/history/jsonl.ts';
import { runTest } from '../../../src/run/run.ts';
import { readStoredRun } from '../../../src/run/stored/stored-run.ts';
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

describe('a run that ends early', () => {
  const mistake = new InputError({ message: 'the client has a bug' });
  const anomalies = [{ kind: 'lost', summary: 'lost', ops: [] }];

  /** Calls `act` after each success in `phase`. The checker always objects. */
  async function endIn(phase: string, act: (controls) => unknown, needsCompleteRun = true) {
    const spec = runSpec({ nodes: 1, nemesis: [], rate: 20, timeLimitMs: 500 });
    const { system, workload, nemeses } = partsOf(spec);
    const sim = createSimRuntime({ profile: DEFAULT_SIM_PROFILE, keepLogs: false });
    const check = () => ({ verdict: 'invalid', anomalies });
    const checkers = [{ name: 'custom', promise: null, needsCompleteRun, check }];
    const controls = { isReady: true, client: null, fail: null };
    let current = '';
    const { results } = await runTest(spec, {
      ...{ nemeses, directory: null, signal: new AbortController().signal, version: '0.0.0' },
      workload: { ...workload, create: (options) => ({ ...workload.create(options), checkers }) },
      system: {
        ...system,
        isReady: (statuses) => controls.isReady && system.isReady(statuses),
        openClient: (client) => system.openClient(Object.assign(controls, { client }).client),
      },
      runtime: {
        ...sim,
        start: async (...words) =>
          wrapCluster(await sim.start(...words), {
            onFailure: (fail) => Object.assign(controls, { fail }),
          }),
      },
      observer: {
        phase(name) {
          current = name;
        },
        op: ({ type }) => type === 'ok' && current === phase && act(controls),
      },
    });
    return [results.verdict, results.doubts[0]?.code];
  }

  it('confirms no loss if the cluster was not ready for the final reads', async () => {
    const unready = (controls) => Object.assign(controls, { isReady: false });
    expect(await endIn('main', unready)).toEqual(['unknown', 'no-recovery']);
    expect(await endIn('main', unready, false)).toEqual(['invalid', 'no-recovery']);
  });

  it('confirms no loss if a failure ended the final reads', async () => {
    const stuck = new StuckNodeError({ message: 'n1 is stuck' });
    expect(await endIn('final', ({ fail }) => fail(stuck))).toEqual(['unknown', 'node-stuck']);
  });

  it('reports a certain violation before a client bug, and otherwise the bug', async () => {
    const giveUp = ({ client }) => client.giveUp(mistake);
    expect(await endIn('main', giveUp, false)).toEqual(['invalid', 'client-misspoke']);
    await expect(endIn('main', giveUp)).rejects.toBe(mistake);
  });

  it('treats an error in a function of the config like a client bug', async () => {
    const breakReady = (controls) =>
      Object.defineProperty(controls, 'isReady', {
        get() {
          throw mistake;
        },
      });
    expect(await endIn('main', breakReady, false)).toEqual(['invalid', 'client-misspoke']);
    await expect(endIn('main', breakReady)).rejects.toBe(mistake);
  });

  it('has no verdict if the cluster was set up wrongly', async () => {
    await expect(endIn('main', ({ fail }) => fail(mistake), false)).rejects.toBe(mistake);
  });
});
