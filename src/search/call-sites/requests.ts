// The requests that a violation of a business rule names, and the faults that overlapped them.

import type { Anomaly } from '../../../checkers/checker.ts';
import { nemesisOf } from '../../../nemeses/index.ts';
import { objectIn } from '../../base/json.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History, Op } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { violationsOf } from '../../run/findings/signature.ts';

export interface NamedRequest {
  readonly id: string;
  readonly invocation: Op;
  readonly completion: Op | undefined;
}

export function anomaliesOf({ checkers }: RunResults, signature: string): readonly Anomaly[] {
  return Object.entries(checkers).flatMap(([checker, result]) =>
    result.verdict === 'invalid'
      ? result.anomalies.filter(({ kind }) => `${checker}/${kind}` === signature)
      : [],
  );
}

/** A check that keeps failing also stalls the recovery, but only its own violation names requests. */
export function underlyingSignature(results: RunResults, signature: string): string {
  if (signature !== 'recovery/stalled') return signature;
  const stall = `${anomaliesOf(results, signature)[0]?.summary} `;
  const signatures = violationsOf(results).map((violation) => violation.signature);
  return signatures.find((each) => stall.includes(`check ${checkerOf(each)} `)) ?? signature;
}

export function checkerOf(signature: string): string {
  return signature.slice(0, signature.lastIndexOf('/'));
}

/** In order of invocation. `history` must be complete. */
export function requestsOf(
  anomaly: Anomaly | undefined,
  history: History,
): readonly NamedRequest[] {
  const { requests } = objectIn(anomaly?.details);
  return (Array.isArray(requests) ? requests : [])
    .flatMap((request): NamedRequest[] => {
      const { id, operation } = objectIn(request);
      const invocation = history[Number(operation)];
      if (invocation === undefined) return [];
      const completion = history.find(
        ({ index, process }) => index > invocation.index && process === invocation.process,
      );
      return [{ id: String(id), invocation, completion }];
    })
    .sort((a, b) => a.invocation.index - b.invocation.index);
}

/** Whether the client saw an error, no response, or had to retry. */
export function wasDisrupted({ completion }: NamedRequest): boolean {
  return completion?.type !== 'ok' || completion.notes?.attempts !== undefined;
}

/**
 * The faults that may have disrupted a request, most likely first: those that overlapped it, and then
 * the later ones, because a server continues after a client's timeout.
 */
export function suspectsOf(
  { invocation, completion }: NamedRequest,
  faults: readonly FaultRecord[],
): readonly FaultRecord[] {
  const end = completion?.time ?? Number.POSITIVE_INFINITY;
  const possible = faults
    .filter(({ healedAt }) => healedAt >= invocation.time)
    .sort((a, b) => a.injectedAt - b.injectedAt);
  const later = possible.filter(({ injectedAt }) => injectedAt > end);
  const during = possible.filter((fault) => !later.includes(fault)).reverse();
  return [...during.sort((a, b) => Number(breaksCalls(b)) - Number(breaksCalls(a))), ...later];
}

/** Removing a fault that only delays calls often averts a failure too, by changing its timing. */
function breaksCalls({ kind, resolved }: FaultRecord): boolean {
  const { script, asks } = nemesisOf(kind);
  const { nodes = [], links = [] } = script?.scope(resolved) ?? asks(resolved);
  return (
    nodes.some(({ status }) => status !== 'paused') ||
    links.some(({ exchanges }) => exchanges !== undefined)
  );
}
