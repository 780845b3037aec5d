// A cached digest is used only while no file can have changed.

import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { DigestCache } from '../../../src/software/digest-cache.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['the same change time', 1, 1, true],
  ['another change time', 1, 2, false],
  ['a change time that is too recent', Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER, false],
])('for a file with %s', (_, firstMs, secondMs, isCached) => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder('cache'));
  const directory = temporaryFolder('packages');
  const path = join(directory, 'addon.node');
  const digestOf = (content: string, ctimeMs: number): string => {
    writeFileSync(path, content);
    // Only the digests of large inputs are saved.
    const stats = Object.assign(statSync(path), { ctimeMs, mtimeMs: 0, size: 2 ** 24 });
    const cache = new DigestCache(directory);
    const digest = cache.digestOf([{ path, stats }]);
    cache.save();
    return digest;
  };
  expect(digestOf('a', firstMs) === digestOf('b', secondMs)).toBe(isCached);
});
