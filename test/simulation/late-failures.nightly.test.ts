// Failures that only the end of a run shows: what was lost, and what never arrived. They are
// explained and cut down like any other, though what a checker names of them says less.

import { expect, test } from 'vitest';
import { makePlan } from '../../src/faults/plan/make-plan.ts';
import { bundled } from '../../src/registry/registry.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { signatureOf } from '../../src/run/findings/signature.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { DEFAULT_SIM_PROFILE } from '../../src/runtime/sim/profile.ts';
import { searchOrigin } from '../../src/search/origin/search-origin.ts';
import { specOfBug } from '../../src/search/selftest.ts';
import { observe } from '../../src/search/shrink/observe.ts';
import { shrink } from '../../src/search/shrink/shrink.ts';
import { sizeOf } from '../../src/search/shrink/size.ts';
import { writtenOut } from '../../src/search/shrink/written-out.ts';
import { nodeNames } from '../../src/system/node-names.ts';
import type { System } from '../../src/system/system.ts';
import { checkpointPipeline } from '../../systems/checkpoint-pipeline/index.ts';
import { fileStore } from '../../systems/file-store/index.ts';
import { gossip } from '../../systems/gossip/index.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { partsOf, simulate } from '../support/bundled.ts';
import { slowTest } from '../support/tiers.ts';

const { signal } = new AbortController();

/** The first short and quiet run in which clients see this bug, with its plan written out. */
async function failureOf(system: System, name: string) {
  const bug = system.bugs.find((each) => each.name === name) ?? expect.fail();
  for (let seed = 1; seed <= bug.seedsMax; seed++) {
    const small = { timeLimitMs: 6_000, rate: 20, concurrency: 5 };
    const drawn = { ...specOfBug(usualSpec(system, 'sim', seed), bug), ...small };
    const plan = makePlan(drawn, { ...partsOf(drawn), nodes: nodeNames(drawn), intensity: null });
    const spec: RunSpec = { ...drawn, plan, invariants: false };
    const observed = (await observe(spec, bundled, signal)) ?? expect.fail();
    const signature = signatureOf(observed.results);
    if (signature !== null) return { spec, plan, signature, ...observed };
  }
  return expect.fail(`${name} is not found`);
}

async function smallest(failure: Awaited<ReturnType<typeof failureOf>>): Promise<RunSpec> {
  const { spec } = await shrink({
    spec: writtenOut(failure.spec, failure),
    signature: failure.signature,
    ...{ jobs: 1, attemptsMax: 400, signal },
    run: async (candidate) => signatureOf((await simulate(candidate)).results),
    observe: (candidate) => observe(candidate, bundled, signal),
  });
  return spec;
}

test('what was lost is put down to the fault that came after it was acknowledged', async () => {
  const failure = await failureOf(checkpointPipeline, 'offset-late');
  expect(failure.signature).toBe('delivery/lost-element');
  const options = { registry: bundled, jobs: 1, signal };
  // Several faults lose elements, so the first is necessary only without the others.
  const [cause] = (await searchOrigin(failure, options)).causes;
  expect(cause).toMatchObject({ what: { kind: 'redundant-fault' }, without: { hits: 0 } });
  const keeping = (isKept) => ({ ...failure.spec, plan: failure.plan.filter(isKept) });
  const others = await simulate(keeping(({ id }) => id !== cause.what.id));
  expect(signatureOf(others.results)).toBe(failure.signature);
  const alone = { ...failure, spec: keeping(({ id }) => id === cause.what.id) };
  expect((await searchOrigin(alone, options)).causes).toMatchObject([
    { what: { kind: 'fault', id: cause.what.id }, without: { hits: 0 } },
  ]);
});

slowTest('a write that was applied twice is attributed to its duplicate', async () => {
  const takes = (ms: number) => ({ type: 'constant', ms });
  const write = (at, thread, value) => ({ at, thread, f: 'write', key: 'k5', value });
  const params = { actions: [], roundMs: 1_000, withholdPercent: 0, copies: true };
  const spec = {
    ...usualSpec(raftKv, 'sim', 37),
    ...{ nodes: 1, concurrency: 2, timeLimitMs: 21, bugs: ['no-dedup'], invariants: false },
    nemesis: ['hold'],
    plan: [{ id: 'f1', at: 0, until: 21, kind: 'hold', targets: { select: 'all' }, params }],
    profile: {
      ...DEFAULT_SIM_PROFILE,
      boot: takes(50),
      disk: { ...DEFAULT_SIM_PROFILE.disk, syncLatency: takes(0) },
    },
    script: {
      main: [write(0, 1, 4), write(20e6, 0, 5)],
      final: [{ at: 0, thread: 0, f: 'read', key: 'k5' }],
    },
  };
  const failure = { spec, signature: 'linearizable/nonlinearizable' };
  const origin = await searchOrigin(failure, { registry: bundled, jobs: 1, signal });
  expect(origin?.causes.map(({ what }) => what)).toMatchObject([
    { kind: 'fault', id: 'f1' },
    { kind: 'message', type: 'write', src: 'c1', arrival: { kind: 'duplicated' } },
  ]);
});

test('the smallest run in which something never arrives still waits for it', async () => {
  const failure = await failureOf(gossip, 'no-refutation');
  expect(failure.signature).toBe('convergence/not-converged');
  const spec = await smallest(failure);
  expect(sizeOf(spec).operations).toBeLessThanOrEqual(12);
  expect(spec.script?.final[0]?.at).toBeGreaterThan(9e9);
  expect((await simulate({ ...spec, bugs: [] })).results.verdict).not.toBe('invalid');
});

test('the smallest run without progress asks for nothing that a right system refuses', async () => {
  const failure = await failureOf(fileStore, 'no-re-replication');
  expect(failure.signature).toBe('liveness/no-progress');
  const spec = await smallest(failure);
  expect(sizeOf(spec).operations).toBeLessThanOrEqual(12);
  expect((await simulate({ ...spec, bugs: [] })).results.verdict).not.toBe('invalid');
});
