// Finds a late or duplicated message that caused the violation. It may have been sent long before
// the failure curve rises. The run branches right before its arrival, with and without it, so both
// sides share their past, and a mere change of timing cannot look like a cause.

import type { Cause } from '../../run/findings/origin.ts';
import type { FailedRun } from './failed-run.ts';
import type { Futures, Moment } from './futures.ts';
import { messageCause, type SentMessage } from './sent-messages.ts';

/**
 * Tests this many of the most delayed messages, and as many of the most recent ones. They are few,
 * because each needs its own branches from the budget of the whole search.
 */
const SUSPECTS = 6;

type StaleMessage = SentMessage & { readonly arrivedAt: number };

/** Considers the messages that arrived between `since` and the violation. */
export async function staleMessage(
  since: number,
  run: FailedRun,
  futures: Futures,
): Promise<Cause | null> {
  const stale = (await run.sent(0, run.failedAt)).filter(
    (message): message is StaleMessage =>
      (message.trouble === 'late' || message.trouble === 'duplicated') &&
      (message.arrivedAt ?? -1) >= since,
  );
  const slowest = stale.toSorted((a, b) => b.arrivedAt - b.time - (a.arrivedAt - a.time));
  const latest = stale.toSorted((a, b) => b.arrivedAt - a.arrivedAt);
  for (const message of new Set([...slowest.slice(0, SUSPECTS), ...latest.slice(0, SUSPECTS)])) {
    if (futures.areSpent) break;
    const cause = await confirm(message, run, futures);
    if (cause !== null) return cause;
  }
  return null;
}

async function confirm(
  message: StaleMessage,
  run: FailedRun,
  futures: Futures,
): Promise<Cause | null> {
  const { id, time, arrivedAt, trouble } = message;
  // A TCP stream cannot omit a segment, so there the alternative is a timely delivery.
  const at = run.usesTcp ? time + 1 : arrivedAt - 1;
  const recorded: Moment = { at, faults: run.faults.map((fault) => fault.id), isNarrow: true };
  const timely: Moment = { ...recorded, fates: [{ id, fate: 'delivered' }] };
  const changed: Moment = run.usesTcp
    ? timely
    : { ...recorded, fates: [{ id, fate: 'discarded', from: at }] };
  const fails = async (moment: Moment, branches: number): Promise<boolean> =>
    (await futures.failing(moment, branches)).hits > 0;
  if ((await fails(changed, 1)) || !(await fails(recorded, 2))) return null;
  // The violation may need this message, but not its delay.
  if (trouble === 'late' && (await fails(timely, 1))) return null;
  const difference = await futures.compare(changed, recorded);
  const unless = trouble === 'late' && !run.usesTcp ? 'lost' : 'delivered';
  return difference && { time, what: messageCause(message, unless), ...difference };
}
