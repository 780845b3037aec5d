// Where a failure comes from, in made-up runs whose cause is known.

import { describe, expect, it } from 'vitest';
import { originSentences } from '../../../../src/report/failure/origin.ts';
import type { RunSpec } from '../../../../src/run/types.ts';
import type { FailedRun } from '../../../../src/search/origin/failed-run.ts';
import { Futures } from '../../../../src/search/origin/futures.ts';
import { findOrigin } from '../../../../src/search/origin/origin.ts';
import type { SentMessage } from '../../../../src/search/origin/sent-messages.ts';
import { runSpec } from '../../../support/run-spec.ts';

const SECOND = 1e9;

const spec = runSpec({
  plan: ['f1', 'f2', 'f3'].map((id, place) => ({
    id,
    kind: 'kill',
    at: 1_000 * (place + 1),
    until: 1_000 * (place + 1) + 500,
    targets: { select: 'one' },
    params: {},
  })),
});

/** Ten messages a second; message 0 is sent at 0.1 s. */
const messages: readonly SentMessage[] = Array.from({ length: 40 }, (_, id) => ({
  id,
  time: ((id + 1) * SECOND) / 10,
  src: 'n1',
  dest: 'n2',
  type: `m${id}`,
  trouble: id === 35 ? 'lost' : null,
}));

interface Future {
  readonly faults: readonly string[];
  /** Nanoseconds. */
  readonly at: number;
  /** 1, 2, … */
  readonly salt: number;
  readonly fates: NonNullable<RunSpec['fates']>;
}

/** The origin of a run that failed at 4 s, and whose futures fail as `fails` says. */
function originWhere(
  fails: (future: Future) => boolean,
  futuresMax = 1_000,
  overrides: Partial<FailedRun> = {},
): ReturnType<typeof findOrigin> {
  const futures = new Futures(
    spec,
    async ({ plan, branches, fates }) => {
      const [branch] = branches ?? [];
      const faults = plan?.map(({ id }) => id) ?? [];
      return fails({ faults, at: 0, salt: 0, ...branch, fates: fates ?? [] });
    },
    futuresMax,
  );
  const run = {
    failedAt: 4 * SECOND,
    faults: ['f1', 'f2', 'f3'].map((id, place) => ({ id, injectedAt: (place + 1) * SECOND })),
    usesTcp: false,
    needs: async () => true,
    sent: async (from: number, to: number) =>
      messages.filter(({ time }) => time > from && time <= to),
  };
  return findOrigin({ ...run, ...overrides }, futures);
}

const NEVER = { hits: 0, of: 8 };
const ALWAYS = { hits: 8, of: 8 };

