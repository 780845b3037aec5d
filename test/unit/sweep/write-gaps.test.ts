// The longest time without a successful write in a scenario.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatOp } from '../../../src/history/jsonl.ts';
import { sweepRequest } from '../../../src/library/sweep.ts';
import { readStrips } from '../../../src/report/stored/read-strips.ts';
import { writeGapText } from '../../../src/report/sweep/write-gap-words.ts';
import { longestGap } from '../../../src/sweep/write-gaps/longest-gap.ts';
import { readActivity } from '../../../src/sweep/write-gaps/read-activity.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { slowTest } from '../../support/tiers.ts';

/** Operations are `KIND FROM TO [KEY]`, in seconds. The fault is at 10 s, and the end at 30 s. */
function measure(text, hasShards = false) {
  const operations = text.split(', ').map((each) => {
    const [kind, from, to, key] = each.split(' ');
    return { from: from * 1e9, to: to * 1e9, isOk: kind !== 'fail', isWrite: kind !== 'read', key };
  });
  const activity = { span: { from: 0, to: 30e9 }, operations, faults: [{ injectedAt: 10e9 }] };
  const gap = longestGap(activity, { concurrency: 2, hasShards });
  return gap && writeGapText(gap).replace(' without a successful write', '');
}

it.each([
  ['a write from before the fault', 'ok 9 11, ok 11 18', '7.0s'],
  ['a write that outlasts the outage', 'ok 9 18', '9.0s'],
  ['a slow write before the fault', 'ok 0 9, ok 11 12', '1.0s'],
  ['idle clients or a low rate', 'ok 1 2, ok 20 21', '1.0s'],
  ['one stuck client', 'fail 10 14, ok 10 11, ok 11 12, ok 12 13, ok 13 15', '2.0s'],
  ['stuck writers', 'fail 10 15, fail 10 15, ok 15 16', '6.0s (none was sent for 5.0s)'],
  ['stuck readers', 'read 10 15, read 10 15, ok 15 16', '6.0s (none was sent for 5.0s)'],
  ['no recovery', 'fail 10 15, fail 15 20, fail 20 25, ok 25 40', 'at least 20.0s'],
  ['no writes', 'read 10 15, read 10 15', undefined],
])('measures with %s', (_, operations, expected) => {
  expect(measure(operations)).toBe(expected);
});

it('lets no other shard hide an outage, and does not count a retired key', () => {
  const operations = 'fail 10 11 c, ok 10 16 a, ok 11 13 b';
  expect(measure(operations, true)).toBe('6.0s to one key');
  expect(measure(operations)).toMatch(/^3.0s/);
  expect(measure('ok 10 12', true)).toBe('2.0s on any shard');
});

it('reads escaped keys, and does not count read-only transactions', () => {
  const directory = temporaryFolder('gaps');
  const lines = [
    { f: 'txn', value: [['r', 1, null]] },
    { f: 'txn', value: [['w', 1, 2]] },
    { f: 'add', key: 'a"b' },
    { f: 'read', key: 'c' },
  ].map((op, index) => formatOp({ ...op, index, time: index, process: index, type: 'invoke' }));
  writeFileSync(join(directory, 'history.jsonl'), `${lines.join('\n')}\n`);
  expect(readActivity(directory, ['txn', 'add']).operations).toMatchObject([
    { isWrite: false },
    { isWrite: true },
    { isWrite: true, key: 'a"b' },
    { isWrite: false, key: 'c' },
  ]);
});

slowTest(
  'keeps the times in a resumed sweep, and measures those of an earlier release',
  async () => {
    const request = {
      system: 'raft-kv',
      runtime: 'sim',
      nodes: 3,
      rate: 30,
      seed: 1,
      levels: ['scenarios'],
      only: ['leader-killed', 'bridge'],
      out: temporaryFolder('gaps'),
    };
    const { signal } = new AbortController();
    const { results, directory } = await sweepRequest(request, signal);
    const { scenarios, writeOperations, ...earlier } = results;
    expect(writeOperations).toEqual(['write', 'cas', 'append']);
    expect(scenarios.map(({ writeGap }) => writeGap.ms > 0)).toEqual([true, true]);
    expect(readStrips({ results: earlier, directory })).toMatchObject(scenarios);
    const resumed = await sweepRequest({ ...request, resume: directory }, signal);
    expect(resumed.results.scenarios).toEqual(scenarios);
    writeFileSync(join(directory, scenarios[0].run, 'history.jsonl'), 'corrupt\n');
    expect(readStrips({ results, directory })[0]).toEqual({ ...scenarios[0], strip: null });
  },
);
