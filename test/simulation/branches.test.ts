// A run that is the same up to a moment, and something else from there on: with other draws, or
// because one message fares differently.

import { describe, expect, it, test } from 'vitest';
import { createBranchingRandom, createRandom } from '../../src/base/random.ts';
import { formatOp } from '../../src/history/jsonl.ts';
import type { Branch, RunSpec } from '../../src/run/types.ts';
import type { MessageEvent, MessageFate } from '../../src/runtime/observation/message-trace.ts';
import { systems } from '../../systems/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { firstOrAll } from '../support/tiers.ts';

const MOMENT = 2_500_000_000;

async function historyOf(spec: RunSpec): Promise<readonly string[]> {
  const lines: string[] = [];
  await simulate(spec, { observer: { op: (op) => lines.push(formatOp(op)) } });
  return lines;
}

/** The lines of events before a moment. */
function before(moment: number, lines: readonly string[]): readonly string[] {
  return lines.filter((line) => JSON.parse(line).time < moment);
}

test.each(firstOrAll([...systems.values()]))(
  '$name is the same up to where a run branches, and differs from there on',
  async ({ name, workloads: [workload = ''] }) => {
    const spec = raftKvSpec({ system: name, workload, timeLimitMs: 5_000, profile: 'swarm' });
    const whole = await historyOf(spec);
    const future = (...branches: readonly Branch[]) => historyOf({ ...spec, branches });
    const first = await future({ at: MOMENT, salt: 1 });
    expect(before(MOMENT, whole).length).toBeGreaterThan(50);
    expect(before(MOMENT, first)).toEqual(before(MOMENT, whole));
    expect(first).not.toEqual(whole);
    expect(await future({ at: MOMENT, salt: 1 })).toEqual(first);

    const second = await future({ at: MOMENT, salt: 2 });
    expect(before(MOMENT, second)).toEqual(before(MOMENT, whole));
    expect(second).not.toEqual(first);

    const later = MOMENT + 1_000_000_000;
    const branchOfFirst = await future({ at: MOMENT, salt: 1 }, { at: later, salt: 1 });
    expect(before(later, branchOfFirst)).toEqual(before(later, first));
    expect(branchOfFirst).not.toEqual(first);
  },
);

test('the planned faults stay where a run branches, and hit what they would have hit', async () => {
  const spec = raftKvSpec({ nemesis: ['kill'], timeLimitMs: 10_000 });
  const killsOf = async (branches: readonly Branch[]) => {
    const { results } = await simulate({ ...spec, branches });
    return results.faults.map(({ id, planned, resolved }) => ({ id, planned, resolved }));
  };
  const kills = await killsOf([]);
  const at = kills[0]?.planned?.at ?? 0;
  expect(at).toBeGreaterThan(0);
  expect(await killsOf([{ at, salt: 1 }])).toEqual(kills);
});

describe('a single message', () => {
  const spec = raftKvSpec({ nemesis: ['partition'], timeLimitMs: 3_000 });

  async function eventsOf(fates: readonly MessageFate[]): Promise<readonly MessageEvent[]> {
    const events: MessageEvent[] = [];
    await simulate({ ...spec, fates }, { onMessage: (event) => void events.push(event) });
    return events;
  }

  const isBetweenNodes = ({ src, dest }: MessageEvent): boolean => /^n\d+n\d/.test(src + dest);

  it.each([
    ['received', 'lost', 'lost'],
    ['lost', 'delivered', 'received'],
  ] as const)('that was %s can be %s', async (event, fate, now) => {
    const usual = await eventsOf([]);
    const found = usual.find((each) => each.event === event && isBetweenNodes(each));
    const { id = -1 } = found ?? {};
    const changed = await eventsOf([{ id, fate }]);
    const ofMessage = changed.filter((each) => each.id === id).map((each) => each.event);
    expect(ofMessage).toEqual(['sent', now]);
    const sent = usual.findIndex((each) => each.id === id);
    expect(changed.slice(0, sent + 1)).toEqual(usual.slice(0, sent + 1));
  });

  it('can be late', async () => {
    const isArrival = (each: MessageEvent) => each.event === 'received' && isBetweenNodes(each);
    const { id, time } = (await eventsOf([])).find(isArrival) ?? expect.fail();
    const changed = await eventsOf([{ id, fate: 'late', delayMs: 3 }]);
    expect(changed.find((each) => each.id === id && isArrival(each))?.time).toBe(time + 3e6);
  });
});

test('a branching stream draws as the seed does, until it branches', () => {
  const { root, branch } = createBranchingRandom(7);
  const usual = createRandom(7).fork('a');
  const stream = root.fork('a');
  expect([stream.uint32(), stream.uint32()]).toEqual([usual.uint32(), usual.uint32()]);
  const copy = stream.clone();
  const ahead = stream.clone();
  ahead.uint32();
  branch(1);
  const [drawn, usually] = [stream.uint32(), usual.uint32()];
  expect(drawn).not.toBe(usually);
  expect(copy.uint32()).toBe(drawn);
  // Two copies that had gone different ways do not fall into step.
  expect(ahead.uint32()).not.toBe(drawn);
  expect(root.fork('b').uint32()).not.toBe(createRandom(7).fork('b').uint32());
});
