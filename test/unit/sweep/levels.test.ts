// The levels of a sweep and its use of a snapshot, given scripted results of its runs.

import { describe, expect, it } from 'vitest';
import { InterruptedError } from '../../../src/base/errors.ts';
import { resolveRequest } from '../../../src/library/run.ts';
import { Ledger } from '../../../src/sweep/ledger.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { planSweep } from '../../../src/sweep/plan-sweep.ts';
import { RunLimit } from '../../../src/sweep/run-limit.ts';
import { INVALID, suspecting, sweep, unknown } from './scripted-sweep.ts';

const traits = { a: { classes: { error: 'x' } }, b: { classes: { error: 'x' } } };
const core = { selection: { levels: ['core'] } };
const resultsOf = ({ levels }) =>
  levels.map(({ level, result, faults }) => `${level} ${result} ${faults}`);

describe('levels', () => {
  it('leave equivalent faults out of core, and say so', async () => {
    const results = await sweep({ traits, ...core });
    expect(results).toMatchObject({ verdict: 'valid', a: 'passed', b: 'skipped', c: 'passed' });
    expect(resultsOf(results)).toEqual(['core valid 2', 'equivalent not-run 1']);
  });

  it('follow core by default, each with its result', async () => {
    const results = await sweep({ traits, outcome: (ids) => ids.includes('b') && INVALID });
    expect([results.verdict, ...resultsOf(results)]).toEqual([
      'invalid',
      'core valid 2',
      'equivalent invalid 1',
    ]);
  });

  it.each([
    ['valid', {}],
    ['unknown', { levels: ['equivalent'] }],
    ['unknown', { points: ['calls'] }],
    ['unknown', { only: ['CALL'] }],
  ])('give %s without time for them, with the selection %j', async (verdict, selection) => {
    const stored = await sweep({ traits, ...core });
    expect((await sweep({ traits, stored, selection, timeLimitMs: 0 })).verdict).toBe(verdict);
  });

  it.each([
    ['valid', {}],
    ['unknown', { levels: ['equivalent'] }],
    ['unknown', { points: ['calls'] }],
    ['unknown', { only: ['CALL'] }],
  ])('give %s if a step beyond core is not reached, with %j', async (verdict, selection) => {
    const reached = (number) => (number === 1 ? ['a', 'b'] : ['a']);
    expect(await sweep({ traits, reached, selection })).toMatchObject({
      verdict,
      b: 'not-reached',
    });
  });

  it('skip the stored faults that the host cannot inject, unless they are required', async () => {
    const stored = await sweep({ traits, ...core });
    const settings = { traits, stored, impossibleKinds: ['calls'] };
    expect(await sweep(settings)).toMatchObject({ verdict: 'valid', a: 'passed', b: 'skipped' });
    const required = { selection: { levels: ['equivalent'] }, timeLimitMs: 0 };
    expect(await sweep({ ...settings, ...required })).toMatchObject({
      verdict: 'unknown',
      b: 'pending',
    });
  });

  it('are a limit if faults are left after their violation', async () => {
    const settings = {
      traits: { ...traits, c: traits.a },
      outcome: (ids) => ids.includes('b') && INVALID,
    };
    const stored = await sweep({ ...settings, bail: true });
    expect(outcomeOfSweep(await sweep({ ...settings, stored, timeLimitMs: 0 }))).toMatchObject({
      ending: 'complete',
      isWhole: false,
      limits: expect.arrayContaining([expect.objectContaining({ subject: 'equivalent' })]),
    });
    expect(outcomeOfSweep(await sweep({ ...settings, stored })).isWhole).toBe(true);
  });

  it('use an equivalent fault if the first does not occur again', async () => {
    const reached = (number) => (number === 1 ? ['a', 'b'] : ['b']);
    expect(await sweep({ traits, reached, ...core })).toMatchObject({
      verdict: 'valid',
      b: 'passed',
    });
  });

  it('do not replace a suspect by an equivalent fault', async () => {
    const results = await sweep({
      ...{ traits, ...core },
      reached: (number) => (number <= 2 ? ['a', 'b', 'c'] : ['b']),
      outcome: (ids, { isAlone }) =>
        isAlone ? { faults: [] } : ids.includes('a') && { suspicions: suspecting('a') },
    });
    expect(results).toMatchObject({ verdict: 'unknown', a: 'inconclusive' });
  });

  it('announce a suspect of an optional level, and are not valid until it is decided', async () => {
    const end = new AbortController();
    const outcome = (ids, { isAlone }) => {
      if (!isAlone)
        return ids.includes('b') && { early: suspecting('b'), suspicions: suspecting('b') };
      end.abort();
      throw new InterruptedError({ message: 'interrupted' });
    };
    const stored = await sweep({ traits, outcome, signal: end.signal });
    expect(stored.suspects).toEqual([expect.stringContaining('`rule` may fail if `CALL b`')]);
    expect(stored.activities).toContain(stored.suspects[0]);
    expect(await sweep({ traits, stored, timeLimitMs: 0 })).toMatchObject({
      verdict: 'unknown',
      b: 'pending',
    });
  });

  it('are not valid if an optional fault left a check unanswered as the time ran out', async () => {
    const end = new AbortController();
    const doubts = ['cut-short', 'observation-failed'].flatMap(
      (cause) => unknown('', cause).doubts,
    );
    const outcome = (ids) => {
      if (!ids.includes('b')) return {};
      end.abort();
      return { verdict: 'unknown', doubts };
    };
    const stored = await sweep({ traits, outcome, signal: end.signal });
    expect((await sweep({ traits, stored, timeLimitMs: 0 })).verdict).toBe('unknown');
  });

  it('let a fault of core that must be repeated go before the optional ones', async () => {
    const ledger = new Ledger({}, (await sweep({ traits, timeLimitMs: 0 })).points);
    ledger.configure({ levels: ['core', 'equivalent'] });
    expect(ledger.withheld('calls')).toEqual(['b:error']);
    ledger.claimed.add('a:error').add('c:error');
    expect(ledger.pending('calls')).toEqual(['b:error']);
  });

  it('refuse files if only calls are swept', async () => {
    const able = { available: true };
    const capabilities = { 'break-exchanges': able, 'disturb-clients': able };
    const planning = planSweep({
      chosen: await resolveRequest({ system: 'redis' }),
      runtime: { name: 'docker', capabilities: async () => capabilities },
      settings: { points: ['calls'], levels: ['files'] },
    });
    await expect(planning).rejects.toThrow('--level files');
  });

  it.each([
    ['idle-drop', 'valid'],
    ['outage', 'unknown'],
  ])('treat an unreached %s as %s', async (effect, verdict) => {
    const reached = (number) => (number === 1 ? ['a', 'b'] : ['a']);
    const results = await sweep({ reached, traits: { b: { effects: [effect] } }, ...core });
    expect(results).toMatchObject({ verdict, counts: { 'not-reached': 1 } });
  });

  it('keep core finite if points multiply', async () => {
    const results = await sweep({
      reached: (number) => ['a', `n${number}`].slice(0, number),
      ...core,
    });
    expect(resultsOf(results)).toEqual(['core valid 1', 'second-faults not-run 1']);
  });
});

