// Two nodes and a network between them that loses, doubles and reorders.

import { expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { Channels } from '../../../../systems/wire/channels.ts';
import { ManualEnv } from '../../../support/manual-env.ts';

const HEARTBEAT_MS = 50;
const PATIENCE_MS = 5_000;

function nodeWith(id: string, peer: string) {
  const env = new ManualEnv({ id, peers: [peer] });
  const received: unknown[] = [];
  const channels = new Channels(env, {
    ...{ idle: 'ping', heartbeatMs: HEARTBEAT_MS, patienceMs: PATIENCE_MS },
    receive: (_, { value }) => received.push(value),
  });
  return { id, env, channels, received };
}

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i);

it('what is sent arrives once and in order, whatever becomes of single messages', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const random = createRandom(seed);
    const [a, b] = [nodeWith('n1', 'n2'), nodeWith('n2', 'n1')];
    a.channels.open('n2');
    for (const value of numbers(100)) a.channels.send('n2', { type: 'value', value });
    for (let turn = 0; turn < 400; turn++) {
      for (const [from, to] of [
        [a, b],
        [b, a],
      ] as const) {
        const kept = from.env.takeSent().filter(() => random.chance(4, 5));
        const doubled = kept.filter(() => random.chance(1, 5));
        for (const { body } of random.shuffle([...kept, ...doubled])) {
          to.channels.take(from.id, body, to === b);
        }
        to.env.pass(HEARTBEAT_MS);
        to.channels.tick();
      }
      if (turn === 20) for (const value of numbers(50)) b.channels.send('n1', { type: 'v', value });
    }
    expect({ seed, received: b.received }).toEqual({ seed, received: numbers(100) });
    expect({ seed, received: a.received }).toEqual({ seed, received: numbers(50) });
  }
});

it('a channel ends with the life of either end', () => {
  const [a, b] = [nodeWith('n1', 'n2'), nodeWith('n2', 'n1')];
  const carry = (from: typeof a, to: typeof a, accept: boolean): void => {
    for (const { body } of from.env.takeSent()) to.channels.take(from.id, body, accept);
  };
  a.channels.open('n2');
  a.channels.send('n2', { type: 'value', value: 'first' });
  carry(a, b, true);
  b.channels.tick();
  carry(b, a, false);
  b.channels.close();
  a.channels.send('n2', { type: 'value', value: 'second' });
  carry(a, b, true);
  expect(b.received).toEqual(['first']);
  a.env.pass(PATIENCE_MS + 1);
  expect(a.channels.tick()).toEqual(['n2']);
  expect(a.channels.has('n2')).toBe(false);
});
