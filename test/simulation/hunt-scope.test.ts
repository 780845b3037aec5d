// Mistakes that only the variants and the per-node reads of a hunt expose, and mistakes that a
// node's own bookkeeping hides from invariants.

import { describe, expect, it } from 'vitest';
import type { Body, CreateProgram, NodeEnv } from '../../src/node/types.ts';
import { registryFor } from '../../src/registry/open.ts';
import { bundled } from '../../src/registry/registry.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { DEFAULT_SIM_PROFILE } from '../../src/runtime/sim/profile.ts';
import { simulate } from '../../src/search/simulate.ts';
import { simulateSeed, specOfSeed } from '../../src/search/simulate-seed.ts';
import { planHunt } from '../../src/spec/plan-hunt.ts';
import type { TestRequest } from '../../src/spec/request.ts';
import { dualWriteProject } from '../support/dual-write.ts';
import { runSpec } from '../support/run-spec.ts';
import { nightlyTest, slowDescribe, slowTest } from '../support/tiers.ts';

type Mistake = (create: CreateProgram) => CreateProgram;

/** The anomalies of a short run without faults, as `checker/kind`. */
async function anomalies(
  name: string,
  mistake: Mistake,
  more: Partial<RunSpec> = {},
): Promise<readonly string[]> {
  const system = bundled.systems.get(name);
  if (system?.implementation.kind !== 'program') throw new Error(`${name} is not a node program`);
  const implementation = {
    ...system.implementation,
    create: mistake(system.implementation.create),
  };
  const registry = { ...bundled, systems: new Map([[name, { ...system, implementation }]]) };
  const [workload = ''] = system.workloads;
  const spec = runSpec({
    system: name,
    workload,
    nodes: system.nodes.default,
    nemesis: [],
    timeLimitMs: 1_000,
    ...more,
  });
  const { results } = await simulate(spec, { registry });
  return Object.entries(results.checkers).flatMap(([checker, result]) =>
    result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => `${checker}/${kind}`) : [],
  );
}

function misreading(change: (body: Body, env: NodeEnv) => Body): Mistake {
  return (create) => (env) => {
    const program = create(env);
    return {
      start: () => program.start(),
      receive: (message) => program.receive({ ...message, body: change(message.body, env) }),
    };
  };
}

function sampled(request: TestRequest, isHunt = true): readonly RunSpec[] {
  const { first } = planHunt(request, bundled, 1);
  return Array.from({ length: 60 }, (_, seed) =>
    specOfSeed({ ...first, isHunt, spec: { ...first.spec, seed } }, bundled),
  );
}

describe('variants', () => {
  it('are sampled by hunts only', () => {
    const workloads = (isHunt: boolean) =>
      new Set(sampled({ system: 'raft-kv' }, isHunt).map(({ workload }) => workload));
    expect(workloads(true)).toEqual(new Set(['register', 'append', 'json-kv']));
    expect(workloads(false)).toEqual(new Set(['register', 'append']));
  });

  it('are checked against their own guarantees', () => {
    const pairs = sampled({ system: 'zab-kv' }).map(({ options, settings }) =>
      [options['reads'], settings?.consistency].join(),
    );
    expect(new Set(pairs)).toEqual(new Set([',', 'local,sequential']));
  });

  it('keep a workload that the user chose', () => {
    const specs = sampled({ system: 'zab-kv', workload: 'watch' });
    expect(new Set(specs.map(({ workload }) => workload))).toEqual(new Set(['watch']));
  });
});

describe('with invariants off', () => {
  const hunted = {
    workload: 'json-kv',
    nodeReads: true,
    liveness: 'core',
    invariants: false,
  } as const;

  it('a correct store passes', async () => {
    expect(await anomalies('raft-kv', (create) => create, hunted)).toEqual([]);
  });

  it('json-kv detects a delete without effect', async () => {
    const mistake = misreading((body) =>
      body.type === 'delete' ? { ...body, key: 'other' } : body,
    );
    expect(await anomalies('raft-kv', mistake, hunted)).toContainEqual(
      expect.stringMatching(/^linearizable/),
    );
  });

  slowTest('only node-reads detects a node that refuses all reads', async () => {
    const mistake = misreading((body, { id }) =>
      id === 'n2' && body.type === 'read' ? { ...body, key: null } : body,
    );
    expect(await anomalies('raft-kv', mistake, hunted)).toEqual(['node-reads/read-not-served']);
  });
});

slowDescribe('a node that syncs without having written its record', () => {
  slowTest.each([
    ['two-phase-commit', 'commit-on-disk-first', '"decision"'],
    ['two-phase-commit', 'promises-before-commit', '"prepare"'],
    ['paxos-kv', 'chosen-on-disks', '"vote"'],
    ['primary-backup', 'answered-on-disks', '{"operation"'],
    ['quorum-register', 'told-at-quorum', '"stamp"'],
    ['ring-kv', 'told-at-owners', '"stamp"'],
    ['redlock', 'lock-at-majority', '"until"'],
  ])('in %s violates %s', async (system, invariant, word) => {
    const kept = (text: string): string => (text.includes(word) ? '' : text);
    const mistake: Mistake = (create) => (env) =>
      create({
        ...env,
        storage: {
          read: (file) => env.storage.read(file),
          append: (file, text) => env.storage.append(file, kept(text)),
          replace: (file, text) => env.storage.replace(file, kept(text)),
          remove: (file) => env.storage.remove(file),
          sync: () => env.storage.sync(),
        },
      });
    expect(await anomalies(system, mistake, { timeLimitMs: 3_000, rate: 20 })).toContain(
      `inside/${invariant}`,
    );
  });
});

nightlyTest('drops a storage fault if no volume is written', { timeout: 240_000 }, async () => {
  const registry = await registryFor(['orders'], `${dualWriteProject(['/data'])}/ordeal.yaml`);
  const { first } = planHunt({ system: 'orders', rate: 5 }, registry, 1);
  const spec = { ...first.spec, nemesis: ['disk', 'clock'], profile: DEFAULT_SIM_PROFILE };
  const job = { ...first, spec, returnsSpec: true };
  expect((await simulateSeed({ ...job, open: [] }, registry)).verdict).toBe('unknown');
  expect(await simulateSeed(job, registry)).toMatchObject({
    verdict: 'valid',
    spec: { nemesis: ['clock'] },
  });
});
