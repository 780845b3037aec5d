import { describe, expect, it } from 'vitest';
import { InvariantWatch } from '../../../src/run/invariants/watch.ts';
import type { InspectedNode, Objection } from '../../../src/system/invariant.ts';
import type { Invariant } from '../../../src/system/system.ts';

const node: InspectedNode = {
  id: 'n1',
  life: 1,
  state: null,
  disk: { written: 0, synced: 0 },
  messages: [],
  followSynced: () => () => [],
};
const wrong: Objection = { summary: 'n1 is wrong', nodes: ['n1'], values: { term: 3 } };

/** Objects to the look with this number, counted from 1, and to all after it. */
function from(look: number): () => Objection | null {
  let count = 0;
  return () => (++count >= look ? wrong : null);
}

function invariant(over: Partial<Invariant>): Invariant {
  return { name: 'rightness', promise: 'All is right.', source: 'section 1', ...over };
}

/** Looks so many times, a nanosecond after each other, into one node. */
function lookInside(watch: InvariantWatch, times: number): void {
  const look = watch.listener.inspect?.(node);
  for (let time = 1; time <= times; time++) look?.(time);
}

describe('the watch over invariants', () => {
  it('keeps the first objection of each, with its moment and its promise', () => {
    const watch = new InvariantWatch(
      [
        invariant({ ofStates: () => () => from(2) }),
        invariant({ name: 'peace', ofStates: () => () => from(9) }),
      ],
      true,
    );
    lookInside(watch, 5);
    expect(watch.result).toEqual({
      verdict: 'invalid',
      statistics: { invariants: 2 },
      anomalies: [
        {
          kind: 'rightness',
          summary: 'n1 is wrong',
          ops: [],
          details: {
            promise: 'All is right.',
            source: 'section 1',
            time: 2,
            nodes: ['n1'],
            values: { term: 3 },
          },
        },
      ],
    });
  });

  it('asks for a duty until it is done, or its time is over', () => {
    const duty = (undone: () => Objection | null) =>
      invariant({ duty: { withinMs: ({ patienceMs }) => Number(patienceMs), undone } });
    const watched = (undone: () => Objection | null) => {
      const watch = new InvariantWatch([duty(undone)], true, { patienceMs: 10 });
      const done = [1, 5, 11].map((ms) => watch.areDutiesDone(new Map(), 1e6, ms * 1e6));
      return [...done, watch.result?.verdict];
    };
    let asked = 0;
    expect(watched(() => (++asked < 2 ? wrong : null))).toEqual([false, true, true, 'valid']);
    expect(asked).toBe(2);
    expect(watched(() => wrong)).toEqual([false, false, true, 'invalid']);
  });

  it('looks after those turns only in which something happened, found out once for all', () => {
    const happened = [false, true, false, true];
    let asked = 0;
    const follow = () => () => happened[asked++] === true;
    const looks: string[] = [];
    const noting = (name: string) =>
      invariant({
        name,
        follow,
        ofStates: () => () => (time) => {
          looks.push(`${name}${time}`);
          return null;
        },
      });
    lookInside(new InvariantWatch([noting('a'), noting('b')], true), happened.length);
    expect([asked, looks]).toEqual([4, ['a2', 'b2', 'a4', 'b4']]);
  });

  it('asks nodes only where it cannot look into them', () => {
    const both = invariant({ ofStates: () => () => from(9), ofStatuses: () => from(1) });
    const inside = new InvariantWatch([both], true);
    inside.polled(new Map(), 1);
    expect(inside.result?.verdict).toBe('valid');
    const outside = new InvariantWatch([both], false);
    expect(outside.listener).toEqual({});
    outside.polled(new Map(), 1);
    expect(outside.result?.verdict).toBe('invalid');
  });

  it('says nothing where there is nothing to watch', () => {
    expect(new InvariantWatch([], true).result).toBeNull();
    const unseen = invariant({ ofStates: () => () => from(1) });
    expect(new InvariantWatch([unseen], false).result).toBeNull();
  });

  it('knows nothing of an invariant that crashed, unless another one objects', () => {
    const crash = (): never => {
      throw new Error('no such field');
    };
    const crashing = invariant({ name: 'fragile', ofStates: () => () => crash });
    const alone = new InvariantWatch([crashing], true);
    lookInside(alone, 2);
    const reason = 'invariant fragile crashed: no such field';
    expect(alone.result).toMatchObject({ verdict: 'unknown', reason });
    for (const early of [{ ofStates: crash }, { ofStates: () => crash }, { follow: () => crash }]) {
      const watch = new InvariantWatch([{ ...crashing, ...early }], true);
      lookInside(watch, 2);
      expect(watch.result).toMatchObject({ verdict: 'unknown', reason });
    }
    const other = new InvariantWatch(
      [crashing, invariant({ ofStates: () => () => from(2) })],
      true,
    );
    lookInside(other, 2);
    expect(other.result?.verdict).toBe('invalid');
  });
});

describe('what nodes leave', () => {
  const files = new Map([['n1', 'text']]);
  const watching = (seesStates: boolean) =>
    new InvariantWatch(
      [invariant({ ofExits: () => wrong, ofFiles: { name: 'journal', look: () => wrong } })],
      seesStates,
    );

  it('is looked at where their states cannot be seen, and where there is any', () => {
    expect(watching(true).filesWanted).toEqual([]);
    const watch = watching(false);
    expect(watch.filesWanted).toEqual(['journal']);
    watch.left('journal', new Map(), new Map(), 1);
    watch.left('other', files, new Map(), 1);
    expect(watch.result).toEqual({ verdict: 'valid', statistics: { invariants: 1 } });
    watch.left('journal', files, new Map(), 1);
    expect(watch.result).toMatchObject({ anomalies: [{ kind: 'rightness' }] });
  });

  it('breaks no invariant a second time', () => {
    const watch = watching(false);
    watch.exited({ node: 'n1', reason: 'it fell' }, 1);
    watch.left('journal', files, new Map(), 2);
    expect(watch.result).toMatchObject({ anomalies: [{ details: { time: 1 } }] });
  });
});
