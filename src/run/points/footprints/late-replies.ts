// Times the late replies of a footprint sweep, and remembers the calls that showed no timeout.

import { formatDuration } from '../../../base/duration.ts';
import type { CallTracker } from '../calls/call-tracker.ts';
import { LATE_REPLY_MS } from '../calls/faults/caller-reaction.ts';
import type { Injection, PointSession, ReplyDelays } from '../session.ts';
import type { Stepper } from '../stepper.ts';

/** Also in a simulation, where a longer delay would use up a run for each call. */
export const DELAY_MS: number = LATE_REPLY_MS.real;
/**
 * The client waits this much longer, so that the service can retry and respond. That allows for one
 * more attempt with the common timeout of 10 s, and is spent only if no response arrives.
 */
const RESPONSE_MS = 10_000;
/**
 * Each handler may set its own timeout for an HTTP write. If this many have none, they probably
 * share their code, and a full delay in every action would use up the sweep's time.
 */
const HANDLERS_MAX = 3;
/**
 * A handler may continue after its response. It has ended once it makes no call for `ns`, which is
 * far longer than the gap between two statements and short beside the delay itself. A busy service
 * never pauses, so the wait has a limit.
 */
const QUIET = { ns: 300e6, limitMs: 3_000 };

export class LateReplies implements ReplyDelays {
  /** The faults whose caller still waited after the full delay, with their subjects. */
  readonly withoutTimeout = new Map<Injection, string>();
  readonly #session: PointSession;
  readonly #tracker: CallTracker;

  constructor(session: PointSession, tracker: CallTracker) {
    this.#session = session;
    this.#tracker = tracker;
  }

  limitMs(subject: string, isHttpWrite: boolean): number {
    const { length } = [...this.withoutTimeout.values()].filter((each) => each === subject);
    // A written plan gets each fault in full.
    if (this.#session.table === null || length < (isHttpWrite ? HANDLERS_MAX : 1)) return DELAY_MS;
    if (isHttpWrite)
      this.#session.notes.add(
        `${subject} showed no timeout ${length} times, so further late replies there are held for only ${formatDuration(LATE_REPLY_MS.withoutTimeout)}`,
      );
    return LATE_REPLY_MS.withoutTimeout;
  }

  noteNoTimeout(subject: string, limitMs: number): void {
    if (limitMs === DELAY_MS) this.withoutTimeout.set(this.#session.trial[0] as Injection, subject);
  }

  /** Sends a request that may get a late reply, and resolves when its service has finished it. */
  async outlast<Result>(stepper: Stepper, send: () => Promise<Result>): Promise<Result> {
    const session = this.#session;
    const { clients } = stepper.live;
    const usualMs = clients.timeoutMs;
    if (session.targets.wanted('calls').some(({ effect }) => effect === 'late-reply'))
      clients.timeoutMs = DELAY_MS + Math.max(usualMs, RESPONSE_MS);
    const result = await send().finally(() => {
      clients.timeoutMs = usualMs;
    });
    if (session.trial[0]?.effect !== 'late-reply') return result;
    // A gateway, or a step with its own timeout, may have given up while the reply is still held.
    await session.idle();
    const releasedAt = stepper.now;
    await stepper.until(
      () => stepper.now - Math.max(releasedAt, this.#tracker.activeAt) >= QUIET.ns,
      QUIET.limitMs,
    );
    return result;
  }
}
