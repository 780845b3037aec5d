// Holds a reply until its caller has given up, and then delivers it.

import { formatDuration } from '../../../../base/duration.ts';
import { type ActiveFault, type CallFault, isFromService } from './call-fault.ts';

/** Just over the common timeouts of 10 s and 60 s. */
const LIMIT_MS = { real: 11_000, simulated: 65_000, withoutTimeout: 1_000 };
const MARGIN_MS = 1_000;
/** A caller that responds this soon was not waiting for the reply. */
const UNAWAITED_MS = 50;

export const lateReply: CallFault = {
  at: 'reply',
  isExtended: true,
  isPossible: (site) => isFromService(site) && site.call.hasReply,
  async perform(fault) {
    const { call, tracked, session, connections, load, timeouts } = fault;
    const { strand } = tracked;
    const link = `${call.from} ${call.to} ${strand.phase}`;
    const limitMs = timeouts.get(link) === false ? LIMIT_MS.withoutTimeout : limitOf(fault);
    const elapsedMs = load.stopwatch();
    await load.wait(UNAWAITED_MS);
    const inbound = connections.pendingIn(strand).filter((each) => each.call.to === call.from);
    const hasGivenUp = (): boolean => !call.isOpen() || inbound.some((each) => each.isAnswered);
    const timedOut = await load.until(hasGivenUp, limitMs - UNAWAITED_MS);
    call.release();
    fault.measure({ heldMs: elapsedMs(), timedOut });
    if (timedOut) timeouts.set(link, true);
    // A written plan gets each fault in full.
    if (timeouts.has(link) || load.isOver || session.table === null) return;
    timeouts.set(link, false);
    const context = strand.phase === 'action' ? 'in actions' : 'in the background';
    session.notes.add(
      `${call.from} → ${call.to} showed no timeout within ${formatDuration(limitMs)} ${context}, so further late replies there are held for only ${formatDuration(LIMIT_MS.withoutTimeout)}`,
    );
  },
};

function limitOf({ session: { spec } }: ActiveFault): number {
  const usualMs = spec.runtime === 'sim' ? LIMIT_MS.simulated : LIMIT_MS.real;
  return Math.max(usualMs, spec.operationTimeoutMs + MARGIN_MS);
}
