// How many of the operations that clients ask for succeed. Counterpart: Maelstrom's option
// `--availability`.

import { countEvents, firstEvent } from '../src/history/recorded-history.ts';
import type { Op } from '../src/history/types.ts';
import type { CheckResult } from './checker.ts';

export const AVAILABILITY = 'availability';

export const availabilityPromise =
  'the required share of operations succeeds (`--availability`), despite faults';

/**
 * `least`: the part of all operations that must end `ok`, from 0 to 1; 1: every one. Finds
 * `unavailable`. Statistics: `{availability, least}`.
 */
export function checkAvailability(history: Iterable<Op>, least: number): CheckResult {
  const { ok, fail, info } = countEvents(history);
  const ended = ok + fail + info;
  if (ended === 0) return { verdict: 'unknown', reason: 'no operation completed' };
  const availability = ok / ended;
  const statistics = { availability, least };
  if (ok === ended || availability >= least) return { verdict: 'valid', statistics };
  const refused = firstEvent(
    history,
    ({ type, process }) => process !== 'nemesis' && (type === 'fail' || type === 'info'),
  ) as Op;
  const summary = `${ok} of ${ended} operations succeeded (${percent(availability)}), expected at least ${percent(least)}; the first unsuccessful operation is #${refused.index}: ${refused.error?.text ?? refused.type}`;
  return {
    verdict: 'invalid',
    anomalies: [{ kind: 'unavailable', summary, ops: [refused.index] }],
    statistics,
  };
}

function percent(part: number): string {
  return `${Math.floor(part * 10_000) / 100} %`;
}
