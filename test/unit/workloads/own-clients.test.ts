// Workloads for systems of one's own, each against a small system that keeps its promise and one
// that breaks it in the way that matters.

import { describe, expect, test } from 'vitest';
import { fail, ok } from '../../../src/system/outcome.ts';
import type { LockOwner } from '../../../workloads/client-parts.ts';
import type { WorkloadClients } from '../../../workloads/client-types.ts';
import { oneIn, play, told } from './play.ts';

/** By key; what is asked for is made where it is not there. */
function byKey<Value>(make: () => Value): (key: string) => Value {
  const all = new Map<string, Value>();
  return (key) => {
    const value = all.get(key) ?? make();
    all.set(key, value);
    return value;
  };
}

describe('set', () => {
  const client = (forgets: () => boolean): WorkloadClients['set'] => {
    const sets = byKey(() => new Set<number>());
    return {
      add: (key, element) => {
        if (!forgets()) sets(key).add(element);
      },
      read: (key) => [...sets(key)],
    };
  };

  test('that keeps its elements is valid, one that forgets some is not', async () => {
    expect(
      told(
        await play(
          'set',
          client(() => false),
        ),
      ),
    ).toEqual(['valid']);
    expect(told(await play('set', client(oneIn(100))))).toEqual(['invalid', 'lost-element']);
  });
});

describe('counter', () => {
  const client = (repeats: () => boolean): WorkloadClients['counter'] => {
    const counters = byKey(() => ({ value: 0 }));
    return {
      add: (key, amount) => {
        counters(key).value += repeats() ? 20 * amount : amount;
      },
      read: (key) => counters(key).value,
    };
  };

  test('that adds once is valid, one that adds again and again is not', async () => {
    expect(
      told(
        await play(
          'counter',
          client(() => false),
        ),
      ),
    ).toEqual(['valid']);
    expect(told(await play('counter', client(oneIn(50))))).toEqual(['invalid', 'wrong-count']);
  });
});

test('unique-ids: a number for each is valid, one that begins anew is not', async () => {
  const client = (highest: number): WorkloadClients['unique-ids'] => {
    let last = 0;
    return { generate: () => (last = (last + 1) % highest) };
  };
  expect(told(await play('unique-ids', client(1e9)))).toEqual(['valid']);
  expect(told(await play('unique-ids', client(1_000)))).toEqual(['invalid', 'duplicate-id']);
});

describe('queues', () => {
  const client = (take: (elements: number[]) => number | undefined): WorkloadClients['queue'] => {
    const queues = byKey((): number[] => []);
    return {
      enqueue: (key, element) => {
        queues(key).push(element);
      },
      dequeue: (key) => take(queues(key)) ?? null,
    };
  };
  const isRare = oneIn(60);
  const first = (elements: number[]) => elements.shift();
  const last = (elements: number[]) => elements.pop();
  const firstAgain = (elements: number[]) => (isRare() ? elements[0] : elements.shift());
  const firstOrLost = (elements: number[]) => {
    if (isRare()) elements.length = 0;
    return elements.shift();
  };

  test('queue: first in, first out is valid, any other order is not', async () => {
    expect(told(await play('queue', client(first)))).toEqual(['valid']);
    expect(told(await play('queue', client(last)))).toEqual(['invalid', 'nonlinearizable']);
  });

  test('total-queue: any order is valid, elements that come out twice or never are not', async () => {
    expect(told(await play('total-queue', client(first)))).toEqual(['valid']);
    expect(told(await play('total-queue', client(last)))).toEqual(['valid']);
    const twice = await play('total-queue', client(firstAgain));
    expect(told(twice)).toEqual(['invalid', 'delivered-twice']);
    const never = await play('total-queue', client(firstOrLost));
    expect(told(never)).toEqual(['invalid', 'lost-element']);
  });
});

describe('append', () => {
  const client = (isStale: () => boolean): WorkloadClients['append'] => {
    const lists = byKey((): number[] => []);
    return {
      append: (key, element) => {
        lists(key).push(element);
      },
      read: (key) => (isStale() ? lists(key).slice(0, -10) : [...lists(key)]),
    };
  };

  test('to lists that are read as they are is valid, to those read as they were is not', async () => {
    expect(
      told(
        await play(
          'append',
          client(() => false),
        ),
      ),
    ).toEqual(['valid']);
    expect((await play('append', client(oneIn(20)))).verdict).toBe('invalid');
  });
});

describe('locks without tokens and leases', () => {
  /** Up to `permits` owners at a time. */
  const holders = (permits: number, loses: () => boolean) => {
    const all = byKey(() => new Set<string>());
    return {
      acquire: (key: string, { owner }: LockOwner) => {
        const owners = all(key);
        if (loses()) owners.clear();
        if (owners.size >= permits) return fail('held');
        owners.add(owner);
        return ok({});
      },
      release: (key: string, { owner }: LockOwner) => {
        return all(key).delete(owner) ? ok() : fail('not-held');
      },
    };
  };

  test('lock: one holder at a time is valid, two are not', async () => {
    expect(
      told(
        await play(
          'lock',
          holders(1, () => false),
        ),
      ),
    ).toEqual(['valid']);
    const lossy = await play('lock', holders(1, oneIn(40)));
    expect(told(lossy)).toEqual(['invalid', 'mutual-exclusion']);
  });

  test('semaphore: as many holders as permits are valid, more are not', async () => {
    expect(
      told(
        await play(
          'semaphore',
          holders(2, () => false),
        ),
      ),
    ).toEqual(['valid']);
    const generous = await play(
      'semaphore',
      holders(3, () => false),
    );
    expect(told(generous)).toEqual(['invalid', 'too-many-holders']);
  });
});

describe('watch', () => {
  const client = (skips: () => boolean): WorkloadClients['watch'] => {
    const logs = byKey((): number[] => []);
    return {
      write: (key, value) => {
        logs(key).push(value);
      },
      watch: (key, place) => {
        const events = logs(key).slice(Number(place ?? 0));
        const next = logs(key).length;
        return { events: events.length > 1 && skips() ? events.slice(1) : events, next };
      },
    };
  };

  test('that tells of every write is valid, one that skips some is not', async () => {
    expect(
      told(
        await play(
          'watch',
          client(() => false),
        ),
      ),
    ).toEqual(['valid']);
    expect(told(await play('watch', client(oneIn(40))))).toEqual(['invalid', 'lost-event']);
  });
});
