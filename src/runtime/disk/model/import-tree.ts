// Turns a real directory into a tree. No data is copied: each file becomes its own durable layer.

import { lstatSync, mkdtempSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import type { CrashModel } from '../../faults.ts';
import { HostFile, hostMedium } from './host-file.ts';
import { Directory, type Inode } from './inodes.ts';
import { Tree } from './tree.ts';

/** `nested` are the paths within `base` (such as `/data`) whose content is another volume. */
export function importTree(base: string, model: CrashModel, nested: readonly string[] = []): Tree {
  const store = mkdtempSync(`${base}/.ordeal-`);
  const tree = new Tree(hostMedium(store), model, statSync(base));
  const imported = new Map<bigint, Inode>();
  const visit = (directory: Directory, path: Buffer): void => {
    for (const name of readdirSync(path, 'latin1').sort()) {
      const child = Buffer.concat([path, Buffer.from(`/${name}`, 'latin1')]);
      if (child.toString() === store) continue;
      const stats = lstatSync(child, { bigint: true });
      const inode =
        imported.get(stats.ino) ??
        tree.create(
          { mode: Number(stats.mode), uid: Number(stats.uid), gid: Number(stats.gid) },
          new HostFile(child, Number(stats.size)),
        );
      imported.set(stats.ino, inode);
      tree.setNames({ directory, name, inode });
      if (stats.isSymbolicLink()) inode.target = readlinkSync(child, 'latin1');
      if (inode instanceof Directory && !nested.includes(inode.path)) visit(inode, child);
      inode.modifiedNs = stats.mtimeNs;
    }
  };
  visit(tree.root, Buffer.from(base));
  tree.journal.commit();
  return tree;
}
