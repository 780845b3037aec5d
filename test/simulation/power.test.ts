// Power loss in simulation.

import { expect, it } from 'vitest';
import { createRandom } from '../../src/base/random.ts';
import type { Op } from '../../src/history/types.ts';
import type { CreateProgram } from '../../src/node/types.ts';
import { bundled } from '../../src/registry/registry.ts';
import { signatureOf } from '../../src/run/findings/signature.ts';
import { DiskFile } from '../../src/runtime/sim/disk-file.ts';
import { simulate } from '../../src/search/simulate.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { createRaftKv } from '../../systems/raft-kv/node.ts';
import { runSpec } from '../support/run-spec.ts';

const fault = { id: 'f1', at: 500, until: 1_000, targets: { select: 'all' } } as const;
const specWith = (params: object, kind = 'power') =>
  runSpec({ nodes: 3, timeLimitMs: 2_000, plan: [{ ...fault, kind, params }] });

it.each(['lost', 'partial', 'torn'])(
  'raft-kv tolerates %s, deterministically',
  async (unsynced) => {
    const run = async (): Promise<Op[]> => {
      const history: Op[] = [];
      const observer = { op: (op: Op) => void history.push(op) };
      const { results } = await simulate(specWith({ unsynced }), { registry: bundled, observer });
      expect(results).toMatchObject({
        verdict: 'valid',
        checkers: { restart: { verdict: 'valid' } },
      });
      return history;
    };
    expect(await run()).toEqual(await run());
  },
);

it('keeps whole writes unless it tears them', () => {
  const random = createRandom(1);
  const survivors = (tears: boolean) =>
    Array.from({ length: 60 }, () => {
      const file = new DiskFile();
      for (const text of ['ab', 'cd']) file.change({ type: 'append', text });
      file.crash(random, tears);
      return file.live?.read() ?? '';
    });
  expect(new Set(survivors(false))).toEqual(new Set(['', 'ab', 'abcd']));
  expect(survivors(true)).toContain('abc');
});

it('reports a program that cannot start again, once', async () => {
  const run = async (invariants: NonNullable<typeof raftKv.invariants>) => {
    let starts = 0;
    const create: CreateProgram = (env) => {
      if (++starts > 3) throw new Error('bad record');
      return createRaftKv(env);
    };
    const system = { ...raftKv, invariants, implementation: { kind: 'program', create } as const };
    const registry = { ...bundled, systems: new Map([[system.name, system]]) };
    return (await simulate(specWith({ unsynced: 'torn' }), { registry })).results;
  };
  expect(signatureOf(await run([]))).toBe('restart/exit-on-own-data');
  const ofExits = () => ({ summary: 'a node exited', nodes: [] });
  expect(signatureOf(await run([{ name: 'starts', promise: 'It starts.', ofExits }]))).toBe(
    'inside/starts',
  );
});

it.each([
  { type: 'read-error', percent: 5 },
  { type: 'full', files: ['*.wal'] },
])('refuses %j', async (params) => {
  await expect(simulate(specWith(params, 'disk'), { registry: bundled })).rejects.toThrow(
    'files of servers',
  );
});
