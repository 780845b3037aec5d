// Relates the HTTP requests between services to the clients' actions, with and without faults.

import type { FaultRecord } from '../../faults/fault-record.ts';
import type { AttemptCounts, LinkAttempts } from '../../results/run.ts';
import type { HttpCalls } from '../../runtime/abilities/exchanges.ts';

/** Totals since the start of the cluster. */
export interface CallSample {
  readonly time: number;
  readonly actions: number;
  readonly calls: readonly HttpCalls[];
}

type Fault = Pick<FaultRecord, 'id' | 'injectedAt' | 'healedAt' | 'recovery'>;

interface Interval extends AttemptCounts {
  readonly start: number;
  readonly end: number;
}

/** Fewer actions give no meaningful ratio. */
const PEAK_ACTIONS_MIN = 3;

export function linkAttempts(
  samples: readonly CallSample[],
  faults: readonly Fault[],
  stubs: readonly string[],
): readonly LinkAttempts[] {
  return (samples.at(-1)?.calls ?? []).map((link) => {
    const { from, to, notImplemented } = link;
    const intervals = intervalsOf(samples, link);
    const disturbed = new Set<Interval>();
    const [peak] = faults
      .map((fault) => {
        const during = intervals.filter((interval) => overlaps(interval, fault));
        for (const interval of during) disturbed.add(interval);
        return { fault: fault.id, ...total(during) };
      })
      .filter(({ actions }) => actions >= PEAK_ACTIONS_MIN)
      .sort((a, b) => perAction(b) - perAction(a));
    return {
      from,
      to,
      calm: total(intervals.filter((interval) => !disturbed.has(interval))),
      underFaults: total([...disturbed]),
      ...(peak === undefined ? {} : { peak }),
      ...(stubs.includes(to) && notImplemented > 0 ? { unmatched: notImplemented } : {}),
    };
  });
}

export function perAction({ requests, failedConnections, actions }: AttemptCounts): number {
  return (requests + failedConnections) / actions;
}

function intervalsOf(samples: readonly CallSample[], link: HttpCalls): readonly Interval[] {
  const countsIn = ({ calls }: CallSample): HttpCalls | undefined =>
    calls.find(({ from, to }) => from === link.from && to === link.to);
  return samples.slice(1).map((sample, index) => {
    const previous = samples[index] as CallSample;
    const { requests = 0, failedConnections: failed = 0 } = countsIn(sample) ?? {};
    // Connections that failed before the link's first request belong to the startup.
    const before = countsIn(previous) ?? { requests: 0, failedConnections: failed };
    return {
      start: previous.time,
      end: sample.time,
      actions: sample.actions - previous.actions,
      requests: requests - before.requests,
      failedConnections: failed - before.failedConnections,
    };
  });
}

/** Retries continue until the system has recovered. A sample is taken just after each injection. */
function overlaps({ start, end }: Interval, { injectedAt, healedAt, recovery }: Fault): boolean {
  return end > injectedAt + 10e6 && start < healedAt + (recovery?.afterMs ?? 0) * 1e6;
}

/** A connection in progress counts as failed for one sample, so a sum can be slightly negative. */
function total(intervals: readonly Interval[]): AttemptCounts {
  const sum = (name: keyof AttemptCounts): number =>
    Math.max(
      0,
      intervals.reduce((all, interval) => all + interval[name], 0),
    );
  return {
    actions: sum('actions'),
    requests: sum('requests'),
    failedConnections: sum('failedConnections'),
  };
}
