// Corrupts one file at rest.

import type { Random } from '../../../base/random.ts';
import { count, formatNumber } from '../../../base/text.ts';
import type { DiskDamage } from '../../abilities/disks.ts';
import type { File } from './inodes.ts';
import type { Tree } from './tree.ts';

/** Returns what was damaged, to be followed by "of FILE"; null if the file has nothing to lose. */
export function damageFile(
  tree: Tree,
  file: File,
  type: Exclude<DiskDamage['type'], 'wipe'>,
  random: Random,
): string | null {
  // Otherwise the cache would hide the damage, and a program that rarely syncs would be immune.
  tree.sync(file);
  const { durable, older } = file.content;
  const used = durable.usedBytes();
  if (used === 0) return null;
  if (type === 'restore' && (older.size === 0 || older.equals(durable))) return null;
  const offset = Math.floor(random.float() * used);
  let damage: string;
  if (type === 'bit-flip') {
    const byte = Buffer.alloc(1);
    durable.read(byte, offset);
    durable.write(Buffer.of(byte.readUInt8() ^ (1 << random.int(8))), offset);
    damage = `one bit at offset ${formatNumber(offset)}`;
  } else if (type === 'truncate') {
    durable.resize(offset);
    damage = `the last ${count(used - offset, 'byte')}`;
  } else {
    durable.replaceWith(older);
    damage = `all changes since an older state (${count(older.usedBytes(), 'byte')})`;
    older.resize(0);
  }
  file.content.discardCache();
  return damage;
}
