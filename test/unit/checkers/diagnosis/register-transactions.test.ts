import { describe, expect, it } from 'vitest';
import { takeClassifier } from '../../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults, diagnosisBudget } from '../../../../checkers/diagnosis/diagnose.ts';
import { Observations } from '../../../../checkers/diagnosis/lists/observations.ts';
import { missesOf } from '../../../../checkers/diagnosis/register-transactions/misses.ts';
import { Registers } from '../../../../checkers/diagnosis/register-transactions/versions.ts';
import type { RegisterCheckOptions } from '../../../../checkers/elle/register-options.ts';
import { registerTableOf } from '../../../../checkers/elle/register-reads.ts';
import { registerModelsChecker } from '../../../../checkers/elle/register-soundness.ts';
import type { Json } from '../../../../src/base/json.ts';
import { PackedHistory } from '../../../../src/history/packed/packed-history.ts';
import type { History } from '../../../../src/history/types.ts';
import { findingsOfRun } from '../../../../src/run/findings/findings.ts';
import { gateFindings } from '../../../../src/verdict/known.ts';
import { type Finding, idOf, signaturesOf } from '../../../../src/verdict/outcome.ts';
import { firstOrAll, scaled } from '../../../support/tiers.ts';
import { plantedHistory } from './lists/planted.ts';
import { findings as findingsOfLists, historyOf, LIMITS } from './lists/scripts.ts';
import { shardedHistory } from './lists/sharded-store.ts';

/** Each register holds the last element of its list. */
function asRegisters(lists: History): History {
  return lists.map((op) => ({
    ...op,
    value: (op.value as [string, Json, Json][]).map(
      ([name, key, value]): Json =>
        name === 'r' ? [name, key, (value as Json[] | null)?.at(-1) ?? null] : ['w', key, value],
    ),
  }));
}

async function findingsOf(
  lists: History,
  model: string = 'strict-serializable',
  options: RegisterCheckOptions = {},
): Promise<readonly Finding[]> {
  const checker = registerModelsChecker({ consistency: [model], ...options });
  const result = await checker.check(asRegisters(lists), LIMITS);
  return findingsOfRun({ checkers: await diagnoseResults({ c: result }, LIMITS) });
}

async function idsOf(...args: Parameters<typeof findingsOf>): Promise<readonly string[]> {
  return (await findingsOf(...args)).map(idOf);
}

function isAccepted(findings: readonly Finding[], signatures: readonly string[]): boolean {
  const entries = signatures.map((signature) => ({ signature, expires: '2099', strict: false }));
  return gateFindings(findings, entries, '2027').every((finding) => finding.isAccepted);
}

const HALF = 'n1 x+1 y+1; n2 x+2 y+2';

it.each(['snapshot-isolation', 'strict-serializable'])(
  'names the transaction and the missing key under %s',
  async (model) => {
    const history = historyOf(`${HALF}; n3 z+1; n3 x=2 y=1`);
    expect(await findingsOf(history, model)).toMatchObject([
      {
        id: 'partial-commit',
        text: expect.stringContaining(
          'the transaction #2 (n2, 3.00 s) took effect only in part: #6 (n3, 7.00 s) read its write of 2 to key x, but its write of 2 to key y is missing from #6 (n3, 7.00 s) on',
        ),
      },
    ]);
  },
);

it.each([
  ['an indeterminate transaction', `${HALF} info; n3 x=2; n3 z+1; n3 x=2 y=1`, true],
  ['three last reads without the write', `${HALF}; n3 x=2 y=1; n3 x=2 y=1; n3 x=2 y=1`, true],
  ['a key that keeps its initial value', 'n1 x+1 y+1 y=1; n3 x=1 y= final', true],
  ['a fractured read that heals', `${HALF}; n3 x=2 y=1; n3 z+1; n3 x=2 y=2`, false],
  ['one fractured read at the end', `${HALF}; n3 x=2 y=1`, false],
  ['a key that is overwritten', `${HALF}; n3 x=2 y=1; n3 y+3; n3 x=2 y=3`, false],
  ['a lost transaction', `${HALF}; n3 x=2; n3 z+1; n3 x=1 y=1`, false],
])('decides whether %s is a partial commit', async (_, script, isPartial) => {
  const ids = (await findingsOf(historyOf(script), 'strict-serializable')).map(idOf);
  expect(ids).not.toEqual([]);
  if (isPartial) expect(ids).toEqual(['partial-commit']);
  else expect(ids).not.toContain('partial-commit');
});

