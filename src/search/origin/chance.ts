// What chance did between two moments of a run, from one of which many more futures fail than from
// the other. Each moment at which a message was sent is a place where something was drawn: how long
// it takes, what else its sender does. Halving the stretch again and again leads to the one after
// which the share is up. Then each message that was sent there is made to fare differently.

import type { Cause } from '../../run/findings/origin.ts';
import type { FailedRun } from './failed-run.ts';
import { type Futures, isMost, type Moment, type Stretch } from './futures.ts';
import { messageCause, type SentMessage } from './sent-messages.ts';

/** Null where a closer look shows no difference. Both moments have the same faults. */
export async function chanceBetween(
  [before, after]: Stretch,
  run: FailedRun,
  futures: Futures,
): Promise<Cause | null> {
  const messages = await run.sent(before.at, after.at);
  const times = [...new Set(messages.map(({ time }) => time))];
  const moments = [before, ...times.map((time) => ({ ...before, at: time + 1 })), after];
  // The share may leap at one moment, or grow over many: the shortest stretch that shows it counts.
  for (const [low, high] of (await futures.turns(moments)).toReversed()) {
    const difference = await futures.compare(low, high);
    if (difference === null) continue;
    const then = messages.filter(({ time }) => time >= low.at && time < high.at);
    const message = await decisiveMessage(then, high, futures);
    const what = { kind: 'chance', since: low.at } as const;
    return message ?? { time: high.at, what, ...difference };
  }
  return null;
}

/**
 * The one message that averts the failure by faring differently; null where none does. Half of all
 * are changed at once, then half of these, as long as that averts it.
 */
async function decisiveMessage(
  messages: readonly SentMessage[],
  moment: Moment,
  futures: Futures,
): Promise<Cause | null> {
  let suspects = messages;
  while (suspects.length > 1) {
    const middle = Math.ceil(suspects.length / 2);
    const [first, second] = [suspects.slice(0, middle), suspects.slice(middle)];
    if (await averts(first, moment, futures)) suspects = first;
    else if (await averts(second, moment, futures)) suspects = second;
    else return null;
  }
  const [message] = suspects;
  if (message === undefined) return null;
  const difference = await futures.compare(changing([message], moment), moment);
  const what = messageCause(message, otherFate(message));
  return difference && { time: message.time, what, ...difference };
}

async function averts(
  messages: readonly SentMessage[],
  moment: Moment,
  futures: Futures,
): Promise<boolean> {
  return !futures.areSpent && !isMost(await futures.look(changing(messages, moment)));
}

function changing(messages: readonly SentMessage[], moment: Moment): Moment {
  const fates = messages.map((message) => ({ id: message.id, fate: otherFate(message) }));
  return { ...moment, fates };
}

function otherFate({ trouble }: SentMessage): 'lost' | 'delivered' {
  return trouble === null ? 'lost' : 'delivered';
}
