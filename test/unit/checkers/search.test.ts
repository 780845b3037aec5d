// The checker of searches against its definitions, taken literally, on random histories.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { searchChecker } from '../../../checkers/search.ts';
import type { Json } from '../../../src/base/json.ts';
import type { Op } from '../../../src/history/types.ts';
import { agree, budget, type Done, giving, ok, operations, taking } from './small-histories.ts';

type Name = readonly [source: string, id: number];

const name = fc.tuple(fc.constantFrom('a', 'b'), fc.integer({ min: 0, max: 2 }));
const line = name.map(([source, id]) => ({ source, id }));
const nameOf = ({ argument }: Done): string => {
  const { source, id } = argument as { readonly source: string; readonly id: number };
  return `${source} ${id}`;
};
const logged = (done: readonly Done[]): readonly Done[] => done.filter(({ f }) => f === 'log');

const histories = operations(
  giving('log', line),
  giving('log', line),
  giving('delete', line),
  taking('search', fc.array(name, { maxLength: 3 })),
  taking('search', fc.array(name, { maxLength: 3 })),
)
  .filter(({ done }) => new Set(logged(done).map(nameOf)).size === logged(done).length)
  // An event every two seconds, so that some lines have had their time.
  .map(({ history, done }) => ({
    done,
    history: history.map((op) => ({ ...op, time: op.index * 2e9 })),
  }));

function isWrong(search: Done, done: readonly Done[]): boolean {
  const found = (search.value as unknown as readonly Name[]).map((one) => one.join(' '));
  const logs = logged(done).filter(({ type }) => type !== 'fail');
  const logOf = (line: string): Done | undefined => logs.find((log) => nameOf(log) === line);
  const sourceOf = (line: string): string => line.split(' ')[0] as string;
  const isBefore = (one: Done | undefined, other: Done | undefined): boolean =>
    one?.type === 'ok' && other !== undefined && one.end < other.begin;
  const deletions = done.filter(({ f, type }) => f === 'delete' && type !== 'fail');
  const wasFound = (line: string): boolean =>
    done.some(
      (other) =>
        ok('search')(other) &&
        other.end < search.begin &&
        (other.value as unknown as readonly Name[]).some((one) => one.join(' ') === line),
    );
  const isLate = done.every(({ f, end }) => f === 'search' || (search.begin - end) * 2 >= 5);
  const isMissing = logs
    .filter((log) => !found.includes(nameOf(log)))
    .filter(
      (log) => !deletions.some((one) => nameOf(one) === nameOf(log) && one.begin < search.end),
    )
    .some(
      (log) =>
        wasFound(nameOf(log)) ||
        (isLate && log.type === 'ok') ||
        (isBefore(log, search) &&
          found.some(
            (line) => sourceOf(line) === sourceOf(nameOf(log)) && isBefore(log, logOf(line)),
          )),
    );
  return (
    isMissing ||
    new Set(found).size < found.length ||
    found.some((line) => (logOf(line)?.begin ?? Number.POSITIVE_INFINITY) > search.end) ||
    found.some((line) => deletions.some((one) => nameOf(one) === line && isBefore(one, search))) ||
    found.some((line, place) =>
      found
        .slice(0, place)
        .some((other) => sourceOf(other) === sourceOf(line) && isBefore(logOf(line), logOf(other))),
    )
  );
}

it('finds what is lost, doubled, out of order or still there', async () => {
  await agree(searchChecker, histories, (done) => {
    const searches = done.filter(ok('search'));
    if (searches.some((search) => isWrong(search, done))) return true;
    return searches.length > 0 ? false : 'unknown';
  });
});

/** One operation after the other, a second each. */
const inTurn = (...steps: readonly (readonly [f: string, value: Json])[]): Op[] =>
  steps.flatMap(([f, value], turn): Op[] => [
    { index: 2 * turn, time: turn * 1e9, process: 0, type: 'invoke', f, value },
    { index: 2 * turn + 1, time: turn * 1e9, process: 0, type: 'ok', f, value },
  ]);

it.each([
  [3, 'valid'],
  [5, 'invalid'],
])('a line that is not found %i seconds after all else is %s', async (seconds, verdict) => {
  const searches = Array.from({ length: seconds }, () => ['search', []] as const);
  const history = inTurn(['log', { source: 'a', id: 1 }], ...searches);
  expect(await searchChecker.check(history, budget)).toMatchObject({ verdict });
});

it('gives an old line its time after all else, too', async () => {
  const others = Array.from({ length: 9 }, (_, id) => ['log', { source: 'b', id }] as const);
  const history = inTurn(['log', { source: 'a', id: 1 }], ...others, ['search', []]);
  expect(await searchChecker.check(history, budget)).toMatchObject({ verdict: 'valid' });
});

it('judges nothing that it cannot read', async () => {
  const { verdict } = await searchChecker.check(inTurn(['log', 'a 1']), budget);
  expect(verdict).toBe('unknown');
});
