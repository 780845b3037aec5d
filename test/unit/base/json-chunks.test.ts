import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { writeJsonChunks } from '../../../src/base/json-chunks.ts';
import { scaled } from '../../support/tiers.ts';

function chunksOf(value) {
  const chunks = [];
  writeJsonChunks(value, (chunk) => chunks.push(chunk));
  expect(chunks.join('')).toBe(`${JSON.stringify(value, null, 2)}\n`);
  return chunks;
}

it('writes the same text as JSON.stringify', async () => {
  const anything = fc.anything({ withDate: true, withMap: true, withNullPrototype: true });
  await fc.assert(
    fc.property(anything, (value) => void chunksOf([{ value }, value])),
    { numRuns: scaled(2_000) },
  );
});

it('writes a long array in small chunks', () => {
  const faults = Array.from({ length: 2_000 }, (_, id) => ({ id, nodes: ['n1\n'] }));
  const lengths = chunksOf({ results: [{ faults }] }).map(({ length }) => length);
  expect(Math.max(...lengths)).toBeLessThan(34_000);
});
