// The verdict and the statuses of a sweep of events, given scripted results of its runs.

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scenarios, suits } from '../../../nemeses/scenario/catalog.ts';
import { Costs } from '../../../src/sweep/costs.ts';
import { doubt, LOST, NAMES, once, sighting, sweepEvents } from './scripted-events.ts';

describe('a sweep of events', () => {
  it('tries the events that recur, the rarest first, at the measured pace', async () => {
    const { verdict, triggers, performed, levels } = await sweepEvents();
    expect(verdict).toBe('valid');
    expect([...new Set(triggers.map(({ event }) => event))]).toEqual([
      'logs installing snapshot',
      'logs voting',
    ]);
    expect(performed.at(-1).failoverMs).toBe(700);
    expect(levels).toMatchObject([
      { level: 'core', result: 'valid', faults: 9 },
      { level: 'more-events', result: 'not-run', faults: 10 },
    ]);
  });

  it('aims at a moment in its most reliable scenario, and outlasts a few misses', async () => {
    let attempts = 0;
    const { verdict, performed } = await sweepEvents({
      record: ({ name, turn, trigger }) => ({
        events:
          name === 'bridge' ? [sighting('moment vote', 9)] : [sighting('moment vote')].slice(turn),
        ...(trigger && ++attempts <= 9 && { outcome: 'missed', there: undefined }),
      }),
    });
    expect([verdict, performed.at(-1).name]).toEqual(['valid', 'bridge']);
  });

  it('names the fault and its event in a sentence, with its recurrence', async () => {
    let runs = 0;
    const isCause = ({ trigger }) =>
      trigger?.inject === 'power' && trigger.event.includes('snapshot');
    const { violations, counts } = await sweepEvents({
      result: (plan) => plan.some(isCause) && ++runs !== 3 && LOST,
    });
    expect(violations).toMatchObject([
      {
        text: 'Acknowledged writes are lost if a follower loses power just after `installing snapshot`, and then becomes leader (scenario bridge)',
        recurrence: { failed: 2, clusters: 3 },
      },
    ]);
    expect(counts).toMatchObject({ violated: 1, passed: 8 });
  });

  it('keeps a violation that does not recur', async () => {
    expect(await sweepEvents({ result: once(LOST) })).toMatchObject({
      verdict: 'invalid',
      violations: [{ isConfirmed: false }],
    });
  });

  it.each([
    ['no-recovery', 'unknown'],
    ['node-behind', 'unknown'],
    ['fault-without-evidence', 'valid'],
  ])('after one run with %s, whose scenarios then pass, is %s', async (code, verdict) => {
    expect(await sweepEvents({ result: once(doubt(code)) })).toMatchObject({
      verdict,
      counts: { passed: 9 },
    });
  });

  it('gives up without a first failover', async () => {
    const results = await sweepEvents({
      result: (plan) => plan.length > 0 && doubt('no-failover'),
    });
    expect(results).toMatchObject({
      verdict: 'unknown',
      ending: 'abandoned',
      reasons: [
        expect.stringMatching(
          /^a failover was missing in run-2, and again on a fresh cluster: no new leader .* \(run-3\)$/,
        ),
      ],
    });
    expect(await sweepEvents({ stored: results })).toMatchObject({
      verdict: 'unknown',
      ending: 'complete',
      reasons: results.reasons,
    });
  });

  it.each([
    ['moment vote', 'unknown'],
    ['logs voting', 'valid'],
  ])('that does not reach %s again is %s', async (event, verdict) => {
    const record = ({ trigger }) =>
      trigger ? { outcome: 'missed', there: undefined } : { events: [sighting(event)] };
    expect(await sweepEvents({ record })).toMatchObject({ verdict, counts: { 'not-reached': 3 } });
  });

  it('lets the nodes take turns without roles, and notes a silent log', async () => {
    const { performed, notes } = await sweepEvents({
      record: () => ({ hasLeader: false, events: [] }),
    });
    expect(performed.filter(({ name }) => name === 'bridge').map(({ turn }) => turn)).toEqual([
      0, 1, 2,
    ]);
    expect(notes.join()).toMatch(/take turns.*logged nothing/);
  });

  it('is unknown if no scenario shows a moment of the config', async () => {
    const system = { source: {}, moments: [{ name: 'vote', event: 'logs vtoing' }] };
    const { verdict, reasons } = await sweepEvents({ chosen: { system, request: {} } });
    expect([verdict, reasons]).toEqual(['unknown', [expect.stringContaining('logs vtoing')]]);
  });

  it('reaches an event through a longer scenario if the shortest one misses it', async () => {
    const record = ({ name, trigger }) => ({
      events: [{ ...sighting('logs voting'), afterMs: NAMES.indexOf(name) }],
      ...(trigger && name !== 'bridge' && { outcome: 'missed', there: undefined }),
    });
    expect((await sweepEvents({ record })).counts).toMatchObject({ passed: 6, 'not-reached': 0 });
  });

  it('divides the events among shards', async () => {
    const shards = await Promise.all(
      [1, 2].map((index) => sweepEvents({ selection: { shard: { index, count: 2 } } })),
    );
    const tried = shards.flatMap(({ triggers }) => triggers.map((each) => JSON.stringify(each)));
    expect([tried.length, new Set(tried).size]).toEqual([6, 6]);
  });

  it('finds and tries the calls after core', async () => {
    const selection = { levels: undefined };
    const { verdict, levels } = await sweepEvents({ kinds: ['calls'], selection });
    expect(verdict).toBe('valid');
    expect(levels.find(({ level }) => level === 'calls')).toMatchObject({
      result: 'valid',
      tried: 3,
    });
  });

  it('adds a level on resuming, without repeating a fault', async () => {
    const stored = await sweepEvents();
    const { performed, counts } = await sweepEvents({
      stored,
      selection: { levels: ['more-events'] },
    });
    expect([performed.length, counts.passed]).toEqual([10, 19]);
  });
});

