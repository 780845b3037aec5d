// Maelstrom's operation mix, pacing and final reads. The expected shares follow from its generators.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { simulate } from '../../../src/generator/simulate.ts';
import { mainGenerator } from '../../../src/run/clients/main-generator.ts';
import { findWorkload } from '../../../workloads/index.ts';
import { withMaelstromLoad } from '../../../workloads/maelstrom/index.ts';

const concurrency = 3;
const ok = () => ({ type: 'ok', latencyNs: 1 });

function workOf(name: string) {
  const random = createRandom(1);
  const options = { random, concurrency, keys: 10, operationsPerKeyMax: 16, systemOptions: {} };
  return withMaelstromLoad(findWorkload(name).create(options), name, options);
}

function invoked(generator, answer = ok, operationsMax = 6_000) {
  const events = simulate(generator, { concurrency, answer, operationsMax });
  return events.filter(({ type }) => type === 'invoke');
}

const distinct = (values) => [...new Set(values)].sort((a, b) => a - b);
const shareOf = (items, fits) => items.filter(fits).length / items.length;

describe('the operation mix', () => {
  it.each([
    ['broadcast', { broadcast: 1 / 2, read: 1 / 2 }],
    ['g-set', { add: 1 / 2, read: 1 / 2 }],
    ['g-counter', { add: 1 / 3, read: 2 / 3 }],
    ['pn-counter', { add: 1 / 2, read: 1 / 2 }],
    ['register', { read: 1 / 2, write: 1 / 6, cas: 1 / 3 }],
    ['kafka', { send: 63 / 128, poll: 63 / 128, assign: 1 / 64 }],
  ])('of %s is Maelstrom’s', (name, shares) => {
    const ops = invoked(workOf(name).generator);
    expect(new Set(ops.map(({ f }) => f))).toEqual(new Set(Object.keys(shares)));
    for (const [f, share] of Object.entries(shares)) {
      const found = shareOf(ops, (op) => op.f === f);
      expect(Math.abs(found - share), f).toBeLessThan(Math.min(0.02, share / 3));
    }
  });

  it.each([
    ['g-counter', 'add', [0, 1, 2, 3, 4]],
    ['pn-counter', 'add', [-5, -4, -3, -2, -1, 0, 1, 2, 3, 4]],
    ['register', 'write', [0, 1, 2, 3, 4]],
    ['register', 'cas', [0, 1, 2, 3, 4]],
    ['kafka', 'send', Array.from({ length: 16 }, (_, index) => index + 1)],
  ])('of %s has Maelstrom’s values in %s', (name, f, values) => {
    const ops = invoked(workOf(name).generator).filter((op) => op.f === f);
    expect(distinct(ops.flatMap(({ value }) => value))).toEqual(values);
  });

  it('numbers broadcasts from 0', () => {
    const values = invoked(workOf('broadcast').generator).flatMap(({ value }) => value ?? []);
    expect(values).toEqual(values.map((_, index) => index));
  });

  it.each(['list-append', 'rw-register'])('of %s has short transactions on hot keys', (name) => {
    const txns = invoked(workOf(name).generator).map(({ value }) => value);
    expect(distinct(txns.map(({ length }) => length))).toEqual([1, 2, 3, 4]);
    expect(shareOf(txns.flat(), ([f]) => f === 'r')).toBeCloseTo(1 / 2, 1);
    const writes = txns.flat().filter(([f]) => f !== 'r');
    expect(new Set(writes.map(String)).size).toBe(writes.length);
    expect(Math.max(...writes.map(([, , value]) => value))).toBe(16);
    // With weights 1, 2, 4 …, two operations have the same key a third of the time.
    const pairs = txns.filter(({ length }) => length > 1);
    expect(shareOf(pairs, ([a, b]) => a[1] === b[1])).toBeCloseTo(1 / 3, 1);
  });
});

it('operations go to the clients in turn, at most twice the mean gap apart', () => {
  const spec = { rate: 100, script: null, likeMaelstrom: true };
  const ops = invoked(mainGenerator(spec, createRandom(2), workOf('broadcast').generator));
  expect(ops.map(({ process }) => process)).toEqual(ops.map((_, index) => index % concurrency));
  const gapsMs = ops.slice(1).map(({ time }, index) => (time - ops[index].time) / 1e6);
  expect(Math.max(...gapsMs)).toBeLessThanOrEqual(20);
  expect(ops.at(-1).time / 1e6 / gapsMs.length).toBeCloseTo(10, 0);
});

describe('final reads', () => {
  const shared = ['broadcast', 'g-set', 'g-counter', 'pn-counter'];

  it.each(shared.flatMap((name) => ['ok', 'fail'].map((type) => [name, type])))(
    'of %s are one for each client, also if it ends %s with a wrong value',
    (name, type) => {
      const work = workOf(name);
      invoked(work.generator, ok, 50);
      const value = name.endsWith('counter') ? 1_000 : [];
      const ops = invoked(work.final(), () => ({ type, latencyNs: 1, value }));
      expect(ops.map(({ f, process }) => `${f} ${process}`).sort()).toEqual([
        'read 0',
        'read 1',
        'read 2',
      ]);
    },
  );

  it.each(['echo', 'unique-ids', 'register', 'list-append', 'rw-register'])(
    'do not exist in %s',
    (name) => expect(workOf(name).final).toBeNull(),
  );

  it('of kafka take every key that was written, and end if polls return only empty logs', () => {
    const work = workOf('kafka');
    const sends = invoked(work.generator, ok, 500).filter(({ f }) => f === 'send');
    const keys = [...new Set(sends.map(({ key }) => key))];
    const ops = invoked(work.final(), () => ({ type: 'ok', latencyNs: 1, value: { k9: [] } }));
    const own = ops.filter(({ process }) => process === 0);
    expect(own[0]).toMatchObject({ f: 'assign', value: { from: 'start' } });
    expect(own[0].value.keys.toSorted()).toEqual(keys.toSorted());
    expect(own.slice(1).map(({ f }) => f)).toEqual(Array(50).fill('poll'));
  });
});
