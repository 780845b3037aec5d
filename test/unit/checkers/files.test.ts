// Files in directories: a history for each anomaly, with one as like it as can be that has none;
// and what files hold against its definition, taken literally.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { filesChecker } from '../../../checkers/files.ts';
import { linearizable } from '../../../checkers/linearizable/checker.ts';
import { describeOperation } from '../../../checkers/linearizable/model.ts';
import { directory } from '../../../checkers/linearizable/models/directory.ts';
import type { Json, JsonObject } from '../../../src/base/json.ts';
import type { History, Op, OpType } from '../../../src/history/types.ts';
import { scaled } from '../../support/tiers.ts';
import { agree, budget, type Done, ok, operations } from './small-histories.ts';

type Step = readonly [f: string, asked: JsonObject, result?: Json, type?: OpType];

/** Operations on one directory, one after the other. A refusal is a `fail` without an error. */
function historyOf(steps: readonly Step[]): History {
  return steps.flatMap(([f, asked, result = asked, type = 'ok'], turn): Op[] => {
    const op = (index: number, kind: OpType, value: Json): Op => {
      return { index, time: index * 1e6, process: turn, type: kind, f, key: 'k', value };
    };
    return [op(2 * turn, 'invoke', asked), op(2 * turn + 1, type, type === 'ok' ? result : asked)];
  });
}

const a = { name: 'a' };
const append = (record: number, file: number, offset: number): Step => [
  'append',
  { ...a, record },
  { file, offset },
];
const read = (file: number, ...records: Json[]): Step => ['read', a, { file, records }];

async function kindsIn(steps: readonly Step[]): Promise<readonly string[] | string> {
  const result = await filesChecker.check(historyOf(steps), budget);
  if (result.verdict === 'invalid') return result.anomalies.map(({ kind }) => kind);
  return result.verdict === 'valid' ? [] : result.reason;
}

describe('what a file holds', () => {
  it.each<[string, Step, Step]>([
    ['lost-record', read(1, [0, 5]), read(1)],
    ['moved-record', read(1, [0, 5]), read(1, [1, 5])],
    // At least once: what is there again does no harm.
    ['moved-record', read(1, [0, 5], [1, 5]), read(1, [1, 5], [2, 5])],
    ['phantom-record', read(1, [0, 5], [1, 6]), read(1, [0, 5], [1, 7])],
    ['phantom-record', read(1, [0, 5]), read(1, [0, 5], [1, 8])],
    // Of another file that has the name by now.
    ['phantom-record', read(2), read(2, [0, 5])],
  ])('can be wrong: %s', async (kind, right, wrong) => {
    const before: Step[] = [
      append(5, 1, 0),
      ['append', { ...a, record: 6 }, null, 'info'],
      ['append', { ...a, record: 8 }, null, 'fail'],
    ];
    const after = read(1, [0, 5]);
    expect(await kindsIn([...before, right, after])).toEqual([]);
    expect(await kindsIn([...before, wrong, after])).toEqual([kind]);
  });

  it('reports a record that moved and was then lost as both', async () => {
    const steps = [append(5, 1, 0), read(1, [1, 5]), read(1), read(1)];
    expect(await kindsIn(steps)).toEqual(['moved-record', 'lost-record']);
  });

  it('is unknown where nobody looked, or told what it must', async () => {
    expect(await kindsIn([append(5, 1, 0), read(2)])).toBe('no appended record was read');
    const silent: Step = ['read', a, { file: 1 }];
    expect(await kindsIn([silent])).toBe('operation 1: the value of read is malformed');
  });

  it('is what the definition says', async () => {
    const file = fc.constantFrom(1, 1, 1, 2);
    const offset = fc.constantFrom(0, 0, 1);
    const record = fc.constantFrom(0, 0, 1);
    const appends = fc.record({ file, offset, record }).map((told) => ({
      f: 'append',
      argument: { name: 'a', record: told.record },
      value: { file: told.file, offset: told.offset },
    }));
    const records = fc.uniqueArray(fc.tuple(offset, record), { maxLength: 3 });
    const reads = fc
      .record({ file, records })
      .map((value) => ({ f: 'read', argument: { name: 'a' }, value }));
    await agree(filesChecker, operations(appends, reads), isBroken);
  });
});

interface Contents {
  readonly file: number;
  readonly offset: number;
  readonly records: readonly (readonly [number, number])[];
}

const told = ({ value }: Done): Contents => value as unknown as Contents;
const asked = ({ argument }: Done): Json => (argument as JsonObject)['record'] ?? null;

