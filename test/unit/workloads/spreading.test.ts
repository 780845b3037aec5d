// Workloads of nodes that tell each other in their own time what they know: each against nodes that
// come to agree, and against such as do not.

import { describe, expect, test } from 'vitest';
import type { Call } from '../../../src/system/outcome.ts';
import type { WorkloadClients } from '../../../workloads/client-types.ts';
import { oneIn, play, told } from './play.ts';

const NODES = 4;

/** Nodes that hear of a change some operations later, or never. */
function nodes<Change>(lag: number, isLost: () => boolean) {
  const heard = Array.from({ length: NODES }, (): Change[] => []);
  const under: { readonly node: number; readonly change: Change; due: number }[] = [];
  let turn = 0;
  return {
    at(process: number): readonly Change[] {
      turn++;
      for (const message of under.splice(0)) {
        if (message.due <= turn) heard[message.node]?.push(message.change);
        else under.push(message);
      }
      return heard[process % NODES] ?? [];
    },
    tell(process: number, change: Change): void {
      heard[process % NODES]?.push(change);
      for (let node = 0; node < NODES; node++) {
        if (node !== process % NODES && !isLost()) under.push({ node, change, due: turn + lag });
      }
    },
  };
}

const never = () => false;

describe('broadcast and g-set', () => {
  const client = (isLost: () => boolean) => {
    const all = nodes<number>(20, isLost);
    return {
      change: (element: number, { process }: { readonly process: number }) =>
        all.tell(process, element),
      read: ({ process }: { readonly process: number }) => [...all.at(process)],
    };
  };
  const bothTold = async (isLost: () => boolean) => {
    const one = client(isLost);
    const other = client(isLost);
    return [
      told(await play('broadcast', { broadcast: one.change, read: one.read })),
      told(await play('g-set', { add: other.change, read: other.read })),
    ];
  };

  test('what arrives late is valid, what never arrives is not', async () => {
    expect(await bothTold(never)).toEqual([['valid'], ['valid']]);
    for (const [verdict, ...kinds] of await bothTold(oneIn(50))) {
      expect(verdict).toBe('invalid');
      expect(kinds).toContain('not-converged');
    }
  });
});

describe('g-counter and pn-counter', () => {
  const client = (isLost: () => boolean): WorkloadClients['g-counter'] => {
    const all = nodes<number>(20, isLost);
    return {
      add: (amount, { process }) => all.tell(process, amount),
      read: ({ process }) => all.at(process).reduce((sum, amount) => sum + amount, 0),
    };
  };

  test('what is counted late is valid, what never is counted is not', async () => {
    expect(told(await play('g-counter', client(never)))).toEqual(['valid']);
    expect(told(await play('g-counter', client(oneIn(7))))).toEqual(['invalid', 'wrong-count']);
    const right = client(never);
    expect(told(await play('pn-counter', right))).toEqual(['valid']);
    const neverDown = {
      ...right,
      add: (amount: number, call: Call) => right.add(Math.abs(amount), call),
    };
    expect(told(await play('pn-counter', neverDown))).toEqual(['invalid', 'wrong-count']);
  });
});

test('echo: the same is valid, less is not', async () => {
  expect(told(await play('echo', { echo: (message) => message }))).toEqual(['valid']);
  const shortened = await play('echo', { echo: ({ text }) => ({ text: text.slice(1) }) });
  expect(told(shortened)).toEqual(['invalid', 'wrong-echo']);
});

describe('kafka', () => {
  const client = (isLost: () => boolean): WorkloadClients['kafka'] => {
    const logs = new Map<string, number[]>();
    const next = new Map<number, Map<string, number>>();
    return {
      send(key, message) {
        const log = logs.get(key) ?? [];
        logs.set(key, log);
        log.push(message);
        return log.length - 1;
      },
      assign({ keys }, { process }) {
        next.set(process, new Map(keys.map((key) => [key, 0])));
        return Object.fromEntries(keys.map((key) => [key, null]));
      },
      poll({ process }) {
        const polled = [...(next.get(process) ?? [])].map(([key, from]) => {
          const log = logs.get(key) ?? [];
          next.get(process)?.set(key, log.length);
          const messages = log.map((message, offset) => [offset, message] as const);
          return [key, messages.slice(from).filter(() => !isLost())] as const;
        });
        return Object.fromEntries(polled);
      },
    };
  };

  test('a log that shows everything is valid, one that leaves out some is not', async () => {
    expect(told(await play('kafka', client(never)))).toEqual(['valid']);
    const [verdict, ...kinds] = told(await play('kafka', client(oneIn(100))));
    expect(verdict).toBe('invalid');
    expect(kinds).toContain('int-poll-skip');
  });
});
