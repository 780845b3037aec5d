// What a run reports when the file system could not observe everything.

import { expect, it } from 'vitest';
import { OutsideFiles } from '../../../../src/runtime/disk/outside-files.ts';
import { lossWarnings } from '../../../../src/runtime/disk/warnings.ts';

it.each([
  ['/app/state.json', 'serving', 'data'],
  ['/usr/src/app/state.json', 'serving', 'data'],
  ['/tmp/ordeal-node-x/state.json', 'serving', 'data'],
  ['/tmp/upload', 'serving', 'warning'],
  ['/rails/tmp/upload', 'serving', 'warning'],
  ['/tmp/ordeal-node-x/tmp/upload', 'serving', 'warning'],
  ['/app/logs/2026-01-31.log', 'serving', 'warning'],
  ['/app/.next/server/app/index.html', 'serving', 'warning'],
  ['/root/.mongodb/mongosh/config', 'serving', 'warning'],
  ['/var/www/storage/framework/views/1f.php', 'serving', 'warning'],
  ['/app/state.json', 'restarted', 'warning'],
  ['/app/state.json', 'stateless', 'warning'],
  ['/app/__pycache__/main.pyc', 'serving', ''],
  ['/app/server.log', 'serving', ''],
  ['/tmp/ordeal-node-x/assertions-1f.jsonl', 'serving', ''],
])('the closed file %s of a %s node counts as "%s"', (path, node, expected) => {
  const seen: string[] = [];
  const files = new OutsideFiles('n1', () => seen.push('warning'));
  files.addModified({ paths: [path], hasRestarted: node === 'restarted' }, node !== 'stateless');
  if (files.data.has(path)) seen.push('data');
  expect(seen.join()).toBe(expected);
});

it.each([
  [{ lostBytes: 1 }, []],
  [{ untraced: 'no root' }, []],
  [{ untraced: 'no root', lostBytes: 1 }, ['syncs-untraced']],
  [{ untraced: 'no root', lostOperations: 1 }, ['syncs-untraced']],
  [{ assumed: ['a syncfs'] }, ['sync-assumed']],
  [{ reliedOnSyncAll: true }, []],
  [{ untraced: 'no root', lostBytes: 1 }, [], true],
  [{ reliedOnSyncAll: true }, ['sync-undeclared'], true],
])('a power loss with %j warns of %j', (loss, codes, isFsyncOnly = false) => {
  const empty = { unsyncedBytes: 1, lostBytes: 0, lostOperations: 0, fileCount: 0, files: [] };
  expect(lossWarnings({ ...empty, ...loss }, isFsyncOnly).map(({ code }) => code)).toEqual(codes);
});
