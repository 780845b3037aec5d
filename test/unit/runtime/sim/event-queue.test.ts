import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventQueue, type SimEvent } from '../../../../src/runtime/sim/event-queue.ts';

interface Numbered extends SimEvent {
  readonly number: number;
}

function event(number: number): Numbered {
  return { number, cancelled: false, code: 0, happen: () => undefined };
}

/** The same queue as a sorted list. */
class DumbQueue {
  now = 0;
  #waiting: { time: number; event: Numbered }[] = [];

  push(time: number, event: Numbered): void {
    this.#waiting.push({ time: Math.max(time, this.now), event });
    this.#waiting.sort((a, b) => a.time - b.time || a.event.number - b.event.number);
  }

  pop(): Numbered | null {
    for (;;) {
      const first = this.#waiting.shift();
      if (first === undefined) return null;
      if (first.event.cancelled) continue;
      this.now = first.time;
      return first.event;
    }
  }
}

/** How often each step comes. */
const mixes = [
  { name: 'cancelled often enough for sweeps', push: 5, pop: 1, cancel: 6 },
  { name: 'popped often enough for time to go by', push: 3, pop: 2, cancel: 1 },
];

function stepsOf({ push, pop, cancel }: (typeof mixes)[number]) {
  const step = <Name extends string>(name: Name, weight: number, afterMax: number) => ({
    weight,
    arbitrary: fc.record({ do: fc.constant(name), after: fc.nat(afterMax) }),
  });
  const any = fc.oneof(step('push', push, 20), step('pop', pop, 0), step('cancel', cancel, 30));
  return fc.array(any, { maxLength: 500, size: 'max' });
}

test.each(mixes)('pops by time, then by scheduling, as a sorted list does: $name', async (mix) => {
  await fc.assert(
    fc.property(stepsOf(mix), (list) => {
      const queue = new EventQueue();
      const dumb = new DumbQueue();
      const all: Numbered[] = [];
      for (const step of list) {
        if (step.do === 'push') {
          const pushed = event(all.length);
          all.push(pushed);
          // In milliseconds, so that near and far events meet at one time.
          queue.push(queue.now + step.after * 1e6, pushed);
          dumb.push(dumb.now + step.after * 1e6, pushed);
        } else if (step.do === 'cancel') {
          const victim = all.at(-1 - step.after);
          if (victim !== undefined && !victim.cancelled) {
            victim.cancelled = true;
            queue.noteCancelled();
          }
        } else {
          expect(queue.pop()).toBe(dumb.pop());
          expect(queue.now).toBe(dumb.now);
        }
      }
      for (;;) {
        const next = queue.pop();
        expect(next).toBe(dumb.pop());
        if (next === null) return;
      }
    }),
  );
});

test('timers that are set and cancelled over and over do not pile up', () => {
  const queue = new EventQueue();
  for (let number = 0; number < 100_000; number++) {
    const timer = event(number);
    queue.push(1e12 + number, timer);
    timer.cancelled = true;
    queue.noteCancelled();
  }
  expect(queue.size).toBeLessThan(10_000);
  expect(queue.pop()).toBeNull();
});

test('a sweep of cancelled events keeps the order of the others', () => {
  const queue = new EventQueue();
  const events = Array.from({ length: 20_000 }, (_, number) => event(number));
  for (const each of events) queue.push(1 + ((each.number * 7919) % 101), each);
  for (const each of events) {
    if (each.number % 5 === 0) continue;
    each.cancelled = true;
    queue.noteCancelled();
  }
  const expected = events
    .filter((each) => !each.cancelled)
    .sort((a, b) => ((a.number * 7919) % 101) - ((b.number * 7919) % 101) || a.number - b.number);
  for (const each of expected) expect(queue.pop()).toBe(each);
  expect(queue.pop()).toBeNull();
});

test('nothing is left of near, far and present events once it is cleared', () => {
  const queue = new EventQueue();
  for (const time of [0, 1e6, 1e9]) queue.push(time, event(time));
  queue.clear();
  expect(queue.size).toBe(0);
  const later = event(1);
  queue.push(2e9, later);
  expect([queue.pop(), queue.pop()]).toEqual([later, null]);
});
