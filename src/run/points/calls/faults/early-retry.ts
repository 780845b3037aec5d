// Lets the client's retry overtake the original request. Breaking the client's connection causes an
// ordinary retry, so the history records both attempts.

import { CLIENT } from '../../../../runtime/abilities/points.ts';
import type { PendingCall } from '../connections.ts';
import { type CallFault, type FaultSite, isFromService } from './call-fault.ts';

export const earlyRetry: CallFault = {
  at: 'request',
  isExtended: true,
  isPossible: (site) => isFromService(site) && hasRetries(site) && clientCalls(site).length > 0,
  async perform(fault) {
    const { call, tracked, tracker, session, connections, load } = fault;
    const { action = '' } = tracked.strand.origin;
    const hasEnded = (): boolean => tracker.action?.strand !== tracked.strand;
    let retried = false;
    fault.intercept(({ from }) => {
      retried ||= from === CLIENT;
      return false;
    });
    for (const each of clientCalls(fault)) each.call.reset();
    await load.until(() => retried || hasEnded(), load.timeoutMs);
    const blockedMs = load.blockedMs(action);
    const blocked = !(await load.until(hasEnded, blockedMs));
    call.send(false, tracked.finish);
    await load.until(() => connections.pendingIn(tracked.strand).length === 0, blockedMs);
    fault.measure({ retried, blocked });
    if (retried || load.isOver) return;
    session.notes.add(
      `a step of ${action} was not retried, so \`early-retry\` only disconnected its client`,
    );
  },
};

function hasRetries({ session, tracked }: FaultSite): boolean {
  const { action = '' } = tracked.strand.origin;
  return session.dependencies.workload.operations[action]?.retried === true;
}

function clientCalls({ connections, tracked }: FaultSite): readonly PendingCall[] {
  return connections.pendingIn(tracked.strand).filter(({ call }) => call.from === CLIENT);
}
