// Finds the wait in which a cluster failed to start or to recover, and when it had been healthy.

import { objectIn } from '../base/json.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import { someEvent } from '../history/recorded-history.ts';
import { changesState } from '../history/writes.ts';
import type { NodeId } from '../node/types.ts';
import { type Reason, reasonOf } from '../verdict/reasons.ts';
import type { Period } from './period.ts';
import type { CauseFacts, Subject } from './types.ts';

export interface FailedWait extends Period {
  /** The node that did not return. Undefined if the cluster as a whole did not serve. */
  readonly node: NodeId | undefined;
  /** The text of the finding or reason. */
  readonly summary: string;
  /** When the first fault began from which it did not recover. */
  readonly brokenAt: number;
  /** The first and the last period in which it served without a fault. */
  readonly healthy: readonly Period[];
}

/** Null unless the subject is a failed start or recovery that no exit explains. */
export function failedWaitOf(facts: CauseFacts): FailedWait | null {
  const failure = failureOf(facts);
  if (failure === null) return null;
  const { faults, phasesNs, crashes = [] } = facts.results;
  const failed = faults.filter(({ recovery }) => recovery?.outcome === 'not-recovered');
  const last = failed.toSorted((a, b) => a.healedAt - b.healedAt).at(-1);
  if (last !== undefined) {
    const brokenAt = Math.min(...failed.map(({ injectedAt }) => injectedAt));
    if (failure.node === undefined && crashes.some(({ time }) => time >= brokenAt)) return null;
    const healthy = healthyPeriods(faults, phasesNs.main, brokenAt);
    return { ...failure, from: last.healedAt, until: endOfWait(last), brokenAt, healthy };
  }
  if (hasWritten(facts)) return null;
  return { ...failure, from: 0, until: phasesNs.heal ?? Infinity, brokenAt: 0, healthy: [] };
}

export function outageOf({ type, id }: Subject): Reason['outage'] {
  return type === 'reason' ? reasonOf(id).outage : undefined;
}

export function hasWritten({ records }: CauseFacts): boolean {
  return someEvent(
    records.history,
    (op) => op.type === 'ok' && op.process !== 'nemesis' && changesState(op, records.operations),
  );
}

/** Null for a pod that is only unready: the summary has the kubelet's reason, and the log is that of a server that works. */
function failureOf({ subject, results }: CauseFacts): Pick<FailedWait, 'node' | 'summary'> | null {
  if (outageOf(subject) === 'wait') {
    const doubts = results.doubts.filter(({ code }) => code === subject.id);
    if (doubts.some(({ causes }) => causes?.includes('unready-pod'))) return null;
    const node = doubts.find((doubt) => doubt.node !== undefined)?.node;
    return { node, summary: doubts.map(({ text }) => text).join('\n') };
  }
  const [anomaly] = subject.anomalies;
  if (subject.id !== 'recovery/not-recovered' || anomaly === undefined) return null;
  const { node, unreadyPod } = objectIn(anomaly.details);
  if (unreadyPod === true) return null;
  return { node: typeof node === 'string' ? node : undefined, summary: anomaly.summary };
}

function healthyPeriods(
  faults: readonly FaultRecord[],
  servedAt: number | undefined,
  brokenAt: number,
): readonly Period[] {
  if (servedAt === undefined) return [];
  const recoveries = faults.filter(({ recovery }) => recovery?.outcome === 'recovered');
  const ends = recoveries.map(endOfWait).filter((time) => time <= brokenAt);
  return [...new Set([servedAt, Math.max(servedAt, ...ends)])].map((from) => ({
    from,
    until: Math.min(
      ...faults.flatMap(({ injectedAt }) => (injectedAt >= from ? injectedAt : [])),
      brokenAt,
    ),
  }));
}

function endOfWait({ healedAt, recovery }: FaultRecord): number {
  return healedAt + (recovery?.afterMs ?? 0) * 1e6;
}
