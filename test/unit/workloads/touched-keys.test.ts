import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TouchedKeys } from '../../../workloads/touched-keys.ts';

it('lists the same keys as a set, in the same order', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 12 }), { size: 'medium' }), (numbers) => {
      const keys = numbers.map((number) => `k${number}`);
      const touched = new TouchedKeys();
      for (const key of keys) touched.add(key);
      expect(touched.slice(0, touched.length)).toEqual([...new Set(keys)]);
    }),
  );
});

it('refuses a key that it could not list again', () => {
  expect(() => new TouchedKeys().add('x1')).toThrow('keys are numbered');
});
