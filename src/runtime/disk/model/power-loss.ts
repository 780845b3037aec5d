// Decides which unsynced changes survive a power loss, and discards the rest.

import type { Random } from '../../../base/random.ts';
import type { PowerFate } from '../../faults.ts';
import type { Content } from './content.ts';
import type { File } from './inodes.ts';
import type { OperationLabel } from './journal.ts';
import { type Range, WHOLE_FILE } from './ranges.ts';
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
  const cut = tearsInHalf
    ? middleOfAppend(content)
    : oldSize + random.float() * (content.size - oldSize + SECTOR_BYTES);
  const newSize = Math.max(oldSize, sectorStart(cut));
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

/** Rounds down to a sector boundary within the append, if it has one. */
function middleOfAppend({ durable, size }: Content): number {
  return Math.min(size - 1, Math.max((durable.size + size) / 2, durable.size + SECTOR_BYTES));
}

/** Whether all unsynced data extends a file that has durable data, within one sector. */
export function isAtomicAppend({ dirty, stableSize, size }: Content): boolean {
  const isAppend = stableSize > 0 && dirty.all[0]?.[0] === stableSize;
  return isAppend && sectorStart(stableSize) === sectorStart(size - 1);
}

function sectorStart(offset: number): number {
  return Math.floor(offset / SECTOR_BYTES) * SECTOR_BYTES;
}
