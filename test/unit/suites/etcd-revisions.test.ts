// The checkers of the `revisions` workload, against a model of etcd.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import type { Op } from '../../../src/history/types.ts';
import { checkBudget } from '../../../src/library/limits.ts';
import { revisionCheckers } from '../../../suites/etcd/revisions/checkers.ts';
import { revisions } from '../../../suites/etcd/revisions/workload.ts';
import { modelHistory } from '../../support/etcd-revisions.ts';
import { scaled } from '../../support/tiers.ts';

const check = (history: Op[]) =>
  revisionCheckers(true).map((checker) => ({
    name: checker.name,
    ...checker.check(history, checkBudget()),
  }));
const verdictsOf = (history: Op[]) => [...new Set(check(history).map(({ verdict }) => verdict))];
const idsOf = (history: Op[]) => [
  ...new Set(
    check(history).flatMap(({ name, anomalies = [] }) =>
      anomalies.map(({ kind }) => `${name}/${kind}`),
    ),
  ),
];

it('accepts the model, also with indeterminate and unfinished operations', () => {
  expect(verdictsOf(modelHistory(1))).toEqual(['valid']);
  for (let seed = 1; seed <= scaled(320); seed++) {
    expect(idsOf(modelHistory(seed, { isLossy: true })), `seed ${seed}`).toEqual([]);
  }
});

it('stops compacting if the client declines, and then accepts the compactions of others', () => {
  const history = modelHistory(1, { bug: 'may not compact' });
  expect(history.filter(({ f, type }) => f === 'compact' && type === 'invoke')).toHaveLength(1);
  expect(history.some(({ error }) => error?.code === 'compacted')).toBe(true);
  expect(verdictsOf(history)).toEqual(['valid']);
});

it.each([
  ['applies refused writes', 'transactions/failed-write-applied'],
  ['forgets a revision', 'revisions/revision-decreased'],
  ['ignores deletions', 'past-reads/wrong-deletion'],
  ['ignores the revision', 'past-reads/wrong-state'],
  ['reads stale data', 'past-reads/stale-revision'],
  ['reads compacted revisions', 'past-reads/compaction-undone'],
  ['compacts too much', 'past-reads/unrequested-compaction'],
  ['drops tombstones', 'watch/watch-missed-compacted-delete'],
  ['skips puts', 'watch/watch-missed-event'],
  ['repeats events', 'watch/watch-duplicate'],
  ['reorders events', 'watch/watch-out-of-order'],
  ['splits revisions', 'watch/watch-split-revision'],
  ['starts early', 'watch/watch-wrong-event'],
  ['notifies early', 'bookmarks/watch-progress'],
  ['withholds events', 'bookmarks/watch-progress'],
])('a server that %s has only the finding %s', (bug, id) => {
  expect(idsOf(modelHistory(1, { bug }))).toEqual([id]);
});

it('rejects any change to a key that a read returned', () => {
  const history = modelHistory(2, { events: 200 });
  // Later reads may show writes that have not returned.
  const reads = history
    .slice(0, 120)
    .filter(({ type, value }) => type === 'ok' && value.snapshot?.length);
  expect(reads.length).toBeGreaterThan(10);
  for (const read of reads) {
    const [first, ...rest] = read.value.snapshot;
    const idsWith = (...changed: object[]) =>
      idsOf(
        history.with(read.index, {
          ...read,
          value: { ...read.value, snapshot: [...changed, ...rest] },
        }),
      );
    expect(idsWith()).toEqual(['past-reads/wrong-state']);
    expect(idsWith({ ...first, value: -1 })).toEqual(['revisions/unrequested-change']);
    expect(idsWith({ ...first, revision: first.revision + 1 })).toContain(
      'revisions/revision-conflict',
    );
  }
});

it('is unknown for each guarantee that no operation tested', () => {
  const undecidedWithout = (f: string) =>
    check(
      modelHistory(1).map((op) => (op.f === f && op.type === 'ok' ? { ...op, type: 'info' } : op)),
    )
      .filter(({ verdict }) => verdict === 'unknown')
      .map(({ name }) => name);
  expect(verdictsOf(modelHistory(1).filter(({ f }) => f !== 'compact'))).toEqual([
    'valid',
    'unknown',
  ]);
  expect(verdictsOf([])).toEqual(['unknown']);
  expect(undecidedWithout('watch')).toEqual(['watch', 'bookmarks']);
  expect(undecidedWithout('compact')).toEqual(['past-reads']);
});

it('accepts the compactions of others if a request failed before the client could decline', () => {
  const history = modelHistory(1, { bug: 'may not compact' });
  const [call, end] = history.filter(({ f }) => f === 'compact');
  const failed = [call, { ...end, error: { code: 'unreachable' } }];
  expect(idsOf([...failed, ...history].map((op, index) => ({ ...op, index })))).toEqual([]);
});

it('ends with a watch from the last change on every client', () => {
  const work = revisions.create({ random: createRandom(1), keys: 3, systemOptions: {} });
  const context = { time: 0, free: [0, 1, 2], processes: [0, 1, 2] };
  for (const [revision, changes] of [
    [7, { k1: null }],
    [6, { k1: 1 }],
    [9, {}],
  ])
    work.generator.update(context, { type: 'ok', f: 'write', value: { revision, changes } });
  const watches = new Set<string>();
  for (let step = work.final().next(context); step.kind === 'op';) {
    const { op, rest } = step;
    if (op.f === 'final-watch') watches.add(`${op.process} from ${op.value.at}`);
    step = rest.update(context, { ...op, type: 'ok' }).next(context);
  }
  expect([...watches].sort()).toEqual(['0 from 7', '1 from 7', '2 from 7']);
});
