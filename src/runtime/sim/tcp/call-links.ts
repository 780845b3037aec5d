// Connects simulated connections to a gate. Sockets work inside a process's turn, so the gate gets
// each call and reply in an event of its own.

import { CLIENT, type HeldCall } from '../../abilities/points.ts';
import type { CallLink } from '../../calls/call-tap.ts';
import type { Link } from '../../faults.ts';
import { ClientLinks } from '../../links/client-links.ts';
import { type Scheduler, scheduleForHarness } from '../scheduler.ts';
import { isUnderTest } from './link-table.ts';

/** Called for each new connection. Returns undefined if it is not tapped. */
export type OpenCallLink = (link: Link) => CallLink | undefined;

export function createCallLinks(
  scheduler: Scheduler,
  onCall: (call: HeldCall) => void,
): OpenCallLink {
  const soon = (callback: () => void): void => void scheduleForHarness(scheduler, 0, callback);
  const call = (held: HeldCall): void => {
    const send: HeldCall['send'] = (holdsReply, onReply) =>
      held.send(holdsReply, (reply) => soon(() => onReply(reply)));
    const declineTls: HeldCall['declineTls'] = (onLogin) =>
      held.declineTls((login) => soon(() => onLogin(login)));
    soon(() => onCall({ ...held, send, declineTls }));
  };
  let connections = 0;
  return (link) => {
    if (!isUnderTest(link)) return undefined;
    const from = ClientLinks.isClient(link.from) ? CLIENT : link.from;
    return { from, to: link.to, connection: ++connections, call };
  };
}