it('leaves an unrelated read skew as a second finding', async () => {
  const history = historyOf(`${HALF}; n3 a+1 b+1 | n4 a=1 b=; n3 x=2 y=1; n4 a=1 b=1`);
  expect((await findingsOf(history, 'snapshot-isolation')).map(idOf)).toEqual([
    'partial-commit',
    'c/G-single-item',
  ]);
});

it('finds none in generated histories with fractured reads and lost transactions', async () => {
  const ids = new Set<string>();
  for (let seed = 1; seed <= 20; seed++) {
    const { history } = shardedHistory(seed, { fractures: true, losses: true });
    for (const finding of await findingsOf(history, 'strict-serializable')) ids.add(idOf(finding));
  }
  expect(ids.size).toBeGreaterThan(0);
  expect(ids).not.toContain('partial-commit');
});

it('selects every key with a miss, and few others', () => {
  const counts = { missed: 0, omitted: 0 };
  for (let seed = 1; seed <= scaled(480); seed++) {
    const lists = plantedHistory(
      seed,
      [seed % 2 === 0 ? 'stale-read' : 'lost-write'],
      1 + (seed % 3),
    );
    const table = registerTableOf(asRegisters(lists), {});
    const seen = new Observations(table, diagnosisBudget(LIMITS));
    const all = new Registers(seen);
    for (const register of table.mops.keys.map((_, key) => all.at(key))) {
      const isSuspect = all.suspects.includes(register);
      const hasMisses = missesOf(seen, register).length > 0;
      expect(isSuspect || !hasMisses, `${seed}`).toBe(true);
      counts.missed += Number(hasMisses);
      counts.omitted += Number(!isSuspect);
    }
  }
  expect(counts.missed).toBeGreaterThan(0);
  expect(counts.omitted).toBeGreaterThan(counts.missed);
});

it('diagnoses a packed history like its events', async () => {
  const diagnosed = [];
  for (let seed = 1; seed <= scaled(160); seed++) {
    const events = asRegisters(plantedHistory(seed, ['stale-read', 'lost-write'], 2));
    const [plain, packed] = await Promise.all(
      [events, PackedHistory.of(events)].map(async (history) => {
        const c = await registerModelsChecker().check(history as History, LIMITS);
        return findingsOfRun({ checkers: await diagnoseResults({ c }, LIMITS) });
      }),
    );
    expect(packed).toEqual(plain);
    diagnosed.push(...(plain ?? []).map(idOf));
  }
  expect(diagnosed).toContain('lost-write-or-stale-read');
});

const EITHER = 'lost-write-or-stale-read';

it.each([
  [
    'n1 x+1; n1 x+2; n2 x=1; n2 x=2',
    'the read of key x by #4 (n2, 5.00 s) was stale: it returned 1, but #2 (n1, 3.00 s) had already written 2',
  ],
  [
    'n3 x+1 y+1 info; n1 x=1; n2 y=; n2 y=1',
    'the read of key y by #4 (n2, 5.00 s) was stale: it returned the initial value, but #0 (n3, 1.00 s) wrote 1, and #2 (n1, 3.00 s) had already read from that transaction',
  ],
  [
    'n1 x+1; n2 x= x+2',
    'the write of 1 to key x was lost: 1 was acknowledged to #0 (n1, 1.00 s), but is missing from #2 (n2, 3.00 s) on',
  ],
  [
    'n1 x+1 fail; n2 x=1',
    'the write of 1 to key x by #0 (n1, 1.00 s) took effect although it was refused: #2 (n2, 3.00 s) read it',
  ],
])('states the evidence of %s', async (script, assumption) => {
  expect(await findingsOf(historyOf(script))).toMatchObject([
    { text: expect.stringContaining(`The history is valid if ${assumption}`) },
  ]);
});

