// Turns what the recovery watch and the supervisor saw into a result, and reasons for `unknown`.

import type { Anomaly, CheckResult } from '../../../checkers/checker.ts';
import { JUDGED } from '../../../checkers/recovery.ts';
import { nemesisOf } from '../../../nemeses/index.ts';
import { objectIn } from '../../base/json.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { Crash, Doubt } from '../../results/run.ts';
import { excuseOf } from '../../verdict/excuse.ts';
import { wasStoppedWithOthers } from './crashes.ts';
import type { FailedRecovery } from './watch.ts';

/** Keeps the list within one sentence. The later faults are counted. */
const NAMED_MAX = 4;
/** Faults that follow each other more closely are meant to act together. */
const GAP_MS_MIN = 500;

export interface RecoveryFacts {
  /** With their `recovery`. */
  readonly faults: readonly FaultRecord[];
  readonly failure: FailedRecovery | null;
  readonly crashes: readonly Crash[];
  readonly limitMs: number;
  /** Whether the system guarantees recovery: it is an application, or sets `recoverWithin`. */
  readonly isGuaranteed: boolean;
  /** An application's services may exit until their dependencies are up. A cluster's nodes may not. */
  readonly isApplication?: boolean;
  /** The workload checks nothing but recovery, which also implies the guarantee. */
  readonly isOnlyCheck: boolean;
  /** Why the guarantee does not apply to this run; null if it does. */
  readonly exemption: string | null;
}

export interface RecoveryResult {
  /** Null if the system does not guarantee recovery, or if no recovery was decided. */
  readonly result: CheckResult | null;
  readonly doubts: readonly Doubt[];
}

export function recoveryResult(facts: RecoveryFacts): RecoveryResult {
  const { faults, failure, crashes, limitMs, isGuaranteed } = facts;
  const findings = [
    ...crashes.flatMap((crash) => crashFinding(crash, facts) ?? []),
    ...(failure === null ? [] : [failureFinding(failure, facts)]),
  ];
  const anomalies = findings.filter((each) => 'kind' in each);
  const doubts = findings.filter((each) => 'code' in each);
  const times = faults.flatMap(({ recovery }) =>
    recovery?.outcome === 'recovered' ? recovery.afterMs : [],
  );
  const longest = times.length === 0 ? null : times.reduce((a, b) => Math.max(a, b));
  const statistics = {
    ...(facts.isOnlyCheck && { judged: JUDGED }),
    recoveries: times.length,
    'longest-ms': longest,
    'limit-ms': limitMs,
  };
  if (anomalies.length > 0)
    return { result: { verdict: 'invalid', anomalies, statistics }, doubts };
  if (facts.isOnlyCheck && longest === null && faults.some(({ recovery }) => recovery)) {
    return { result: { verdict: 'unknown', reason: 'no recovery was seen', statistics }, doubts };
  }
  const isShown = isGuaranteed && doubts.length === 0 && longest !== null;
  return { result: isShown ? { verdict: 'valid', statistics } : null, doubts };
}

