// The bundled file-store in virtual time, with the whole run around it.

import { expect } from 'vitest';
import type { Op } from '../../src/history/types.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { fileStore } from '../../systems/file-store/index.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { slowTest } from '../support/tiers.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  runSpec({ system: 'file-store', workload: 'files', timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

slowTest('files that are full take no more records, and keep those that they have', async () => {
  const options = { chunkRecords: 2, chunksMax: 2 };
  const errors = new Set<string | undefined>();
  const observer = { op: ({ error }: Op) => errors.add(error?.text) };
  const spec = specOf({ options, rate: 200, keys: 1 });
  const { results } = await simulate(spec, { observer });
  expect(results.verdict).toBe('valid');
  expect(errors).toContain('k1/a has 2 chunks, and may have no more');
});

findsPlantedBugs(fileStore, specOf);