describe('a sweep of events that has tested too little', () => {
  const MISSED = { outcome: 'missed', there: undefined };
  const missing = ({ trigger }) => trigger?.event === 'logs voting' && MISSED;

  it.each([
    [{ only: ['voting'] }, missing],
    [{ only: ['voting', 'installing'] }, missing],
    [{ only: ['typo'], shard: { index: 1, count: 2 } }, missing],
    [{ only: ['dialing'] }, () => ({ events: [sighting('logs dialing')] })],
    [
      { only: ['bridge', 'leader-killed'] },
      ({ name }) => name === 'bridge' && { outcome: 'impossible' },
    ],
  ])('is unknown if no fault of %j was injected', async (selection, record) => {
    expect(await sweepEvents({ selection, record })).toMatchObject({
      verdict: 'unknown',
      reasons: [expect.stringContaining(`--only "${selection.only[0]}"`)],
    });
  });

  it('does not clear an undecided fault by missing its event', async () => {
    let hasFired = false;
    const { verdict, reasons } = await sweepEvents({
      record: (params) => hasFired && missing(params),
      result: (plan) => {
        if (hasFired || !plan.some(missing)) return null;
        hasFired = true;
        return doubt('checker-undecided');
      },
    });
    expect([verdict, reasons[0]]).toEqual(['unknown', expect.stringContaining('did not recur')]);
  });

  it('learns the events of a scenario that passes only on resuming', async () => {
    const isBridge = ({ name }) => name === 'bridge';
    const record = (params) => isBridge(params) && { events: [sighting('moment rare')] };
    const result = (plan) => plan.some(isBridge) && doubt('fault-without-evidence');
    const stored = await sweepEvents({ record, result });
    const { verdict, triggers } = await sweepEvents({ record, stored });
    expect([stored.verdict, verdict]).toEqual(['unknown', 'valid']);
    expect(triggers.map(({ event }) => event)).toEqual(Array(3).fill('moment rare'));
  });

  it('does not pass a scenario whose run found no leader to aim at', async () => {
    const record = ({ name }) => ({ hasLeader: name !== 'bridge' });
    expect((await sweepEvents({ record })).reasons).toEqual([
      expect.stringContaining('no single node reported that it leads'),
    ]);
  });
});

describe('the sentences of a sweep of events', () => {
  it('names the symptom of a suspect', async () => {
    const { activities } = await sweepEvents({ result: once(LOST) });
    expect(activities.join()).toMatch(/Acknowledged writes are lost in run-\d+; to try alone: /);
  });

  it.each([
    [['bridge'], ''],
    [undefined, ' before it had found all points'],
  ])('counts no faults that are left after bailing out of %j', async (only, rest) => {
    const result = (plan) => plan.length > 0 && LOST;
    const { reasons } = await sweepEvents({ bail: true, selection: { only }, result });
    expect(reasons).toEqual([`the sweep stopped at its first violation${rest}`]);
  });

  it.each([
    [true, 'again to learn which events recur'],
    [false, 'again to target another node'],
  ])('says why it repeats a scenario (leader: %s)', async (hasLeader, reason) => {
    const { activities } = await sweepEvents({ record: () => ({ hasLeader }) });
    const repeated = activities.filter((each) => each.startsWith('again'));
    expect([...new Set(repeated.map((each) => each.split(':')[0]))]).toEqual([reason]);
  });

  it('measures no failover with the scenarios of a leaderless cluster', async () => {
    const { activities } = await sweepEvents({
      record: () => ({ hasLeader: false, failoverMs: undefined }),
      events: {
        scenarios: scenarios.filter((each) => suits(each, 'none') && each.name !== 'churn'),
        ...{ besideMain: [], faults: ['isolate'], rate: 40 },
      },
      selection: { levels: ['scenarios'] },
    });
    expect(activities.join()).toContain('first scenario: exactly a quorum');
    expect(activities.join()).not.toContain('measuring a failover');
  });

  it('reports the scenarios that have passed on only one cluster', async () => {
    const stop = new AbortController();
    const result = (plan) => plan.length > 1 && stop.abort();
    const { reasons, levels, progress } = await sweepEvents({ signal: stop.signal, result });
    expect(reasons[0]).toContain('3 of the remaining scenarios already passed on a first cluster');
    expect(levels[0]).toMatchObject({ level: 'core', result: 'incomplete' });
    expect(progress.join()).toMatch(/0\/0 measuring a failover.*1\/3 .*2\/3 .*3\/3 /);
  });

  it.each([
    [1, 5],
    [2, 3],
  ])('after a run of %d of 3 scenarios, estimates the time of %d', async (length, attempts) => {
    const estimate = vi.spyOn(Costs.prototype, 'estimateMs');
    estimate.mockImplementation((faults) => faults.length);
    onTestFinished(() => estimate.mockRestore());
    const stop = new AbortController();
    const result = (plan) => plan.length === length && stop.abort();
    const { levels } = await sweepEvents({ signal: stop.signal, result });
    expect(levels[0].estimatedMs).toBe(attempts);
  });

  it('explains a run that failed before its scenario', async () => {
    const result = (plan) => plan[0]?.trigger && { ...LOST, scenarios: [] };
    expect((await sweepEvents({ result })).reasons[0]).toContain('failed before the scenario');
  });

  it('advises resuming if a moment did not recur', async () => {
    const record = ({ trigger }) =>
      trigger ? { outcome: 'missed', there: undefined } : { events: [sighting('moment vote')] };
    expect((await sweepEvents({ record })).reasons[0]).toMatch(/a moment did not.*--resume/);
  });
});
