// A model of etcd that keeps a copy of every revision. It serves the `revisions` workload with
// overlapping requests, lost replies, late writes and other users, and can have one planted bug.

import { createRandom } from '../../src/base/random.ts';
import type { Op } from '../../src/history/types.ts';
import type { Change, Snapshot, WriteRequest } from '../../suites/etcd/revisions/operations.ts';
import { revisions } from '../../suites/etcd/revisions/workload.ts';

class Store {
  readonly states: Snapshot[] = [[], []];
  readonly events: Change[][] = [[], []];
  readonly bug: string;
  compacted = 0;

  constructor(bug: string) {
    this.bug = bug;
  }

  get revision(): number {
    return this.states.length - 1;
  }

  commit(changes: [string, number | null][]): void {
    const events = changes.map(([key, value]) => ({ key, value, revision: this.revision + 1 }));
    const kept = this.states.at(-1).filter(({ key }) => !events.some((each) => each.key === key));
    this.states.push([...kept, ...events.filter(({ value }) => value !== null)]);
    this.events.push(events);
  }

  write({ changes, at }: WriteRequest) {
    if (at < this.compacted && this.bug !== 'applies refused writes') return 'compacted';
    const before = this.states.at(-1);
    const deletes = (key: string) =>
      before.some((each) => each.key === key) &&
      !(this.bug === 'ignores deletions' && key === 'k1');
    const applied = Object.entries(changes).filter(
      ([key, value]) => value !== null || deletes(key),
    );
    if (applied.length > 0) this.commit(applied);
    if (at < this.compacted) return 'compacted';
    return {
      revision: this.revision,
      changes: Object.fromEntries(applied),
      before,
      snapshot: this.states[at],
    };
  }

  read({ at }: { at?: number }) {
    if (at < this.compacted && this.bug !== 'reads compacted revisions') return 'compacted';
    if (at === this.compacted && this.bug === 'compacts too much') return 'compacted';
    if (at > this.revision) return 'future';
    const revision = this.revision - (this.bug === 'reads stale data' ? 1 : 0);
    return {
      revision,
      snapshot: this.states[this.bug === 'ignores the revision' ? revision : (at ?? revision)],
    };
  }

  compact({ at }: { at: number }) {
    if (this.bug === 'may not compact') return 'not-offered';
    if (at <= this.compacted) return 'compacted';
    if (at > this.revision) return 'future';
    this.compacted = at;
    if (this.bug === 'drops tombstones')
      this.events[at] = this.events[at].filter(({ value }) => value !== null);
    if (this.bug === 'forgets a revision' && at === this.revision) {
      this.states.splice(-2, 1);
      this.events.pop();
    }
    return { at };
  }

  watch({ at: from = this.revision + 1 }) {
    if (from < this.compacted) return { from, responses: [], compacted: this.compacted };
    const all = this.events.slice(from);
    const batches =
      {
        'repeats events': [...all, ...all],
        'reorders events': all.toReversed(),
        'splits revisions': all.flat().map((event) => [event]),
        'starts early': this.events.slice(from - 1),
        'skips puts': all.map((events, index) =>
          events.filter(({ value }) => value === null || !all.slice(index + 1).flat().length),
        ),
        'withholds events': all.flat().some(({ value }) => value !== null) ? [] : all,
      }[this.bug] ?? all;
    const responses = batches
      .filter((events) => events.length > 0)
      .map((events) => ({ events, progress: null }));
    const progress = { events: [], progress: this.revision };
    return {
      from,
      responses:
        this.bug === 'notifies early' ? [progress, ...responses] : [...responses, progress],
    };
  }
}

export function modelHistory(seed: number, { bug = '', isLossy = false, events = 600 } = {}): Op[] {
  const random = createRandom(seed);
  const store = new Store(bug);
  let { generator } = revisions.create({
    random: createRandom(seed + 1),
    keys: 3,
    concurrency: 3,
    operationsPerKeyMax: 1,
    systemOptions: {},
  });
  const history: Op[] = [];
  const processes = [0, 1, 2];
  const late: (() => unknown)[] = [];

  function* client(thread: number) {
    const context = () => ({ time: history.length, free: [thread], processes });
    const record = (op: object) => {
      history.push({ ...op, index: history.length, time: history.length } as Op);
      generator = generator.update(context(), history.at(-1));
    };
    for (;;) {
      const step = generator.next(context());
      if (step.kind !== 'op') throw new Error('the generator must not end');
      const { op, rest } = step;
      generator = rest;
      record({ ...op, type: 'invoke' });
      yield;
      const apply = () => store[op.f](op.value);
      const isLost = isLossy && random.chance(1, 3);
      if (isLost) random.pick([apply, () => late.push(apply), () => undefined])();
      const value = isLost ? 'timeout' : apply();
      yield;
      if (typeof value !== 'string') record({ ...op, type: 'ok', value });
      else record({ ...op, type: isLost ? 'info' : 'fail', error: { code: value, text: value } });
      if (isLost) processes[thread] += processes.length;
    }
  }

  const clients = processes.map(client);
  while (history.length < events) {
    random.pick(clients).next();
    if (random.chance(1, 20)) late.shift()?.();
    // Another user of the cluster.
    if (random.chance(1, 30)) store.commit([]);
    if (bug === 'may not compact' && random.chance(1, 30)) store.compacted = store.revision;
  }
  return history;
}