function failureFinding(
  { faults, obstacle, waitedMs, starvation, stall, absent, isRepeated }: FailedRecovery,
  { isGuaranteed, exemption }: RecoveryFacts,
): Anomaly | Doubt {
  const { kind, text, isCertain, ops, exit, node, explainedBy, unobserved } = obstacle;
  const waited = `${Math.round(waitedMs / 100) / 10} s`;
  const summary =
    faults.length === 0
      ? `${node ?? 'the system'} did not serve for ${waited}, although no fault had been injected: ${text}`
      : `${node ?? 'the system'} did not recover from ${faultNames(faults)} within ${waited}: ${text}`;
  const excuse = excuseOf(starvation, stall ?? exemption);
  const isExcused = isRepeated ? (stall ?? exemption) !== null : excuse !== null;
  if (!isGuaranteed || !isCertain || faults.length === 0 || isExcused) {
    const causes = [...(excuse?.causes ?? [])];
    if (obstacle.isRefusal) causes.push('all-refused');
    if (obstacle.isUnreadyPod) causes.push('unready-pod');
    if (unobserved !== undefined) causes.push('observation-failed');
    return {
      code: 'no-recovery',
      text: excuse === null ? summary : `${summary} (${excuse.text})`,
      ...(causes.length > 0 && { causes }),
      ...(unobserved !== undefined && { check: unobserved }),
      ...(absent !== undefined && { node: absent }),
    };
  }
  const details = {
    faults: faults.map(({ id }) => id),
    time: (faults.at(-1) as FaultRecord).healedAt,
    ...(explainedBy !== undefined && { explainedBy }),
    ...(node !== undefined && { node }),
    ...(obstacle.isUnreadyPod && { unreadyPod: true }),
    ...(exit && { node: exit.node, lastLines: exit.lastLines ?? [] }),
  };
  return { kind, summary, ops: ops.toSorted((a, b) => a - b), details };
}

/** Leaves out a stall that only repeats the violation of a check. Null if nothing else remains. */
export function withoutExplained(
  result: CheckResult | null | undefined,
  checks: ReadonlyMap<unknown, CheckResult>,
): CheckResult | null {
  if (result?.verdict !== 'invalid') return result ?? null;
  const anomalies = result.anomalies.filter(
    ({ details }) => checks.get(objectIn(details)['explainedBy'])?.verdict !== 'invalid',
  );
  if (anomalies.length === 0) return null;
  const unclassified = result.unclassified?.filter(({ kind }) =>
    anomalies.some((anomaly) => anomaly.kind === kind),
  );
  return { ...result, anomalies, ...(unclassified && { unclassified }) };
}

/** An exit that nothing restarted is already a reason for `unknown`. */
function crashFinding(
  crash: Crash,
  { faults, exemption, isApplication }: RecoveryFacts,
): Anomaly | Doubt | null {
  const { node, time, reason, lastLines, restart } = crash;
  const causes = faults.filter(({ id }) => crash.faults.includes(id));
  const isJointStart = wasStoppedWithOthers(crash, causes);
  if (restart !== 'forced' || (isJointStart && isApplication)) return null;
  if (isJointStart || causes.length === 0 || exemption !== null) {
    return { code: 'node-exited', text: `${node} exited unexpectedly: ${reason}` };
  }
  const when = causes.some(({ healedAt }) => healedAt >= time) ? 'during' : 'after';
  return {
    kind: 'crashed',
    summary: `${node} crashed ${when} ${faultNames(causes)}, and no restart policy brings it back: ${reason}`,
    ops: [],
    details: { faults: crash.faults, node, time, lastLines },
  };
}

/** A written plan does not wait, so its faults may mostly hit a system that is still down. */
export function doubtHurriedPlan(faults: readonly FaultRecord[]): readonly Doubt[] {
  const recovered = faults.filter(({ recovery }) => recovery?.outcome === 'recovered').length;
  const hurried = faults.filter(
    ({ recovery }) => recovery?.outcome === 'interrupted' && recovery.afterMs >= GAP_MS_MIN,
  ).length;
  if (hurried <= Math.max(1, recovered)) return [];
  const text = `after ${hurried} of ${count(faults.length, 'fault')}, the next one came before the system had recovered; leave more time between them, or let Ordeal generate the plan`;
  return [{ code: 'no-recovery', text }];
}

/** `f2 (kill db)`. */
export function faultNames(faults: readonly FaultRecord[]): string {
  const names = faults
    .slice(0, NAMED_MAX)
    .map(({ id, kind, resolved }) => `${id} (${kind} ${nemesisOf(kind).text(resolved)})`);
  const more = faults.length - names.length;
  return sentenceList(more === 0 ? names : [...names, count(more, 'later fault')]);
}
