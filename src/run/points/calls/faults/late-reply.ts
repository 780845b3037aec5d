// Holds a reply until its caller has given up, and then delivers it.

import { formatDuration } from '../../../../base/duration.ts';
import { type ActiveFault, type CallFault, isFromService, type Reaction } from './call-fault.ts';

/**
 * `real` and `simulated` are just over the common timeouts of 10 s and 60 s. A caller that has
 * shown no timeout gets a short hold, because another full one would only cost time.
 */
export const LATE_REPLY_MS = { real: 11_000, simulated: 65_000, withoutTimeout: 1_000 };
/** The hold outlasts the client's timeout by this much, so that the timeout occurs first. */
const MARGIN_MS = 1_000;
/** A caller that responds this soon was not waiting for the reply. */
const UNAWAITED_MS = 50;
/**
 * Time for a service to cancel its call once the client has disconnected. It needs no timeout for
 * that, so the wait is short.
 */
const CANCEL_MS = 200;

export const lateReply: CallFault = {
  at: 'reply',
  isExtended: true,
  isPossible: (site) => isFromService(site) && site.call.hasReply,
  async perform(fault) {
    const { call, tracked, session, load, reactions } = fault;
    const { strand } = tracked;
    const link = `${call.from} → ${call.to}`;
    // Each HTTP write may have its own timeout and retries. A database driver has one setting.
    const isSeparate = call.protocol.startsWith('http') && call.role === 'write';
    const subject = isSeparate ? `\`${tracked.name.name}\` (${link})` : link;
    const key = `${subject} ${strand.phase}`;
    const known = reactions.get(key);
    const { replyDelays } = session;
    const limitMs =
      replyDelays?.limitMs(subject, isSeparate) ??
      (known === 'none' ? LATE_REPLY_MS.withoutTimeout : limitOf(fault));
    const elapsedMs = load.stopwatch();
    const reaction = await awaitReaction(fault, limitMs, known === 'cancelled');
    call.release();
    fault.measure({ heldMs: elapsedMs(), reaction });
    if (reaction === 'none' && !load.isOver) replyDelays?.noteNoTimeout(subject, limitMs);
    if (replyDelays !== null) return;
    // A written plan gets each fault in full.
    if (known !== undefined || load.isOver || session.table === null) return;
    reactions.set(key, reaction);
    if (reaction !== 'none') return;
    const context = strand.phase === 'action' ? 'in actions' : 'in the background';
    session.notes.add(
      `${subject} showed no timeout within ${formatDuration(limitMs)} ${context}, so further late replies there are held for only ${formatDuration(LATE_REPLY_MS.withoutTimeout)}`,
    );
  },
};

async function awaitReaction(
  { call, tracked, connections, load }: ActiveFault,
  limitMs: number,
  expectsCancel: boolean,
): Promise<Reaction> {
  await load.wait(UNAWAITED_MS);
  const inbound = connections
    .pendingIn(tracked.strand)
    .filter((each) => each.call.to === call.from);
  const hasGivenUp = (): boolean => !call.isOpen() || inbound.some((each) => each.isAnswered);
  // The client may time out first, and a server sends no response on a closed connection.
  for (const each of inbound) each.call.delayClose(!expectsCancel);
  const hasReacted = await load.until(hasGivenUp, limitMs - UNAWAITED_MS);
  for (const each of inbound) each.call.delayClose(false);
  if (hasReacted && !expectsCancel) return 'timeout';
  return (await load.until(hasGivenUp, CANCEL_MS)) ? 'cancelled' : 'none';
}

function limitOf({ session: { spec }, load }: ActiveFault): number {
  const usualMs = spec.runtime === 'sim' ? LATE_REPLY_MS.simulated : LATE_REPLY_MS.real;
  return Math.max(usualMs, load.timeoutMs + MARGIN_MS);
}
