// The record that defines a fault at a call, and the parts of a run that it can use.

import type { JsonObject } from '../../../../base/json.ts';
import { type CallError, CLIENT, type HeldCall } from '../../../../runtime/abilities/points.ts';
import type { PowerFate } from '../../../../runtime/faults.ts';
import type { PointSession } from '../../session.ts';
import type { CallTracker, TrackedCall } from '../call-tracker.ts';
import type { Connections } from '../connections.ts';
import type { FaultLoad } from '../fault-load.ts';
import type { Traced } from '../strand.ts';

/** Why a caller gave up on a late reply. `cancelled`: its own caller had disconnected. */
export type Reaction = 'timeout' | 'cancelled' | 'none';

/** A stopped call, and the state of its run. */
export interface FaultSite {
  readonly call: HeldCall;
  readonly tracked: TrackedCall;
  readonly session: PointSession;
  readonly tracker: CallTracker;
  readonly connections: Connections;
  readonly load: FaultLoad;
  /** By link or HTTP write, and by phase: the reaction to the first late reply. */
  readonly reactions: Map<string, Reaction>;
}

/** Returns true if it has failed the call. Otherwise the call passes. */
export type Interceptor = (call: HeldCall, tracked: TrackedCall | null) => boolean;

export interface ActiveFault extends FaultSite {
  /** Receives all further calls until the fault is healed. Needs `isExtended`. */
  intercept(interceptor: Interceptor): void;
  /** Adds measurements to the evidence. */
  measure(measurements: JsonObject): void;
  /** Records that the fault had no effect, so that it does not pass. */
  withdraw(reason: string): void;
  /** The caller's timeout for this call, if a plan states it or an earlier fault has measured it. */
  readonly timeoutMs: number | undefined;
  noteTimeout(timeoutMs: number): void;
  /** Adds the arrival of the held request to the evidence. */
  traceDelivery(): Traced;
  /** Kills and restarts the caller. */
  crash(): Promise<void>;
  /** Kills and restarts the callee, which gets no further call before that. */
  crashCallee(power?: PowerFate): Promise<void>;
}

export interface CallFault {
  /** `reply`: the callee first completes the request, and its reply is held. */
  readonly at: 'request' | 'reply';
  /**
   * It spans several calls or requests. Those are not points, and it is never combined with another
   * fault in a sweep.
   */
  readonly isExtended?: true;
  /** It needs a second connection, which a pool opens only if a request overlaps other work. */
  readonly needsOverlap?: boolean;
  /** Must be false if the fault would have no effect. */
  isPossible(site: FaultSite): boolean;
  /** Injects the fault, and heals it. */
  perform(fault: ActiveFault): Promise<void> | void;
}

/** Answers `call` with an error, and withdraws the fault if the callee prevents that. */
export function injectError({ withdraw }: ActiveFault, call: HeldCall, error?: CallError): void {
  call.fail(error, () =>
    withdraw(`${call.to} refused to abort a transaction, so \`${call.name}\` got no error`),
  );
}

/** Whether a service that has started is waiting for the call. */
export function isFromService({ call, tracked }: FaultSite): boolean {
  return call.from !== CLIENT && isAfterStart(tracked) && call.isOpen();
}

export function isAfterStart({ strand }: TrackedCall): boolean {
  return strand.phase === 'action' || strand.phase === 'background';
}
