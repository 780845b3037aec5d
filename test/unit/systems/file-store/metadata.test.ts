// The metadata by themselves: what cannot be done is refused with the reason, and changes nothing.

import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { Metadata, type MetadataCommand } from '../../../../systems/file-store/metadata.ts';

const CHUNKS_MAX = 2;
const holders = ['n1', 'n2', 'n3'];

function metadataAfter(...commands: readonly MetadataCommand[]): Metadata {
  const metadata = new Metadata(CHUNKS_MAX);
  for (const command of commands) {
    expect(metadata.apply(0, command as Json)).toEqual({ type: `${command.f}_ok` });
  }
  return metadata;
}

const create = (path: string, file: number): MetadataCommand => ({ f: 'create', path, file });
const extend = (path: string, last: number | null): MetadataCommand => ({
  ...{ f: 'extend', path, last, holders },
});

describe('what is refused', () => {
  it.each<[string, MetadataCommand]>([
    ['d/a exists', create('d/a', 3)],
    ['d/b exists', { f: 'rename', path: 'd/a', to: 'd/b' }],
    ['d/a exists', { f: 'rename', path: 'd/a', to: 'd/a' }],
    ['d/c does not exist', { f: 'rename', path: 'd/c', to: 'd/d' }],
    ['d/c does not exist', { f: 'delete', path: 'd/c' }],
    ['d/c does not exist', extend('d/c', null)],
    ['d/a has 2 chunks, and may have no more', extend('d/a', 2)],
  ])('%s', (text, command) => {
    const metadata = metadataAfter(
      ...[create('d/a', 1), create('d/b', 2), extend('d/a', null), extend('d/a', 1)],
    );
    const before = metadata.snapshot();
    expect(metadata.apply(0, command as Json)).toMatchObject({ type: 'error', text });
    expect(metadata.snapshot()).toEqual(before);
  });

  it('includes a look for what is not there', () => {
    expect(metadataAfter().locate('d/a')).toMatchObject({ text: 'd/a does not exist' });
  });
});

describe('a chunk', () => {
  it('is added once, however many find the last one full', () => {
    const metadata = metadataAfter(create('d/a', 1), extend('d/a', null), extend('d/a', null));
    expect(metadata.locate('d/a')).toMatchObject({ file: 1, chunks: [{ chunk: 1, holders: [] }] });
  });

  it('goes from one lease to the next, and only from the latest', () => {
    const metadata = metadataAfter(
      ...[create('d/a', 1), extend('d/a', null)],
      ...([{ f: 'begin', chunk: 1, version: 1 }] as const),
      ...([{ f: 'plan', chunk: 1, version: 1, holders: ['n2', 'n3'] }] as const),
      // Of somebody who knew no better.
      ...([{ f: 'plan', chunk: 1, version: 1, holders: ['n1'] }] as const),
      ...([{ f: 'begin', chunk: 1, version: 1 }] as const),
    );
    const next = { version: 2, holders: ['n2', 'n3'] };
    expect(metadata.chunks.get(1)).toEqual({ lease: { version: 1, holders }, next });
    metadata.apply(0, { f: 'begin', chunk: 1, version: 2 });
    expect(metadata.chunks.get(1)).toEqual({ lease: next, next: null });
  });

  it('goes with its file, under whatever name', () => {
    const metadata = metadataAfter(
      ...[create('d/a', 1), extend('d/a', null)],
      ...([{ f: 'rename', path: 'd/a', to: 'd/b' }] as const),
    );
    expect(metadata.locate('d/b')).toMatchObject({ file: 1, chunks: [{ chunk: 1 }] });
    const restored = new Metadata(CHUNKS_MAX);
    restored.restore(metadata.snapshot());
    restored.apply(0, { f: 'delete', path: 'd/b' });
    expect([...restored.chunks]).toEqual([]);
    expect([...metadata.chunks.keys()]).toEqual([1]);
  });
});
