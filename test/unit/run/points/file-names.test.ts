// The names of file points.

import { expect, test } from 'vitest';
import { effectsAt, FileNamer } from '../../../../src/run/points/files/file-namer.ts';
import { FilePatterns, namePattern } from '../../../../src/run/points/files/file-pattern.ts';
import type { FileOperation } from '../../../../src/runtime/abilities/points.ts';

function operation(text: string, more: Partial<FileOperation> = {}): FileOperation {
  const [name, path, target] = text.split(' ');
  return {
    node: 'n1',
    name,
    path,
    target,
    hasData: true,
    hasUnsynced: true,
    ...more,
  } as FileOperation;
}

const createNamer = () => new FileNamer(new FilePatterns(expect.fail), { phase: 'serving' });

test.each([
  ['appendonly.aof.12.incr.aof', 'appendonly.aof.*.incr.aof'],
  ['temp-rewriteaof-bg-4711.aof', 'temp-rewriteaof-bg-*.aof'],
  ['0000000000000002-00000000000000af.snap', '*.snap'],
  ['00000001000000000000000A', '*'],
  ['log.1f', 'log.*'],
  ['log.ff', 'log.*'],
  ['16384_fsm', '*_fsm'],
  ['ib_logfile0', 'ib_logfile*'],
  ['db.tmp.123456789', 'db.tmp.*'],
  ['tmpk_xwaqzb', 'tmp*'],
  ['state.x7Kq2b', 'state.*'],
  ['abcdefab-abcd-4bcd-abcd-0123456789ab.json', '*.json'],
  ['currentEpoch.tmp', 'currentEpoch.tmp'],
  ['sentinel.conf.jqsru7', 'sentinel.conf.*'],
  ['MANIFEST', 'MANIFEST'],
  ['app.db', 'app.db'],
])('%s has the pattern %s', (name, pattern) => {
  expect(namePattern(name)).toBe(pattern);
});

test('unbounded names are capped, with a note', () => {
  const notes = new Set<string>();
  const patterns = new FilePatterns((text) => notes.add(text));
  const all = Array.from({ length: 200 }, (_, at) => patterns.of(`/keys/${'k'.repeat(at + 1)}`));
  expect(new Set(all).size).toBe(49);
  expect(patterns.of('/keys/k')).toBe('/keys/k');
  expect(patterns.of('/wal')).toBe('/wal');
  expect([...notes]).toEqual([expect.stringContaining('/keys/*')]);
});

test('the previous operation is that of the same file, and follows a rename', () => {
  const namer = createNamer();
  const steps = [
    'create x1',
    'write log',
    'write x1',
    'rename x1 log',
    'sync-directory .',
    'sync log',
    'create x1',
  ];
  expect(steps.map((step) => namer.name(operation(step)).previous ?? '')).toEqual([
    '',
    '',
    'create',
    'write',
    'rename x*',
    'rename',
    '',
  ]);
});

test('an empty file has its own points', () => {
  const idOf = (text: string, hasData: boolean) =>
    createNamer().name(operation(text, { hasData })).id;
  expect(idOf('truncate log.1', true)).toBe(idOf('truncate log.2', true));
  expect(idOf('truncate log.1', true)).not.toBe(idOf('truncate log.1', false));
});

test('the first commits of a maintenance command are distinct', () => {
  const namer = new FileNamer(new FilePatterns(expect.fail), {
    phase: 'serving',
    maintenance: 'compact',
  });
  const ids = Array.from({ length: 50 }, () => namer.name(operation('sync db')).id);
  expect(new Set(ids).size).toBe(5);
});

test('only faults that are possible and distinct apply', () => {
  expect(effectsAt(operation('sync log'))).toHaveLength(4);
  expect(effectsAt(operation('sync log', { isAtomic: true }))).not.toContain('power-torn');
  expect(effectsAt(operation('sync-directory .'))).not.toContain('sync-error');
  expect(effectsAt(operation('write log', { hasUnsynced: false }))).toEqual(['kill']);
  expect(effectsAt(operation('sync log', { isShared: true }))).toEqual(['kill']);
});
