// File operations on a tree, without a mount. Contents are Latin-1 strings.

import { constants } from 'node:fs';
import { createRandom } from '../../../../../src/base/random.ts';
import { hostMedium } from '../../../../../src/runtime/disk/model/host-file.ts';
import type { Directory, File } from '../../../../../src/runtime/disk/model/inodes.ts';
import { losePower } from '../../../../../src/runtime/disk/model/power-loss.ts';
import { Tree } from '../../../../../src/runtime/disk/model/tree.ts';
import type { CrashModel, PowerFate } from '../../../../../src/runtime/faults.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

export const MODELS = ['ext4', 'posix'] as const;

export function textOf({ content }: File): string {
  return content.read(0, content.size).toString('latin1');
}

export function createModel(model: CrashModel = 'ext4') {
  const store = temporaryFolder('tree');
  const tree = new Tree(hostMedium(store), model, { mode: constants.S_IFDIR, uid: 0, gid: 0 });
  const { root } = tree;
  const add = (mode: number, name: string, directory = root) => {
    const inode = tree.create({ mode, uid: 0, gid: 0 });
    tree.setNames({ directory, name, inode });
    return inode;
  };
  const write = (file: File, text: string, offset = file.content.size) =>
    tree.write(file, Buffer.from(text, 'latin1'), offset);
  const create = (name: string, text = '', directory = root) => {
    const file = add(constants.S_IFREG, name, directory) as File;
    write(file, text);
    return file;
  };
  return {
    store,
    tree,
    write,
    create,
    mkdir: (name: string) => add(constants.S_IFDIR, name) as Directory,
    unlink: (name: string) => tree.setNames({ directory: root, name, inode: null }),
    rename: (from: string, to: string) =>
      tree.setNames(
        { directory: root, name: from, inode: null },
        { directory: root, name: to, inode: root.entries.get(from) },
      ),
    durable(name: string, text: string) {
      const file = create(name, text);
      tree.sync(file);
      tree.sync(root);
      return file;
    },
    crash: (fate: PowerFate = 'lost', seed = 0) => losePower(tree, fate, createRandom(seed)),
    contents: () => Object.fromEntries(tree.files().map((one) => [one.path.slice(1), textOf(one)])),
  };
}