it.each([
  ['one last read that misses a write', 'n1 x+1; n2 x=', EITHER],
  ['stale reads until the next write', 'n1 x+1; n1 x=; n2 x=; n2 x=; n1 x+2; n2 x=2', EITHER],
  ['last reads that omit a node', 'n1 x+1; n1 x=1; n2 x=; n2 x=; n2 x=', EITHER],
  ['last reads of a retired key', 'n1 x+1; n1 x=; n2 x=; n1 y+1', EITHER],
  ['a write that all nodes miss at the end', 'n1 x+1; n1 x=1; n2 x=; n1 x=', 'lost-write'],
  ['a write that a final read misses', 'n1 x+1; n1 x= final', 'lost-write'],
  ['a write on top of the old value', 'n1 x+1; n1 x+2; n1 x=2; n2 x=1 x+3; n2 x=3', 'lost-write'],
  ['a lost chain', 'n1 x= x+1; n1 x=1 x+2 y+1; n2 x= x+3; n2 x=3 y=', 'lost-write'],
  ['a node that stays behind', 'n1 x+1; n2 x=; n1 x=1; n2 x=; n2 x=', 'stale-read'],
  ['a missed write that is built on', 'n1 x+1; n1 x=1 x+2; n2 x=; n2 x=2', 'stale-read'],
  ['a stale reader that writes another key', 'n1 x+1; n2 x= y+1; n2 x=1 y=1', 'stale-read'],
  ['a change between concurrent writes', 'n1 x+1 | n2 x+2; n1 x=2; n1 x=1; n2 x=1', EITHER],
  ['stale reads up to the end', 'n1 x+1; n2 x=; n2 x=1; n1 x=; n2 x=', `${EITHER} stale-read`],
  [
    'a stale read, then a loss',
    `n1 x+1; n2 x=; n2 x=1${'; n1 x=; n2 x='.repeat(10)}`,
    'lost-write stale-read',
  ],
  [
    'reads that always lag by a write',
    `n1 x+1; n1 x=; n1 x+2${'; n1 x=1'.repeat(20)}`,
    `${EITHER} stale-read`,
  ],
  [
    'a stale read of a refused write',
    'n1 x+1 fail; n1 x=1; n1 x+2; n2 x=1; n2 x=2',
    'refused-write-applied stale-read',
  ],
  ['a stale read and an unknown value', 'n1 x+1; n2 x= y=9; n2 x=1', 'stale-read c/garbage-read'],
])('names %s', async (_, script, expected) => {
  expect((await idsOf(historyOf(script))).join(' ')).toBe(expected);
});

const TWICE = 'write-applied-twice';
/** A write times out, is read, and is overwritten. */
const OVERWRITTEN = 'n3 x+1 y+1 info; n1 x=1; n1 x+2';

it.each([
  ['is built on', `${OVERWRITTEN}; n2 x=1 y=1 x+3; n2 x=3`, TWICE],
  ['stays to the end', `${OVERWRITTEN}; n1 x=1; n2 x=1 y=1`, TWICE],
  ['returns on both keys', `${OVERWRITTEN} y+2; n1 x=1 x+3; n2 y=1`, TWICE],
  ['is read once', `${OVERWRITTEN}; n2 x=1`, EITHER],
  ['gives way to the later one', `${OVERWRITTEN}; n2 x=1; n2 x=2`, 'stale-read'],
  ['was acknowledged', 'n3 x+1; n1 x=1; n1 x+2; n2 x=1 x+3', 'lost-write'],
  ['is beside a loss', `${OVERWRITTEN}; n2 x=1 x+3; n1 z+1; n2 z= z+2`, 'lost-write'],
  [
    'is beside a refused write',
    `${OVERWRITTEN}; n2 x=1 x+3; n1 z+1 fail; n2 z=1`,
    `${TWICE} refused-write-applied`,
  ],
])('names a value that returns and %s', async (_, script, expected) => {
  expect((await idsOf(historyOf(script))).join(' ')).toBe(expected);
});

