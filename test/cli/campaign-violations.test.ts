// Every violation that a cell finds reaches the gate.

import { expect, it } from 'vitest';
import { hunt } from '../../src/campaign/hunt.ts';
import { createCellMaker } from '../../src/cli/campaign/cells.ts';
import { map } from '../../src/generator/map.ts';
import { bundled } from '../../src/registry/registry.ts';
import { planHunt } from '../../src/spec/plan-hunt.ts';
import type { Workload } from '../../workloads/workload.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';

const context = { registry: bundled, version: '1.0.0', corpus: null };

nightlyTest('a hunt keeps a run whose new violation is not its first', async () => {
  const request = {
    system: 'two-phase-commit',
    workload: 'atomic-commit',
    bugs: ['unilateral-abort'],
  };
  const { first } = planHunt({ ...request, timeLimitMs: 3_000, rate: 30 }, bundled, 0);
  const stop = new AbortController();
  const signatures: unknown[] = [];
  const hunting = hunt(
    { ...first, timeMs: 600_000 },
    {
      ...context,
      signal: stop.signal,
      found(_, { signature }) {
        if (signatures.push(signature) === 2) stop.abort();
      },
    },
  );
  await expect(hunting).rejects.toThrow('interrupted');
  // The second run also has a partial effect.
  expect(signatures).toEqual(Array(2).fill('atomic-commit/split-decision'));
});

it('an interrupted run in real time keeps its violation', async () => {
  const stop = new AbortController();
  const register = bundled.workloads.get('register')!;
  const anomalies = [{ kind: 'always', summary: 'wrong', ops: [] }];
  const workload: Workload = {
    ...register,
    create: (options) => ({
      ...register.create(options),
      checkers: [
        {
          name: 'strict',
          promise: 'None.',
          needsCompleteRun: false,
          check: () => ({ verdict: 'invalid', anomalies }),
        },
      ],
      generator: map((op) => {
        setImmediate(() => stop.abort());
        return op;
      }, register.create(options).generator),
    }),
  };
  const registry = { ...bundled, workloads: new Map([['register', workload]]) };
  const spec = runSpec({ runtime: 'process', nodes: 1, nemesis: [], timeLimitMs: 60_000 });
  const cell = { id: 'x', spec, expect: 'valid', known: [] } as const;
  const ignore = () => undefined;
  const maker = await createCellMaker([cell], {
    ...context,
    registry,
    defaulted: new Set(),
    note: ignore,
  });
  const end = await maker
    .perform(cell, temporaryFolder('cell'), stop.signal, ignore)
    .finally(maker.close);
  expect(end).toMatchObject({
    verdict: 'invalid',
    doubts: expect.arrayContaining(['interrupted']),
  });
});