describe('the origin of a failure', () => {
  it('is the fault without which it does not fail', async () => {
    const { causes, curve } = await originWhere(({ faults }) => faults.includes('f2'));
    const what = { kind: 'fault', id: 'f2' };
    expect(causes).toEqual([{ time: 2 * SECOND, what, without: NEVER, with: ALWAYS }]);
    const shares = curve.map(({ time, hits, of }) => [time / SECOND, hits / of]);
    expect(shares[0]).toEqual([0, 0]);
    expect(shares.at(-1)).toEqual([4 + 1e-9, 1]);
    expect(shares).toContainEqual([2, 0]);
    expect(shares).toContainEqual([2 + 1e-9, 1]);
  });

  it('is the last fault that mattered, where an earlier one was survived', async () => {
    const { causes } = await originWhere(({ faults }) => faults.length !== 2 && faults.length > 0);
    expect(causes.map(({ what }) => what)).toEqual([{ kind: 'fault', id: 'f3' }]);
  });

  it.each([1, 2, 3])('is fault f%i, if the curve fell after each earlier fault', async (n) => {
    const { causes } = await originWhere(
      ({ at, faults }) => faults.length >= n || at % SECOND === 1,
    );
    expect(causes.map(({ what }) => what)).toEqual([{ kind: 'fault', id: `f${n}` }]);
  });

  it('is the fault at the rise, even if finding the rise used up the budget', async () => {
    const { causes } = await originWhere(({ faults }) => faults.includes('f1'), 4);
    expect(causes.map(({ what }) => what)).toEqual([{ kind: 'fault', id: 'f1' }]);
  });

  it('is not a survived fault, even if no later fault is the cause', async () => {
    const { causes } = await originWhere(({ at }) => at === SECOND + 1 || at > 3.55 * SECOND);
    expect(causes.map(({ what }) => what.kind)).toEqual(['chance']);
  });

  it('is no single fault, if the violation also occurs without it', async () => {
    const origin = await originWhere(({ faults }) => faults.length > 1, 200, {
      needs: async () => false,
    });
    expect(origin.causes.map(({ what }) => what)).toEqual([{ kind: 'redundant-fault', id: 'f2' }]);
    expect(originSentences({ ...origin, signature: '' }, [])[0]).toMatch(/^no single fault/);
  });

  it.each([
    ['late', false, ['discarded', 'delivered'], 'arrived late'],
    ['late', true, ['delivered'], 'arrived late'],
    ['duplicated', false, ['discarded'], 'arrived a second time'],
    ['late', false, ['discarded'], null],
  ] as const)(
    'a %s message (TCP: %s), harmless if %j: %s',
    async (trouble, usesTcp, averting, text) => {
      const stale = messages.slice(0, 3).map((each) => ({ ...each, trouble, arrivedAt: 3.5e9 }));
      const origin = await originWhere(
        ({ faults, fates }) =>
          faults.includes('f3') &&
          !fates.some(({ id, fate }) => id === 1 && averting.some((each) => each === fate)),
        200,
        { usesTcp, sent: async () => stale },
      );
      const sentences = originSentences({ ...origin, signature: '' }, []).slice(1);
      expect(sentences.map((each) => each.split(':')[0])).toEqual(
        text === null ? [] : [`m1 from n1 to n2 (sent at 0.200s) ${text}, at 3.500s`],
      );
    },
  );

  it('is a fault whose harm took some bad luck later', async () => {
    const { causes } = await originWhere(
      ({ at, salt, faults }) => faults.includes('f2') && at / SECOND - 2 > (salt % 20) / 20,
    );
    const [cause] = causes;
    expect(causes).toHaveLength(1);
    expect(cause).toMatchObject({ what: { kind: 'fault', id: 'f2' }, without: NEVER });
    expect(cause?.time).toBeGreaterThan(2 * SECOND);
  });

  it.each([
    [20, 'fault'],
    [4, 'undecided'],
  ])('is, where later faults have used up all %i futures: %s', async (futuresMax, kind) => {
    const fails = ({ at, faults }: Future) => faults.includes('f2') && at > 3.55 * SECOND;
    const { causes } = await originWhere(fails, futuresMax);
    expect(causes.map(({ what }) => what.kind)).toEqual([kind]);
  });

  it('is known to lie between two moments, where there are not futures enough', async () => {
    const { causes } = await originWhere(({ at }) => at > 3.55 * SECOND, 12);
    const what = { kind: 'undecided', since: 3 * SECOND + 1 };
    expect(causes).toEqual([{ time: 4 * SECOND + 1, what, without: NEVER, with: ALWAYS }]);
  });

  it.each([
    [17, 'lost'],
    [35, 'delivered'],
  ] as const)('is message %i, had it not been %s', async (id, unless) => {
    const { time, src, dest, type } = messages[id] as SentMessage;
    const { causes } = await originWhere(
      ({ at, fates }) => at > time && !fates.some((each) => each.id === id && each.fate === unless),
    );
    const what = { kind: 'message', src, dest, type, unless };
    expect(causes).toEqual([{ time, what, without: NEVER, with: ALWAYS }]);
  });

  it('is a stretch of time, where the share grows little by little', async () => {
    const { causes } = await originWhere(
      ({ at, salt }) => at / SECOND - 3 > ((salt * 7) % 20) / 20,
    );
    expect(causes).toHaveLength(1);
    expect(causes[0]).toMatchObject({ what: { kind: 'chance' } });
    expect(causes[0]?.time).toBeGreaterThan(3 * SECOND);
  });

  it('is nothing, where every run fails from its start on', async () => {
    const { causes, curve } = await originWhere(() => true);
    expect(causes).toEqual([]);
    expect(curve.every(({ hits, of }) => hits === of)).toBe(true);
  });
});
