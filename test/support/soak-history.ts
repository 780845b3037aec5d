// Seeded histories shaped like a soak run: keys are retired and read once more at the end, and an
// indeterminate operation takes effect at once, much later or never. At most one mistake is planted.

import { createRandom } from '../../src/base/random.ts';

export const MISTAKES = ['none', 'stale', 'lost', 'false-failure', 'interleaved', 'torn-info'];

/** `kind`: register, counter or list-append. */
export function soakHistory(kind, seed, { mistake = 'none', operations = 80 } = {}) {
  const random = createRandom(seed);
  const keys = keyPool(random);
  const store = new Store(kind);
  const history = [];
  const record = (type, process, op) =>
    history.push({ index: history.length, time: history.length * 2e7, type, process, ...op });
  const threads = Array.from({ length: 2 + random.int(4) }, (_, process) => ({ process }));
  const infoPercent = [3, 15, 45][random.int(3)];
  const plantAt = random.int(operations);
  const delayed = [];
  let planted = false;
  let invoked = 0;
  let finals = null;

  const invoke = (thread) => {
    if (invoked >= operations) finals ??= random.chance(4, 5) ? keys.all() : [];
    if (finals?.length === 0) return;
    thread.steps = finals ? [['r', finals.shift(), null]] : drawSteps(kind, random, keys);
    thread.done = [];
    thread.type = random.chance(infoPercent, 100) ? 'info' : random.chance(1, 10) ? 'fail' : 'ok';
    const fits =
      thread.type === ({ 'false-failure': 'fail', 'torn-info': 'info' }[mistake] ?? 'ok');
    thread.mistake = invoked++ >= plantAt && fits && !planted ? mistake : 'none';
    planted ||= thread.mistake !== 'none';
    record('invoke', thread.process, asOperation(kind, thread.steps));
  };
  const perform = (thread) => {
    const { steps, type, done, mistake } = thread;
    if (mistake === 'interleaved') return done.push(store.apply(steps[done.length]));
    thread.done = steps;
    if (mistake === 'torn-info') return delayed.push(...steps.map((step) => [step]));
    if (type === 'info' && random.chance(1, 2)) return random.chance(2, 3) && delayed.push(steps);
    if (type === 'fail' && mistake === 'none') return;
    thread.done = steps.map((step) => store.apply(step, mistake));
  };
  const complete = (thread) => {
    const { type, process, done, steps } = thread;
    record(type, process, asOperation(kind, type === 'ok' ? done : steps));
    if (type === 'info') thread.process += threads.length;
    thread.steps = undefined;
  };

  while (finals?.length !== 0) {
    const thread = threads[Math.floor(threads.length * random.float() ** 2)];
    if (thread.steps === undefined) invoke(thread);
    else if (thread.done.length < thread.steps.length) perform(thread);
    else complete(thread);
    if (delayed.length > 0 && random.chance(1, 25)) {
      for (const step of delayed.splice(random.int(delayed.length), 1)[0]) store.apply(step);
    }
    if (random.chance(1, 50)) record('info', 'nemesis', { f: 'kill-start', value: { id: 'f' } });
  }
  return history;
}

function keyPool(random) {
  const writesMax = 2 + random.int(6);
  const slots = Array.from({ length: 2 + random.int(6) }, (_, key) => ({ key, written: 0 }));
  let named = slots.length;
  return {
    all: () => Array.from({ length: named }, (_, key) => `k${key}`),
    step(isRead) {
      const slot = slots[random.int(slots.length)];
      const step = isRead
        ? ['r', `k${slot.key}`, null]
        : ['append', `k${slot.key}`, ++slot.written];
      if (slot.written === writesMax) Object.assign(slot, { key: named++, written: 0 });
      return step;
    },
  };
}

function drawSteps(kind, random, keys) {
  const length = kind === 'list-append' ? 1 + random.int(3) : 1;
  return Array.from({ length }, () => keys.step(random.chance(1, 2)));
}

function asOperation(kind, steps) {
  if (kind === 'list-append') return { f: 'txn', value: steps };
  const [[name, key, value]] = steps;
  return { f: name === 'r' ? 'read' : { register: 'write', counter: 'add' }[kind], key, value };
}

class Store {
  #lists = new Map();
  #view;

  constructor(kind) {
    this.#view = {
      register: (list) => list.at(-1) ?? null,
      counter: (list) => list.reduce((sum, amount) => sum + amount, 0),
      'list-append': (list) => list,
    }[kind];
  }

  apply([name, key, value], mistake) {
    const list = this.#lists.get(key) ?? [];
    if (name === 'r')
      return [name, key, this.#view(mistake === 'stale' ? list.slice(0, -1) : list)];
    if (mistake !== 'lost') this.#lists.set(key, [...list, value]);
    return [name, key, value];
  }
}
