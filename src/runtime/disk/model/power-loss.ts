// Decides which unsynced changes survive a power loss, and discards the rest.

import type { Random } from '../../../base/random.ts';
import type { CrashModel, PowerFate } from '../../faults.ts';
import type { Content } from './content.ts';
import type { File } from './inodes.ts';
import type { OperationLabel } from './journal.ts';
import { PAGE_BYTES, type Range, WHOLE_FILE } from './ranges.ts';
import type { Tree } from './tree.ts';

export interface TreeLoss {
  readonly unsyncedBytes: number;
  /** The undone operations, oldest first. */
  readonly operations: readonly OperationLabel[];
  /** The files that lost data, under the paths that they had before. */
  readonly files: readonly { readonly file: File; readonly path: string; readonly bytes: number }[];
}

/** A disk writes one sector atomically. */
const SECTOR_BYTES = 512;
/** A single write extends a file in steps of this size. */
const GROWTH_BYTES: Record<CrashModel, number> = { ext4: PAGE_BYTES, posix: SECTOR_BYTES };
/** A long range is torn into about this many pieces. */
const PIECES = 64;

export function losePower(tree: Tree, fate: PowerFate, random: Random): TreeLoss {
  const before = tree
    .files()
    .filter(({ links }) => links > 0)
    .map((file) => ({ file, path: file.path, size: file.content.size }));
  const unsyncedBytes = before.reduce((sum, { file }) => sum + file.content.unsyncedBytes, 0);
  const kept = fate === 'lost' ? new Map<File, number>() : keepSome(tree, fate, random);
  const rest = before.map(({ file }) => file.content.unsyncedBytes - (kept.get(file) ?? 0));
  const operations = tree.journal.pending.flatMap(({ label }) => label ?? []);
  tree.rollBack();
  const files = before
    // A file whose name was not durable loses its synced data too.
    .map(({ file, path, size }, at) => ({
      file,
      path,
      bytes: file.links > 0 ? (rest[at] ?? 0) : size,
    }))
    .filter(({ bytes }) => bytes > 0);
  return { unsyncedBytes, operations, files };
}

/** Returns how many dirty bytes of each file became durable. */
function keepSome(tree: Tree, fate: 'partial' | 'torn', random: Random): Map<File, number> {
  const { journal, model } = tree;
  const files = tree
    .files()
    .filter(({ content }) => content.dirty.all.length > 0)
    .filter(() => fate === 'torn' || random.chance(1, 2));
  if (model === 'posix') journal.commitSome(() => random.chance(1, 2));
  else {
    // A file's new size is in the journal too, after all earlier operations. Overwrites are not.
    const journalled = files.filter(
      (file) => file.dataTransaction === journal.transaction || file.allocates(WHOLE_FILE),
    );
    const prefix = journal.position - random.int(journal.pending.length + 1);
    journal.commit(journalled.reduce((last, { position }) => Math.max(last, position), prefix));
  }
  const keep = ({ content }: File): number =>
    content.persist(fate === 'torn' ? tear(content, tree, random) : content.dirty.all);
  return new Map(files.map((file) => [file, keep(file)]));
}

/**
 * The sectors that reached the disk. Overwritten ones do so in any order. ext4 extends a file only
 * over written data, so a prefix of an append survives; POSIX also allows zeros within it.
 */
function* tear(content: Content, { model, tearsInHalf }: Tree, random: Random): Iterable<Range> {
  const oldSize = content.durable.size;
  const cut = tearsInHalf ? middleOfAppend(content, model) : sampleSize(content, model, random);
  const newSize = Math.max(oldSize, cut);
  // The old last sector is written whole if the file grows.
  const appendStart = newSize > oldSize ? sectorStart(oldSize) : oldSize;
  const unorderedEnd = model === 'ext4' ? appendStart : newSize;
  let decided = 0;
  for (const [start, end] of content.dirty.within(0, unorderedEnd)) {
    const sectorsMax = Math.ceil((end - start) / SECTOR_BYTES / PIECES);
    for (let from = Math.max(decided, sectorStart(start)); from < end; from = decided) {
      decided = from + SECTOR_BYTES * (1 + random.int(sectorsMax));
      if (random.chance(1, 2)) yield* content.dirty.within(from, Math.min(decided, unorderedEnd));
    }
  }
  yield* content.dirty.within(unorderedEnd, newSize);
}

/** ext4 records the size that a file had at its writeback, or the end of a written block. */
function sampleSize(content: Content, model: CrashModel, random: Random): number {
  const { durable, size } = content;
  if (model === 'ext4' && random.chance(1, 3)) {
    return random.pick([...content.sizesBetweenAppends, size]);
  }
  const step = GROWTH_BYTES[model];
  return roundDown(durable.size + random.float() * (size - durable.size + step), step);
}

/** Prefers a boundary that can lie within a write to one between two writes. */
function middleOfAppend(content: Content, model: CrashModel): number {
  const { durable, size, sizesBetweenAppends: between } = content;
  const step = GROWTH_BYTES[model];
  const middle = Math.min(size - 1, Math.max((durable.size + size) / 2, durable.size + step));
  const cut = roundDown(middle, step);
  return cut > durable.size || model !== 'ext4' ? cut : (between[between.length >> 1] ?? cut);
}

/**
 * Whether a sweep should wait for a later append to tear: all unsynced data extends a file that has
 * durable data, and crosses no boundary at which a write can tear.
 */
export function isAtomicAppend({ dirty, stableSize, size }: Content, model: CrashModel): boolean {
  const isAppend = stableSize > 0 && dirty.all[0]?.[0] === stableSize;
  const step = GROWTH_BYTES[model];
  return isAppend && roundDown(stableSize, step) === roundDown(size - 1, step);
}

function sectorStart(offset: number): number {
  return roundDown(offset, SECTOR_BYTES);
}

function roundDown(offset: number, step: number): number {
  return Math.floor(offset / step) * step;
}
