// A sweep of events whose runs have scripted results.

import { describe, expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { sweep } from './scripted-sweep.ts';

const NAMES = ['leader-isolated', 'leader-killed', 'bridge'];
const sighting = (event, count = 1) => ({
  event,
  count,
  role: 'follower',
  afterMs: 100 * count,
  hasLeader: true,
});
const LOST = {
  verdict: 'invalid',
  checkers: {
    set: { verdict: 'invalid', anomalies: [{ kind: 'lost-element', summary: '', ops: [] }] },
  },
};
const doubt = (code) => ({ verdict: 'unknown', doubts: [{ code, text: code }] });

/** `result` gets the params of a run's scenarios, and `record` those of one. */
async function sweepEvents({
  result = () => null,
  record = () => null,
  selection = {},
  ...settings
} = {}) {
  const performed = [];
  const execute = async ({ planned: { spec } }) => {
    const plan = (spec.plan ?? []).map(({ params }) => params);
    performed.push(...plan);
    const records = plan.map((params) => ({
      ...{ outcome: 'performed', from: 0, until: 0, hasLeader: true, failoverMs: 700 },
      ...(params.trigger && { there: 'n2', isPromoted: true }),
      events: [
        sighting('logs voting', 5),
        sighting('logs installing snapshot'),
        sighting(`logs once ${params.turn}`),
      ],
      ...record(params),
    }));
    const results = { verdict: 'valid', checkers: {}, doubts: [], faults: [], durationsMs: {} };
    return { results: { ...results, ...(spec.plan && { scenarios: records }), ...result(plan) } };
  };
  const results = await sweep({
    ...{ execute, kinds: [], chosen: { system: {}, request: {} } },
    selection: { levels: ['core'], ...selection },
    planned: { spec: { system: 'store', runtime: 'sim', seed: 1, nodes: 3 } },
    events: {
      scenarios: scenarios.filter(({ name }) => NAMES.includes(name)),
      faults: ['isolate', 'kill', 'pause', 'power'],
      rate: 40,
    },
    ...settings,
  });
  return { ...results, performed, triggers: performed.flatMap(({ trigger }) => trigger ?? []) };
}

/** Gives this result to the first run with several scenarios. */
function once(result) {
  const results = [result];
  return (plan) => plan.length > 1 && results.pop();
}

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

  it('names the fault and its event in a sentence, with its recurrence', async () => {
    let runs = 0;
    const isCause = ({ trigger }) =>
      trigger?.inject === 'power' && trigger.event.includes('snapshot');
    const { violations, counts } = await sweepEvents({
      result: (plan) => plan.some(isCause) && ++runs !== 3 && LOST,
    });
    expect(violations).toMatchObject([
      {
        text: 'Acknowledged writes are lost if a follower loses power just after `installing snapshot`, and then becomes leader (scenario leader-isolated)',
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
      reasons: ['no-failover (run-2)'],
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

  it('divides the events among shards', async () => {
    const shards = await Promise.all(
      [1, 2].map((index) => sweepEvents({ selection: { shard: { index, count: 2 } } })),
    );
    const tried = shards.flatMap(({ triggers }) => triggers.map((each) => JSON.stringify(each)));
    expect([tried.length, new Set(tried).size]).toEqual([6, 6]);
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
