// Failures that only the end of a run shows: what was lost, and what never arrived. They are
// explained and cut down like any other, though what a checker names of them says less.

import { expect, test } from 'vitest';
import { makePlan } from '../../src/faults/plan/make-plan.ts';
import { bundled } from '../../src/registry/registry.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { signatureOf } from '../../src/run/signature.ts';
import type { RunSpec } from '../../src/run/types.ts';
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
import { partsOf, simulate } from '../support/bundled.ts';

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
  const origin = await searchOrigin(failure, { registry: bundled, jobs: 1, signal });
  expect(origin?.causes).toMatchObject([{ what: { kind: 'fault' }, without: { hits: 0 } }]);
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
