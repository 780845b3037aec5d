// Faults that affect all connections from one service to another for several seconds.

import { OUTAGE_MS } from '../../../../faults/vocabulary/call-faults.ts';
import type { HeldCall, Protocol } from '../../../../runtime/abilities/points.ts';
import { type ActiveFault, type CallFault, injectError, isFromService } from './call-fault.ts';

/** `blocked` outlasts a blocking pop of five seconds, so that the worker's next one is refused. */
const READ_ONLY_MS = { usual: 3_000, blocked: 6_000 };
const BROKERS: readonly Protocol[] = ['redis', 'amqp'];
/**
 * After such a pause on the link, workers are probably waiting for their next job. A busy link
 * never pauses, so the wait has a limit.
 */
const QUIET = { ms: 100, limitMs: 1_000 };

export const outage: CallFault = {
  at: 'request',
  isExtended: true,
  isPossible: isFromService,
  async perform(fault) {
    const { call, tracked } = fault;
    // Most outages find a worker waiting for a job. `lost-request` covers a worker that is busy.
    const isBroker = BROKERS.includes(call.protocol);
    const passes = isBroker && tracked.strand.phase === 'background';
    if (passes) call.send(false, tracked.finish);
    if (isBroker) await awaitQuiet(fault);
    const open = fault.connections.openedBy(call.from, call.to);
    for (const each of open) each.call.reset();
    if (!passes) tracked.finish(null);
    const refused = await refuseFor(
      fault,
      OUTAGE_MS,
      () => true,
      (each) => each.reset(),
    );
    fault.measure({ connections: open.length, refused: refused + (passes ? 0 : 1) });
    if (open.length + refused === 0) fault.withdraw('the link was not used during its outage');
  },
};

/** A failover: the old primary serves its open connections as a replica, and then closes them. */
export const readOnly: CallFault = {
  at: 'request',
  isExtended: true,
  isPossible: (site) => isFromService(site) && site.call.canTurnReadOnly === true,
  async perform(fault) {
    const { from, to, connection } = fault.call;
    const open = fault.connections.openedBy(from, to);
    const ids = new Set([connection, ...open.map(({ call }) => call.connection)]);
    const isBlocked = open.some(
      ({ call, pending }) => call.connection !== connection && pending.size > 0,
    );
    injectError(fault, fault.call, 'read-only');
    fault.tracked.finish(null);
    const refused = await refuseFor(
      fault,
      isBlocked ? READ_ONLY_MS.blocked : READ_ONLY_MS.usual,
      (call) => ids.has(call.connection) && call.canTurnReadOnly === true,
      (call) => injectError(fault, call, 'read-only'),
    );
    for (const { call } of open) call.close();
    fault.measure({ connections: open.length, refused: refused + 1 });
  },
};

function isOnLink({ call }: ActiveFault, { from, to }: HeldCall): boolean {
  return from === call.from && to === call.to;
}

async function awaitQuiet(fault: ActiveFault): Promise<void> {
  let quietMs = fault.load.stopwatch();
  fault.intercept((call) => {
    if (isOnLink(fault, call)) quietMs = fault.load.stopwatch();
    return false;
  });
  await fault.load.until(() => quietMs() >= QUIET.ms, QUIET.limitMs);
}

/** Refuses the affected calls on the fault's link, and resolves to their number. */
async function refuseFor(
  fault: ActiveFault,
  durationMs: number,
  isAffected: (call: HeldCall) => boolean,
  refuse: (call: HeldCall) => void,
): Promise<number> {
  let refused = 0;
  fault.intercept((call, tracked) => {
    if (!isOnLink(fault, call) || !isAffected(call)) return false;
    refused++;
    refuse(call);
    tracked?.finish(null);
    return true;
  });
  await fault.load.sendFor(durationMs);
  return refused;
}
