// The final reads and the retired clients of runs with many keys and many timeouts.

import { describe, expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { phases } from '../../../src/generator/phases.ts';
import type { Op } from '../../../src/history/types.ts';
import { runTest } from '../../../src/run/run.ts';
import type { RunSpec } from '../../../src/run/types.ts';
import type { Servers } from '../../../src/runtime/abilities/servers.ts';
import { wrapCluster } from '../../../src/runtime/abilities/wrap-cluster.ts';
import { createSimRuntime } from '../../../src/runtime/sim/sim-runtime.ts';
import type { ClusterAbilities } from '../../../src/runtime/types.ts';
import type { ClientContext, Completion, Invocation } from '../../../src/system/system.ts';
import { finalReads } from '../../../workloads/final-reads.ts';
import { echo } from '../../simulation/support/programs.ts';
import { partsOf } from '../../support/bundled.ts';
import { runSpec } from '../../support/run-spec.ts';

const error = { code: 'unavailable', text: 'unavailable' };

/** Returns null to let a correct counter answer. */
type Interfere = (
  op: Invocation & ClientContext & { isFinal: boolean },
) => Promise<Completion | null>;

async function runCounters(
  settings: Partial<RunSpec>,
  interfere: Interfere,
  abilities: Partial<ClusterAbilities> = {},
  wrapFinal = undefined,
  system = {},
) {
  const spec = runSpec({
    system: 'sharded-counter',
    workload: 'counter',
    nodes: 1,
    operationsPerKeyMax: 1,
    ...settings,
  });
  const parts = partsOf(spec);
  const simulator = createSimRuntime();
  const totals = new Map<unknown, number>();
  const [main, final]: [Op[], Op[]] = [[], []];
  let isFinal = false;
  const { results } = await runTest(spec, {
    ...parts,
    workload:
      wrapFinal === undefined
        ? parts.workload
        : {
            ...parts.workload,
            create(options) {
              const work = parts.workload.create(options);
              return { ...work, final: () => wrapFinal(work.final()) };
            },
          },
    system: {
      ...parts.system,
      ...system,
      implementation: { kind: 'program', create: echo },
      invariants: [],
      status: async () => ({ role: 'up', leader: null, details: {} }),
      isReady: () => true,
      openClient: async (context) => ({
        async invoke(op) {
          const completion = await interfere({ ...op, ...context, isFinal });
          if (completion !== null) return completion;
          const value = (totals.get(op.key) ?? 0) + Number(op.value ?? 0);
          totals.set(op.key, value);
          return op.f === 'read' ? { type: 'ok', value } : { type: 'ok' };
        },
        close: () => undefined,
      }),
    },
    runtime: {
      ...simulator,
      start: async (...args) => wrapCluster(await simulator.start(...args), abilities),
    },
    observer: {
      phase(name) {
        isFinal = name === 'final';
      },
      op: (op) => void (isFinal ? final : main).push(op),
    },
    directory: null,
    signal: new AbortController().signal,
    version: '0.0.0',
  });
  return { results, main, final };
}

describe('final reads', () => {
  const slowly: Interfere = async ({ isFinal, clock }) => {
    if (isFinal) await sleep(clock, 1_500);
    return null;
  };

  it('cover every key, even if that takes longer than their time limit', async () => {
    const { results, main, final } = await runCounters({ timeLimitMs: 4_000 }, slowly);
    const read = final.filter(({ type }) => type === 'ok').map(({ key }) => key);
    expect(read).toEqual([...new Set(main.map(({ key }) => key))]);
    expect(final.at(-1)?.time).toBeGreaterThan(50e9);
    expect(results.verdict).toBe('valid');
  });

  it('end when they no longer make progress', async () => {
    const { results } = await runCounters({ timeLimitMs: 2_000 }, async (op) => {
      await slowly(op);
      return op.isFinal && op.key === 'k7' ? { type: 'fail', error } : null;
    });
    const text = 'the final reads did not finish within 60 s';
    expect(results.doubts).toEqual([{ code: 'final-reads-failed', text }]);
  });

  it.each([
    [Infinity, 'invalid'],
    [30e9, 'valid'],
  ])('with recoverWithin and a key that fails until %d ns are %s', async (until, verdict) => {
    const { results } = await runCounters(
      { timeLimitMs: 2_000, operationsPerKeyMax: 200 },
      async ({ isFinal, key, clock }) =>
        isFinal && key === 'k1' && clock.now() < until ? { type: 'fail', error } : null,
      {},
      undefined,
      { clientNodes: (nodes) => nodes, recovery: { isApplication: false, withinMs: 50_000 } },
    );
    expect(results.verdict, JSON.stringify(results.doubts)).toBe(verdict);
  });

  it('are not dropped silently inside another generator', async () => {
    const failing = async ({ isFinal, key }) =>
      isFinal && key === 'k7' ? { type: 'fail', error } : null;
    const { results } = await runCounters({ timeLimitMs: 500 }, failing, {}, (reads) =>
      phases(reads, finalReads([])),
    );
    const text = '1 final read did not succeed in 100 attempts';
    expect(results.doubts).toEqual([{ code: 'final-reads-failed', text }]);
  });

  it.each([500, 2_000])(
    'are inconclusive if a key always fails at once (%i ms)',
    async (timeLimitMs) => {
      const { results } = await runCounters({ timeLimitMs }, async ({ isFinal, key }) =>
        isFinal && key === 'k7' ? { type: 'fail', error } : null,
      );
      const text = '1 final read did not succeed in 100 attempts';
      expect(results.doubts).toEqual([{ code: 'final-reads-failed', text }]);
    },
  );
});

it('forgets clients a minute after their retirement, except one that went on sending', async () => {
  const lastSent = new Map<string, number>();
  const ages = new Map<string, number>();
  let now = 0;
  const servers: Partial<Servers> = {
    lastSent,
    forgetClients(clients) {
      for (const client of clients) {
        ages.set(client, now - (lastSent.get(client) as number));
        lastSent.delete(client);
      }
    },
  };
  const { results } = await runCounters(
    { timeLimitMs: 130_000, rate: 12, operationsPerKeyMax: 200 },
    async ({ isFinal, process, clock }) => {
      now = clock.now();
      lastSent.set(`c${process}`, process === 3 ? now + 2e9 : now);
      return isFinal ? null : { type: 'info', error };
    },
    { servers: servers as Servers },
  );
  expect(ages.size).toBeGreaterThan(500);
  expect(Math.min(...ages.values())).toBeGreaterThanOrEqual(60e9);
  expect(['c2', 'c3'].map((client) => ages.has(client))).toEqual([true, false]);
  expect(results.doubts).toContainEqual({
    code: 'client-went-on',
    text: expect.stringMatching(/^process 3 was still sending 2.*connection$/),
  });
});
