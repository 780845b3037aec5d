// What survives a power loss, in both crash models.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import type { PowerFate } from '../../../../src/runtime/faults.ts';
import { scaled } from '../../../support/tiers.ts';
import { createModel, MODELS, textOf } from './support/model.ts';

const SEEDS = Array.from({ length: scaled(200, 24) }, (_, seed) => seed);
const outcomes = <T>(run: (seed: number) => T) => [...new Set(SEEDS.map(run))].sort();

describe.each(MODELS)('the %s model', (model) => {
  const isExt4 = model === 'ext4';

  function crashAfterWrites(fate: PowerFate, seed: number) {
    const { tree, durable, write, crash } = createModel(model);
    const random = createRandom(seed).fork('writes');
    let synced = 'A'.repeat(1 + random.int(4000));
    let written = synced;
    const file = durable('log', synced);
    const sizes = [synced.length];
    for (const letter of 'abcdef') {
      if (random.chance(1, 4)) {
        tree.sync(file);
        synced = written;
      }
      const offset = random.pick([written.length, random.int(written.length)]);
      const text = letter.repeat(1 + random.int(1500));
      write(file, text, offset);
      written = written.slice(0, offset) + text + written.slice(offset + text.length);
      sizes.push(written.length);
    }
    expect(textOf(file)).toBe(written);
    const { files } = crash(fate, seed);
    return { sizes, synced, written, after: textOf(file), lostBytes: files[0]?.bytes ?? 0 };
  }

  it.each([
    ['lost', ['synced']],
    ['partial', ['synced', 'written']],
    ['torn', expect.arrayContaining(['mixed'])],
  ] as const)('%s: leaves each sector old or new, and counts the loss', (fate, expected) => {
    const seen = outcomes((seed) => {
      const { sizes, synced, written, after, lostBytes } = crashAfterWrites(fate, seed);
      expect(after.length).toBeGreaterThanOrEqual(synced.length);
      expect(
        isExt4
          ? after.length % 4096 === 0 || sizes.includes(after.length)
          : after.length % 512 === 0 || [synced.length, written.length].includes(after.length),
      ).toBe(true);
      // Only POSIX allows zeros in place of appended data.
      const old = isExt4 ? synced : synced.padEnd(after.length, '\0');
      for (let start = 0; start < after.length; start += 512) {
        const sector = (text: string) => text.slice(start, Math.min(start + 512, after.length));
        expect([sector(old), sector(written)], `seed ${seed}`).toContain(sector(after));
      }
      expect(lostBytes).toBe([...written].filter((byte, at) => byte !== after[at]).length);
      if (after === synced) return 'synced';
      return after === written ? 'written' : 'mixed';
    });
    expect(seen).toEqual(expected);
  });

  it.each(['partial', 'torn'] as const)('%s: is reproducible by seed', (fate) => {
    const run = () => SEEDS.slice(0, 8).map((seed) => crashAfterWrites(fate, seed));
    expect(run()).toEqual(run());
  });

  it("persists a new file's name with its sync only on ext4", () => {
    const { tree, create, crash, contents } = createModel(model);
    tree.sync(create('log', 'data'));
    expect(crash().files.map(({ bytes }) => bytes)).toEqual(isExt4 ? [] : [4]);
    expect(contents()).toEqual(isExt4 ? { log: 'data' } : {});
  });

  it('persists names without data at a directory sync', () => {
    const { tree, create, mkdir, crash, contents } = createModel(model);
    create('log', 'data');
    create('inner', 'data', mkdir('d'));
    tree.sync(tree.root);
    crash();
    expect(contents()).toEqual(isExt4 ? { log: '', 'd/inner': '' } : { log: '' });
  });

  it('undoes an unsynced truncation, rename and removal', () => {
    const { tree, durable, rename, unlink, crash, contents } = createModel(model);
    durable('a', 'one');
    tree.resize(durable('b', 'two'), 1);
    rename('b', 'c');
    unlink('a');
    expect(crash().operations).toEqual([
      { type: 'size change', path: '/b' },
      { type: 'rename', path: '/b' },
      { type: 'removal', path: '/a' },
    ]);
    expect(contents()).toEqual({ a: 'one', b: 'two' });
  });

  it.each([true, false])('replaces a file by rename (synced first: %s)', (isSynced) => {
    const seen = outcomes((seed) => {
      const { tree, durable, create, rename, crash, contents } = createModel(model);
      durable('state', 'old');
      const file = create('temporary', 'new');
      if (isSynced) tree.sync(file);
      rename('temporary', 'state');
      crash('partial', seed);
      return contents().state;
    });
    expect(seen).toEqual(isExt4 || isSynced ? ['new', 'old'] : ['', 'new', 'old']);
  });

  it('orders operations on different names only on ext4', () => {
    const seen = outcomes((seed) => {
      const { create, crash, contents } = createModel(model);
      create('a');
      create('b');
      crash('partial', seed);
      return Object.keys(contents()).join('');
    });
    expect(seen).toEqual(isExt4 ? ['', 'a', 'ab'] : ['', 'a', 'ab', 'b']);
  });
});

it.each([
  ['an append', 3, 'old'],
  ['a write that leaves a gap in the last block', 4, 'old\0new'],
])('follows ext4 when another sync comes after %s', (_, offset, log) => {
  const { tree, durable, write, crash, contents } = createModel();
  write(durable('log', 'old'), 'new', offset);
  tree.sync(tree.root);
  crash();
  expect(contents()).toEqual({ log });
});

it('never persists a truncation before an earlier operation on ext4', () => {
  const seen = outcomes((seed) => {
    const { tree, durable, create, write, crash, contents } = createModel();
    const log = durable('log', 'old');
    write(log, 'new');
    tree.writeBack(log);
    create('snapshot');
    tree.resize(log, 0);
    crash('partial', seed);
    return JSON.stringify(contents());
  });
  expect(seen).toContain('{"log":"","snapshot":""}');
  expect(seen).not.toContain('{"log":""}');
});

it.each([
  ['another page', 4096, 'old', 3],
  ['the same page', 100, 'new', 0],
])('handles dropped bytes after a synced write to %s', (_, offset, start, unsyncedBytes) => {
  const { tree, durable, write, crash } = createModel();
  const file = durable('log', 'old');
  write(file, 'new', 0);
  file.content.dropDirty();
  write(file, 'later', offset);
  tree.sync(file);
  expect(textOf(file)).toMatch(/^new\0+later$/);
  expect(crash('torn')).toMatchObject({ unsyncedBytes });
  expect(textOf(file)).toBe(`${start.padEnd(offset, '\0')}later`);
});

it.each([
  [[1500], false, [100, 1600]],
  [[700, 800], false, [100, 800, 1600]],
  [[8000], false, [100, 4096, 8100]],
  [[700, 800], true, [800]],
  [[700, 8000], true, [4096]],
] as const)(
  'ext4 tears appends of %j bytes at blocks or writes (sweep: %s)',
  (lengths, isSweep, sizes) => {
    const seen = outcomes((seed) => {
      const { tree, durable, write, crash } = createModel();
      const file = durable('log', 'x'.repeat(100));
      for (const length of lengths) write(file, 'y'.repeat(length));
      tree.tearsInHalf = isSweep;
      crash('torn', seed);
      return file.content.size;
    });
    expect(new Set(seen)).toEqual(new Set(sizes));
  },
);
