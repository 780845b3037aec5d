// Faults that affect all connections from one service to another for several seconds.

import { OUTAGE_MS } from '../../../../faults/vocabulary/call-faults.ts';
import type { HeldCall } from '../../../../runtime/abilities/points.ts';
import { type ActiveFault, type CallFault, type Interceptor, isFromService } from './call-fault.ts';

/** `blocked` outlasts a blocking pop of five seconds, so that the worker's next one is refused. */
const READ_ONLY_MS = { usual: 3_000, blocked: 6_000 };

export const outage: CallFault = {
  at: 'request',
  isExtended: true,
  isPossible: isFromService,
  async perform(fault) {
    const { from, to } = fault.call;
    const open = fault.connections.openedBy(from, to);
    for (const { call } of open) call.reset();
    fault.measure({ connections: open.length });
    await refuseFor(
      fault,
      OUTAGE_MS,
      () => true,
      (call) => call.reset(),
    );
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
    fault.measure({ connections: open.length });
    await refuseFor(
      fault,
      isBlocked ? READ_ONLY_MS.blocked : READ_ONLY_MS.usual,
      (call) => ids.has(call.connection) && call.canTurnReadOnly === true,
      (call) => call.fail('read-only'),
    );
    for (const { call } of open) call.close();
  },
};

/** Refuses the fault's call, and the affected calls that follow on its link. */
async function refuseFor(
  fault: ActiveFault,
  durationMs: number,
  isAffected: (call: HeldCall) => boolean,
  refuse: (call: HeldCall) => void,
): Promise<void> {
  let refused = 0;
  const interceptor: Interceptor = (call, tracked) => {
    if (call.from !== fault.call.from || call.to !== fault.call.to || !isAffected(call))
      return false;
    refused++;
    refuse(call);
    tracked?.finish(null);
    return true;
  };
  interceptor(fault.call, fault.tracked);
  fault.intercept(interceptor);
  await fault.load.sendFor(durationMs);
  fault.measure({ refused });
}
