// The verdict and the statuses of a sweep, given scripted results of its runs.

import { describe, expect, it } from 'vitest';
import { ruleChecker } from '../../../checkers/rules/rule-checker.ts';
import { InterruptedError } from '../../../src/base/errors.ts';
import { unlessDistorted } from '../../../src/run/judging/distortions.ts';
import { judgeRun } from '../../../src/run/judging/verdict.ts';
import { INVALID, suspecting, sweep, unknown } from './scripted-sweep.ts';

describe('a sweep', () => {
  it('is valid if all faults pass', async () => {
    expect(await sweep()).toMatchObject({ verdict: 'valid', counts: { passed: 3 } });
  });

  it('finds the fault of a failed run without a suspect', async () => {
    const results = await sweep({ outcome: (ids) => ids.includes('a') && INVALID });
    expect(results).toMatchObject({
      a: 'violated',
      b: 'passed',
      violations: [{ isConfirmed: true }],
    });
  });

  it('discards and repeats its first run if a database requires TLS', async () => {
    const outcome = (_, { spec }) =>
      spec.exploration.tlsServers?.length === 0 && { ...INVALID, tlsServer: 'db' };
    const notes = [expect.stringContaining('to db failed without TLS')];
    expect(await sweep({ outcome })).toMatchObject({ verdict: 'valid', violations: [], notes });
  });

  it('declines TLS after decryption has failed, before it leaves TLS on', async () => {
    const attempts = [];
    const outcome = (_, { spec }) => {
      const { tlsServers, undecryptable } = spec.exploration;
      if (tlsServers) attempts.push([undecryptable, tlsServers]);
      return (
        tlsServers?.length === 0 && {
          ...INVALID,
          tlsServer: 'db',
          wasDecrypting: undecryptable.length === 0,
        }
      );
    };
    expect(await sweep({ outcome })).toMatchObject({ verdict: 'valid' });
    expect(attempts).toEqual([
      [[], []],
      [['db'], []],
      [['db'], ['db']],
    ]);
  });

  it('reports its progress while it finds the points', async () => {
    expect((await sweep()).activities).toContain('finding the points: 3 after 1 operation');
  });

  it('lists each violated point, even if two have one description', async () => {
    const outcome = (ids) => ids.length > 0 && INVALID;
    const { violations } = await sweep({ reached: () => ['a1', 'a2'], outcome });
    expect(violations).toMatchObject([
      { text: expect.stringContaining('[point a2]'), similar: [{ point: { id: 'a1' } }] },
    ]);
  });

  it('keeps a violation that needs several faults', async () => {
    const results = await sweep({ outcome: (ids) => ids.length > 2 && INVALID });
    expect(results).toMatchObject({ verdict: 'invalid', violations: [{ isConfirmed: false }] });
  });

  it('is unknown if such a violation cannot be confirmed', async () => {
    const warnings = [{ code: 'syncs-untraced', text: 'no trace' }];
    const checkers = unlessDistorted(INVALID.checkers, { doubts: [], warnings });
    const distorted = { checkers, warnings, ...judgeRun(checkers, []) };
    const results = await sweep({ outcome: (ids) => ids.length > 2 && distorted });
    expect(results.verdict).toBe('unknown');
  });

  it('notes each kind of warning of its runs once', async () => {
    const outcome = (_, { number }) => ({
      warnings: [{ code: 'files-outside-volumes', text: `app modified /tmp/${number}` }],
    });
    expect((await sweep({ outcome })).notes).toEqual(['app modified /tmp/1']);
  });

  it('is unknown at its time limit, and can be resumed', async () => {
    const stored = await sweep({ timeLimitMs: 0 });
    expect(stored).toMatchObject({ verdict: 'unknown', ending: 'time-limit' });
    expect(await sweep({ stored })).toMatchObject({ verdict: 'valid', counts: { passed: 3 } });
  });
});

describe('a point', () => {
  const once = (number) => (number === 1 ? ['a', 'b'] : ['a']);

  it('that does not occur again makes the sweep unknown, until a resume reaches it', async () => {
    const stored = await sweep({ reached: once });
    const reasons = [expect.stringContaining('did not occur again, such as `CALL b`')];
    expect(stored).toMatchObject({ verdict: 'unknown', b: 'not-reached', reasons });
    expect(await sweep({ stored })).toMatchObject({ verdict: 'valid', b: 'passed' });
  });

  it('need not occur again if its step had the fault on another path', async () => {
    const results = await sweep({ reached: once, traits: { a: { step: 's' }, b: { step: 's' } } });
    expect(results).toMatchObject({ verdict: 'valid', b: 'not-reached' });
  });

  it('is not given up by a run that does not count', async () => {
    const results = await sweep({
      reached: (number) => ([2, 3].includes(number) ? ['a'] : ['a', 'b']),
      outcome: (_, { number }) => number === 3 && unknown('the host was starved', 'overloaded'),
    });
    expect(results.b).toBe('passed');
  });

  it('that the first run missed belongs to each shard that sees it', async () => {
    const results = await sweep({
      selection: { shard: { index: 1, count: 2 } },
      reached: (number) => (number === 1 ? ['a', 'b'] : ['a', 'b', 'd']),
    });
    expect(results).toMatchObject({ a: 'passed', b: 'skipped', d: 'passed' });
  });

  it.each([
    [{ only: ['CALL a', 'CLAL b'] }, 'CLAL b'],
    [{ points: ['calls', 'files'] }, 'files'],
  ])('must exist for each part of the selection %j', async (selection, text) => {
    expect((await sweep({ selection })).reasons).toEqual([expect.stringContaining(text)]);
  });

  it('is noted if a shard has none for a selected text', async () => {
    const selection = { only: ['CALL a', 'CALL b', 'CLAL c'], shard: { index: 1, count: 2 } };
    const notes = [expect.stringContaining('CLAL c')];
    expect(await sweep({ selection })).toMatchObject({ verdict: 'valid', notes });
  });
});