describe('a fault that is tried once for each link', () => {
  const ofLink = { effects: ['error', 'outage'], classes: { error: 'x', outage: 'link' } };
  const link = { reached: () => ['a', 'b'], traits: { a: ofLink, b: ofLink } };
  const outagesOf = ({ verdict, points }) => [
    verdict,
    ...points.map(({ trials }) => trials.outage),
  ];

  it('moves to another call if it never has an effect at the first', async () => {
    const results = await sweep({ ...link, outcome: () => ({ withdrawn: ['a:outage'] }) });
    expect(outagesOf(results)).toEqual(['valid', 'not-reached', 'passed']);
  });

  it('is also tried once if the resumed sweep stored no classes', async () => {
    const stored = await sweep({ reached: link.reached, timeLimitMs: 0 });
    expect(outagesOf(await sweep({ ...link, stored }))).toEqual(['valid', 'passed', undefined]);
  });

  it('is tried at each call for which --only names it', async () => {
    const results = await sweep({ ...link, selection: { only: ['a:outage', 'b:outage'] } });
    expect(outagesOf(results)).toEqual(['valid', 'passed', 'passed']);
  });
});

describe('a snapshot', () => {
  async function restored(result, settings = core) {
    const events = [];
    const prepare = async () => ({ remove: async () => void events.push('removed') });
    const outcome = (_, { snapshot }) => {
      events.push(snapshot ? 'restored' : 'fresh');
      return snapshot && result;
    };
    return { ...(await sweep({ isApplication: true, prepare, outcome, ...settings })), events };
  }

  it('starts the clusters of core, and leaves the first start uncounted', async () => {
    const results = await restored({});
    expect(results.events).toEqual(['restored', 'restored', 'removed']);
    expect(resultsOf(results)).toEqual(['core valid 3', 'startup not-run null']);
  });

  it('is not used to find the points of the first start', async () => {
    expect((await restored({}, {})).events).toEqual(['restored', 'restored', 'fresh', 'removed']);
  });

  it.each([
    ['valid', unknown('the seed job failed')],
    ['unknown', INVALID],
  ])('is dropped if its first run does not pass, and the sweep is %s', async (verdict, result) => {
    expect(await restored(result)).toMatchObject({
      verdict,
      events: ['restored', 'removed', 'fresh', 'fresh'],
    });
  });
});

describe('after Ctrl-C', () => {
  it.each([true, false])('a run gets time for its checks if it has faults: %s', (hasFaults) => {
    const end = new AbortController();
    const { signal } = end;
    const limit = new RunLimit({
      runtime: { name: 'docker' },
      signal,
      interruption: signal,
      leftMs: () => 1e6,
    });
    const observer = limit.watch({});
    if (hasFaults) observer.faultInjected();
    end.abort();
    expect([limit.signal.aborted, observer.isHurried()]).toEqual([!hasFaults, true]);
    limit.close();
  });

  it('the faults before a missing effect have passed', async () => {
    const end = new AbortController();
    const outcome = (ids) => {
      if (ids.length === 0) return {};
      end.abort();
      return { ...unknown('an effect is missing', 'cut-short'), suspicions: suspecting('b') };
    };
    const stored = await sweep({ outcome, signal: end.signal });
    expect(stored).toMatchObject({ a: 'passed', b: 'pending', c: 'pending' });
    expect((await sweep({ stored })).verdict).toBe('valid');
  });
});
