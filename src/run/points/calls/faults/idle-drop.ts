// Resets a service's idle connections while one of its requests is in progress.

import { CLIENT } from '../../../../runtime/abilities/points.ts';
import type { Connection } from '../connections.ts';
import { type CallFault, type FaultSite, isAfterStart } from './call-fault.ts';

/** Time for the service to notice the resets. */
const NOTICE_MS = 50;
/** A pool of ten that takes turns returns to the dropped connection within this many requests. */
const REQUESTS = 12;

export const idleDrop: CallFault = {
  at: 'request',
  isExtended: true,
  needsOverlap: true,
  isPossible: (site) => isAfterStart(site.tracked) && idleConnections(site).length > 0,
  async perform(fault) {
    const { call, tracked, load } = fault;
    const idle = idleConnections(fault);
    for (const each of idle) each.call.reset();
    fault.measure({ connections: idle.length });
    await load.wait(NOTICE_MS);
    const { action } = tracked.strand.origin;
    // A busy pool may reopen a dropped connection, while this request still refers to it.
    if (idle.some(({ isInTransaction }) => isInTransaction)) await load.burst(action, REQUESTS);
    call.send(false, tracked.finish);
    const elapsedMs = load.stopwatch();
    for (let sent = 0; sent < REQUESTS && elapsedMs() < load.limitMs; sent++)
      await load.send({ action });
  },
};

function idleConnections({ call, connections }: FaultSite): readonly Connection[] {
  const service = call.from === CLIENT ? call.to : call.from;
  return connections.openedBy(service).filter(({ pending }) => pending.size === 0);
}