it('lets the entry of an earlier release accept a repeated write', async () => {
  const findings = await findingsOf(historyOf(`${OVERWRITTEN}; n2 x=1 x+3`));
  expect(findings).toMatchObject([{ id: TWICE, alsoFits: ['lost-write'] }]);
  expect(isAccepted(findings, ['lost-write'])).toBe(true);
});

it('proves a repeated write with both writes and both reads', async () => {
  const history = asRegisters(historyOf(`${OVERWRITTEN}; n1 z+1; n2 x=1 x+3; n2 x=3`));
  const result = await registerModelsChecker().check(history, LIMITS);
  expect(await diagnoseResults({ c: result }, LIMITS)).toMatchObject({
    c: { diagnoses: [{ id: TWICE, ops: [0, 2, 4, 8] }] },
  });
});

it('proves no loss by the last reads of a history without nodes', async () => {
  const history = historyOf(`n1 x+1${'; n1 x=; n2 x='.repeat(3)}`);
  expect(await idsOf(history.map(({ node: _, ...op }) => op))).toEqual([EITHER]);
});

it.each([
  ['write skew', 'n1 x= y+1 | n2 y= x+1; n1 x=1 y=1'],
  ['write skew in a stale snapshot', 'n1 x+1 y+1; n1 x=1 y+2; n2 y=1 x+2; n1 x=2 y=2'],
  ['read skew', 'n1 x+1 y+1; n1 x+2 y+2; n2 x=1 y=2; n1 x=2 y=2'],
  ['read skew over two transactions', 'n1 x+1; n1 y+1; n2 x= y=1; n1 x=1 y=1'],
  ['a lost update', 'n1 x= x+1 | n2 x= x+2; n1 x=2; n2 x=2'],
  ['a dirty read', 'n1 x+1 y+1 fail | n2 x=1; n2 x= y='],
  ['an intermediate read', 'n1 x+1 x+2; n2 x=1; n2 x=2'],
  ['circular information flow', 'n1 x+1 y=1 | n2 y+1 x=1'],
])('does not diagnose %s, even beside a stale read', async (_, script) => {
  const alone = await idsOf(historyOf(script));
  expect(alone).not.toEqual([]);
  expect(alone.filter((id) => !id.startsWith('c/'))).toEqual([]);
  const both = await idsOf(historyOf(`${script}; n1 z+1; n2 z=; n2 z=1`));
  expect(both).toEqual(['stale-read', ...alone]);
});

