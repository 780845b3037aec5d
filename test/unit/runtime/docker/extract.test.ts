// Extracting images for the simulator.

import { readdirSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packTar, type TarEntry } from '../../../../src/runtime/docker/engine/tar.ts';
import { findForeignAddOn } from '../../../../src/runtime/docker/extract/add-ons.ts';
import {
  CACHE_BYTES_MAX,
  cachedImage,
} from '../../../../src/runtime/docker/extract/image-cache.ts';
import { unpack } from '../../../../src/runtime/docker/extract/unpack.ts';
import { projectWith } from '../../../support/project-files.ts';

const ALL = { isWanted: () => true, bytesMax: 100 };
const file = (path: string): TarEntry => ({ kind: 'text', path, mode: 0o644, content: path });

it('keeps every file and link inside the target', async () => {
  const folder = projectWith({});
  const archive = packTar([
    file('../a'),
    { kind: 'link', path: 'up', target: folder },
    file('up/b'),
    { kind: 'link', path: 'c', target: '../a' },
  ]);
  await unpack(archive, join(folder, 'root'), ALL);
  expect(readdirSync(folder)).toEqual(['root']);
  expect(readFileSync(join(folder, 'root/c'), 'utf8')).toBe('../a');
});

it('leaves nothing of an image that is too large', async () => {
  const cache = projectWith({});
  const fill = (root: string) => unpack(packTar([file('abc')]), root, { ...ALL, bytesMax: 2 });
  await expect(cachedImage(cache, 'a', fill)).rejects.toThrow();
  expect(readdirSync(cache)).toEqual([]);
});

it('evicts only the images that are not in use', async () => {
  const cache = projectWith({ 'unused/package.json': '{"bytes": 1}' });
  utimesSync(join(cache, 'unused'), 1, 1);
  for (const id of ['a', 'b'])
    await cachedImage(cache, id, async () => ({ bytes: CACHE_BYTES_MAX, addOns: [] }));
  expect(readdirSync(cache).sort()).toEqual(['a', 'b']);
});

it('finds a package whose only add-on needs musl', () => {
  const header = `${'\x7fELF'.padEnd(18)}>`;
  const path = '/node_modules/a/a.node';
  expect(findForeignAddOn(projectWith({ [path]: `${header}libc.musl-x86_64` }), [path])).toBe(path);
});
