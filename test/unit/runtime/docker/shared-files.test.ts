import { expect, it } from 'vitest';
import { compareViews } from '../../../../src/runtime/docker/engine/shared-files.ts';

const file = { inode: '8:100', changed: '5000' };

it.each([
  ['the same file', 'a', file, false, true],
  ['another file of the same kernel', 'a', { ...file, inode: '9:100' }, true, false],
  ['a missing file', 'a', null, true, false],
  ['a file shared with a local virtual machine', 'b', { ...file, inode: '1:1' }, true, true],
  ['a copy in a local virtual machine', 'b', { ...file, changed: '5001' }, true, false],
  ['a file of a cloned remote machine', 'b', file, false, false],
])('recognises %s', (_, boot, theirs, isLocal, isSame) => {
  const ours = { boot: 'a', files: [file] };
  expect(compareViews(ours, { boot, files: [theirs] }, isLocal)).toEqual([isSame]);
});
