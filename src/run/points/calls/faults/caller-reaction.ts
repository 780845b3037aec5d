// Waits until a caller gives up on a call whose request or reply is held.

import type { ActiveFault, FaultSite, Reaction } from './call-fault.ts';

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

/** Each HTTP write may have its own timeout and retries. A database driver has one setting. */
export function hasOwnTimeout({ call }: FaultSite): boolean {
  return call.protocol.startsWith('http') && call.role === 'write';
}

/** Names the calls that share this one's timeout. */
export function subjectOf(site: FaultSite): string {
  const link = `${site.call.from} → ${site.call.to}`;
  return hasOwnTimeout(site) ? `\`${site.tracked.name.name}\` (${link})` : link;
}

/** How long a call is held if its caller has no timeout. */
export function holdLimitMs({ session: { spec }, load }: FaultSite): number {
  const usualMs = spec.runtime === 'sim' ? LATE_REPLY_MS.simulated : LATE_REPLY_MS.real;
  return Math.max(usualMs, load.timeoutMs + MARGIN_MS);
}

/** `cancels`: whether the caller learns that its own caller has left, from the start or at the limit. */
export async function awaitReaction(
  { call, tracked, connections, load }: ActiveFault,
  limitMs: number,
  cancels: 'at-once' | 'at-limit' | 'never',
): Promise<Reaction> {
  await load.wait(Math.min(UNAWAITED_MS, limitMs));
  const inbound = connections
    .pendingIn(tracked.strand)
    .filter((each) => each.call.to === call.from);
  const hasGivenUp = (): boolean => !call.isOpen() || inbound.some((each) => each.isAnswered);
  // The client may time out first, and a server sends no response on a closed connection.
  for (const each of inbound) each.call.delayClose(cancels !== 'at-once');
  const hasReacted = await load.until(hasGivenUp, limitMs - UNAWAITED_MS);
  for (const each of inbound) each.call.delayClose(false);
  if (hasReacted && cancels !== 'at-once') return 'timeout';
  return cancels !== 'never' && (await load.until(hasGivenUp, CANCEL_MS)) ? 'cancelled' : 'none';
}