describe('a suspect of a valid run', () => {
  const suspected = (alone, settings) =>
    sweep({
      reached: () => ['a'],
      outcome: (_, { isAlone }) => (isAlone ? alone() : { suspicions: suspecting('a') }),
      ...settings,
    });

  it('passes if it passes alone', async () => {
    expect((await suspected(() => ({}))).a).toBe('passed');
  });

  it('is inconclusive if it cannot be injected alone', async () => {
    expect(await suspected(() => ({ faults: [] }))).toMatchObject({
      a: 'inconclusive',
      announced: [expect.stringContaining('inconclusive if')],
    });
  });

  it('is inconclusive if no later run reaches it', async () => {
    const results = await sweep({
      reached: (number) => (number <= 2 ? ['a', 'b'] : ['b']),
      outcome: (ids, { isAlone }) =>
        isAlone ? { faults: [] } : ids.includes('a') && { suspicions: suspecting('a') },
    });
    expect(results).toMatchObject({ verdict: 'unknown', a: 'inconclusive' });
  });

  it('is left to try if the sweep ends after clearing a likelier one', async () => {
    const end = new AbortController();
    const outcome = (ids, { isAlone }) => {
      if (!isAlone) return ids.includes('a') && { suspicions: suspecting(...ids.toReversed()) };
      end.abort();
      return ids.includes('a') && INVALID;
    };
    const stored = await sweep({ outcome, signal: end.signal });
    expect(await sweep({ outcome, stored })).toMatchObject({ verdict: 'invalid', a: 'violated' });
  });

  it('is left to try if its confirmation is interrupted', async () => {
    const end = new AbortController();
    const interrupt = () => {
      end.abort();
      throw new InterruptedError({ message: 'interrupted' });
    };
    expect((await suspected(interrupt, { signal: end.signal })).a).toBe('pending');
  });

  it('is inconclusive if its confirmation is, even after the run has passed', async () => {
    const late = () => new Promise((resolve) => setImmediate(resolve, unknown('no answer')));
    const outcome = (_, { isAlone }) => (isAlone ? late() : { early: suspecting('a') });
    expect((await sweep({ jobs: 2, outcome })).a).toBe('inconclusive');
  });
});

describe('a check whose observation fails', () => {
  const op = { f: 'observe-final', key: 'list', process: 0, time: 0 };
  const list = ruleChecker({ name: 'list', condition: { kind: 'noRows' }, everyMs: null }).check([
    { ...op, index: 0, type: 'invoke' },
    { ...op, index: 1, type: 'fail', error: { text: 'status 500: no author' } },
  ]);
  const judged = (checkers, doubts = []) => ({ checkers, ...judgeRun(checkers, doubts) });
  const broken = judged({ list }, [
    { code: 'no-recovery', text: 'stalled', check: 'list', causes: ['observation-failed'] },
  ]);
  const outcome = (ids) => ids.some((id) => id.startsWith('c')) && broken;

  it('is unknown, with the fault, the last response and a remedy', async () => {
    const { checkers, reasons } = await sweep({ outcome });
    expect(checkers).toEqual({ list: 'unknown', recovery: 'unknown' });
    expect(reasons.join()).toMatch(/`CALL c` returns an error.*`list`.*500: no author.*noRows/);
  });

  it('is unknown if the same fault violates another check', async () => {
    const both = judged({ list, ...INVALID.checkers });
    const stored = await sweep({ outcome: (ids) => ids.includes('c') && both });
    expect((await sweep({ stored })).checkers).toMatchObject({ list: 'unknown', rule: 'invalid' });
  });

  it('is unknown if that needs several faults', async () => {
    const results = await sweep({ outcome: (ids) => ids.length > 2 && judged({ list }) });
    expect(results).toMatchObject({ verdict: 'unknown', checkers: { list: 'unknown' } });
  });

  it('is confirmed once for similar faults', async () => {
    const { runs, counts } = await sweep({ reached: () => ['a', 'c1', 'c2'], outcome });
    expect(counts).toMatchObject({ passed: 1, inconclusive: 2 });
    expect(runs.filter(({ purpose }) => purpose === 'confirm')).toHaveLength(1);
  });

  it('stays unknown after a resumed sweep has passed the same fault', async () => {
    expect(await sweep({ stored: await sweep({ outcome }) })).toMatchObject({
      verdict: 'unknown',
      c: 'passed',
      checkers: { list: 'unknown', recovery: 'unknown' },
    });
  });

  it('does not keep a resumed sweep from its other faults', async () => {
    const end = new AbortController();
    const stored = await sweep({
      signal: end.signal,
      outcome: (ids, { isAlone }) => (isAlone && end.abort()) || outcome(ids),
    });
    const tried = [];
    await sweep({ stored, outcome: (ids) => void tried.push(ids) });
    expect(tried).toEqual([['a', 'b'], ['c']]);
  });
});