it('calls no read skew stale if there are more than a report lists', async () => {
  const skews = Array.from({ length: 40 }, (_, at) => at + 2).map(
    (value) => `n1 x+${value} y+${value}; n2 x=${value - 1} y=${value}; n2 x=${value} y=${value}`,
  );
  const ids = await idsOf(historyOf(['n1 x+1 y+1', ...skews].join('; ')));
  expect(ids).toEqual([expect.stringMatching(/^c\//)]);
});

it.each([
  ['serializable', 'n1 x+1; n1 x=; n1 x=1', []],
  ['serializable', 'n1 x+1; n1 x= x+2; n1 x=2', []],
  ['serializable', 'n1 x= x+1; n1 x= x+2; n1 x=2', ['lost-write']],
  ['strong-session-serializable', 'n1 x+1; n2 x=; n2 x=1', []],
  ['strong-session-serializable', 'n1 x+1; n1 x=; n1 x=1', ['stale-read']],
  ['strong-snapshot-isolation', 'n1 x+1; n2 x=; n2 x=1', ['stale-read']],
])('reports only what %s forbids in %s', async (model, script, expected) => {
  const ids = await idsOf(historyOf(`${script}; n3 z+1 fail; n3 z=1`), model);
  expect(ids.toSorted()).toEqual([...expected, 'refused-write-applied'].sort());
});

it.each<[string, RegisterCheckOptions]>([
  ['n1 x+1; n2 x=0; n2 x=1', { initialValue: 0 }],
  ['n1 x+1 x=; n2 x=; n2 x=1', { bufferedWrites: true }],
])('finds the stale read in %s with %j', async (script, options) => {
  expect(await idsOf(historyOf(script), 'strict-serializable', options)).toEqual(['stale-read']);
});

it('lets the entry for a signature accept a stale read beside a partial commit', async () => {
  const findings = await findingsOf(historyOf(`n1 z+1; n2 z=; n2 z=1; ${HALF}; n3 x=2 y=1 final`));
  expect(findings.map(idOf)).toEqual(['partial-commit', 'stale-read']);
  const alone = await findingsOf(historyOf('n1 z+1; n2 z=; n2 z=1'));
  expect(isAccepted(findings, ['partial-commit', ...alone.flatMap(signaturesOf)])).toBe(true);
});

it('leaves the anomalies unclassified without a budget', async () => {
  const history = asRegisters(historyOf('n1 x+1; n2 x=; n2 x=1'));
  const classifier = takeClassifier(await registerModelsChecker().check(history, LIMITS));
  const stopped = await classifier?.(diagnosisBudget(LIMITS, history.length + 1));
  expect(stopped).toMatchObject({ occurrences: [], rest: [expect.anything()] });
});

it('calls a fractured read stale only if lists do, or if that makes the history valid', async () => {
  const isStale = (id: string): boolean => id.includes('stale-read');
  let invalid = 0;
  for (let seed = 1; seed <= scaled(320); seed++) {
    const { history } = shardedHistory(seed, { fractures: true }, 80);
    const ids = await idsOf(history);
    if (ids.length > 0) invalid++;
    expect(ids).not.toContain('lost-write');
    // A register hides the order of concurrent writes, and with it some fractures.
    if (ids.some(isStale) && !ids.every(isStale))
      expect((await findingsOfLists(history)).some(isStale), `${seed}`).toBe(true);
  }
  expect(invalid).toBeGreaterThan(0);
});

it('explains all anomalies of a replica that lags all the time', async () => {
  const ids = new Set<string>();
  for (let seed = 1; seed <= scaled(160); seed++)
    for (const id of await idsOf(plantedHistory(seed, [], 4, 'n3'))) ids.add(id);
  ids.delete(EITHER);
  expect([...ids]).toEqual(['stale-read']);
});

describe.each(firstOrAll([1, 4]))('generated transactions of up to %i operations', (size) => {
  const seeds = Array.from({ length: scaled(160) }, (_, at) => at + 1);

  it.each([
    ['stale-read', ['stale-read', EITHER]],
    ['lost-write', ['lost-write', EITHER]],
    ['refused-write-applied', ['refused-write-applied']],
  ] as const)('%s is never misnamed, and its signatures still accept it', async (bug, names) => {
    const results: (readonly string[])[] = [];
    for (const seed of seeds) {
      const history = plantedHistory(seed, [bug], size);
      const findings = await findingsOf(history);
      // The next write of a register often hides the planted anomaly.
      if (findings.length === 0) continue;
      results.push(findings.map(idOf));
      const result = await registerModelsChecker().check(asRegisters(history), LIMITS);
      const signatures = findingsOfRun({ checkers: { c: result } }).map(idOf);
      expect(isAccepted(findings, signatures)).toBe(true);
    }
    const isRight = (id: string): boolean => names.some((name) => name === id);
    expect(results.flat().filter((id) => !isRight(id) && !id.startsWith('c/'))).toEqual([]);
    const named = results.filter((ids) => ids.every(isRight));
    // Among larger transactions, most such writes look exactly like read skew or a dirty read.
    const share = size === 1 || bug === 'stale-read' ? 0.9 : 0;
    expect(named.length / results.length).toBeGreaterThan(share);
  });
});

it('names a loss beside the lost part of a transaction whose result is unknown', async () => {
  const partial = 'n3 x+1; n3 x+2 y+3 info; n3 y=3 y+4; n2 x=1 x+5 y+6 | n3 x+7';
  const loss = 'n1 z+101; n2 z=101; n2 z= z+102; n1 z=102; n3 z=102';
  expect(await idsOf(historyOf(`${partial}; ${loss}`))).toContain('lost-write');
});