function isBroken(done: readonly Done[]): boolean | 'unknown' {
  const reads = done.filter(ok('read'));
  const appends = done.filter(({ f }) => f === 'append');
  const pairs = appends.filter(ok('append')).flatMap((one) =>
    reads.flatMap((later) => {
      const isLater = later.begin > one.end && told(later).file === told(one).file;
      return isLater ? [[one, later] as const] : [];
    }),
  );
  const isKept = pairs.every(([one, later]) =>
    told(later).records.some(([at, record]) => at === told(one).offset && record === asked(one)),
  );
  const isOwn = reads.every((later) =>
    told(later).records.every(([, record]) =>
      appends.some(
        (one) =>
          asked(one) === record &&
          one.begin < later.end &&
          (one.type === 'info' || (one.type === 'ok' && told(one).file === told(later).file)),
      ),
    ),
  );
  if (!isKept || !isOwn) return true;
  return pairs.length === 0 ? 'unknown' : false;
}

describe('the names of a directory', () => {
  const create = (name: string, file: number): Step => ['create', { name, file }];
  const found = (name: string, file: number): Step => ['read', { name }, { file, records: [] }];
  const refused = ([f, value]: Step): Step => [f, value, null, 'fail'];
  const rename: Step = ['rename', { name: 'a', to: 'b' }];
  const remove: Step = ['delete', a];

  it.each<[string, readonly Step[], Step, Step]>([
    ['a deleted file does not come back', [create('a', 1), remove], refused(read(1)), read(1)],
    [
      'a name that is free can be had',
      [create('a', 1), remove],
      create('a', 2),
      refused(create('a', 2)),
    ],
    ['a name that is taken cannot', [create('a', 1)], refused(create('a', 2)), create('a', 2)],
    ['a file keeps what it is', [create('a', 1), rename], found('b', 1), found('b', 2)],
    ['a file has one name', [create('a', 1), rename], refused(found('a', 1)), found('a', 1)],
    [
      'no file takes the name of another',
      [create('a', 1), create('b', 2)],
      refused(rename),
      rename,
    ],
    [
      'what nobody answered may have happened',
      [create('a', 1), ['delete', a, null, 'info']],
      found('a', 1),
      found('a', 3),
    ],
  ])('%s', async (_, before, right, wrong) => {
    const { check } = linearizable({ model: directory() });
    const verdict = async (last: Step) =>
      (await check(historyOf([...before, last]), budget)).verdict;
    expect(await verdict(right)).toBe('valid');
    expect(await verdict(wrong)).toBe('invalid');
  });

  it('are judged alike where files that nobody found are not told apart', async () => {
    const [name, file] = [fc.constantFrom('a', 'a', 'b'), fc.integer({ min: 1, max: 3 })];
    const asking = (f: string, argument: fc.Arbitrary<JsonObject>) =>
      argument.map((given) => ({ f, argument: { ...given }, value: { ...given } }));
    const histories = operations(
      asking('create', fc.record({ name, file })),
      asking('create', fc.record({ name, file })),
      asking('delete', fc.record({ name })),
      asking('rename', fc.record({ name, to: name })),
      fc.record({ name, file }).map((one) => ({
        ...{ f: 'read', argument: { name: one.name } },
        value: { file: one.file },
      })),
    );
    const { specialize: _, effect: __, ...literal } = directory();
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(histories, async ({ history }) => {
        const { verdict } = await linearizable({ model: directory() }).check(history, budget);
        verdicts.add(verdict);
        expect((await linearizable({ model: literal }).check(history, budget)).verdict).toBe(
          verdict,
        );
      }),
      { numRuns: scaled(1500) },
    );
    expect([...verdicts]).toEqual(expect.arrayContaining(['valid', 'invalid']));
  });

  it('are decided in spite of a hundred creations that nobody answered', async () => {
    const names = ['a', 'b', 'c', 'd'];
    const unanswered = Array.from({ length: 100 }, (_, file): Step => {
      return ['create', { name: names[file % 4] ?? '', file }, null, 'info'];
    });
    const deletions = names.map((name): Step => ['delete', { name }]);
    const steps = [...unanswered, ...deletions, ...deletions, ...deletions, found('a', 100)];
    const { check } = linearizable({ model: directory() });
    const result = await check(historyOf(steps), { ...budget, memoryBytesMax: 5e7 });
    expect(result.verdict).toBe('invalid');
  });

  it('are told in words, and asked for', () => {
    const model = directory();
    const of = (f: string, input: Json, output?: Json) =>
      ({ f, input, output, key: undefined, outcome: 'ok' }) as const;
    expect(describeOperation(model, of('read', a, { file: 3 }))).toBe('read a → file 3');
    expect(describeOperation(model, of('rename', { ...a, to: 'b' }))).toBe('rename a to b');
    expect(describeOperation(model, of('create', { ...a, file: 3 }))).toBe('create a as 3');
    expect(model.complaint?.(of('read', a, {}))).toBe('read must return the file that it found');
    expect(model.complaint?.(of('rename', a))).toBe('rename needs a new name');
    expect(model.complaint?.(of('delete', null))).toBe('delete needs a file name');
    expect(model.complaint?.(of('write', a))).toMatch('not write');
    expect(model.complaint?.(of('delete', a))).toBeUndefined();
  });
});
