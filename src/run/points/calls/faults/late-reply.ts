// Holds a reply until its caller has given up, and then delivers it.

import { formatDuration } from '../../../../base/duration.ts';
import { type CallFault, isFromService } from './call-fault.ts';
import {
  awaitReaction,
  hasOwnTimeout,
  holdLimitMs,
  LATE_REPLY_MS,
  subjectOf,
} from './caller-reaction.ts';

export const lateReply: CallFault = {
  at: 'reply',
  isExtended: true,
  isPossible: (site) => isFromService(site) && site.call.hasReply,
  async perform(fault) {
    const { call, tracked, session, load, reactions } = fault;
    const { strand } = tracked;
    const subject = subjectOf(fault);
    const key = `${subject} ${strand.phase}`;
    const known = reactions.get(key);
    const { replyDelays } = session;
    const limitMs =
      replyDelays?.limitMs(subject, hasOwnTimeout(fault)) ??
      (known === 'none' ? LATE_REPLY_MS.withoutTimeout : holdLimitMs(fault));
    const elapsedMs = load.stopwatch();
    const reaction = await awaitReaction(
      fault,
      limitMs,
      known === 'cancelled' ? 'at-once' : 'at-limit',
    );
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
