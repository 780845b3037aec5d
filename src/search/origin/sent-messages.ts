// The messages of nodes and clients in a run, and what happened to each. The harness's own traffic
// (status polls, probes and hooks) is omitted, because it is not part of the system under test.

import type { MessageCause } from '../../run/findings/origin.ts';
import { MONITOR } from '../../run/live/monitor.ts';
import type { MessageEvent } from '../../runtime/observation/message-trace.ts';
import { HARNESS as TCP_HARNESS } from '../../runtime/sim/tcp/link-table.ts';

export interface SentMessage extends Pick<MessageEvent, 'id' | 'time' | 'src' | 'dest'> {
  /** `append`, for example. */
  readonly type: string;
  /** Null if it arrived once and on time, or is still in flight. */
  readonly trouble: 'lost' | 'duplicated' | 'late' | null;
  /** When its last copy arrived, if any did. */
  readonly arrivedAt?: number;
}

/**
 * A message is late if a fault held it, or it takes this many times as long as the median, which
 * ordinary jitter rarely does.
 */
const LATE_FACTOR = 10;
/** The sender of the messages that initialise a Maelstrom program. */
const CONTROL_CLIENT = 'ordeal';

interface Entry extends Omit<SentMessage, 'trouble' | 'arrivedAt'> {
  readonly arrivals: number[];
  isLost: boolean;
  isHeld?: boolean;
}

export class SentMessages {
  readonly #entries = new Map<number, Entry>();
  readonly #harness: readonly string[];

  constructor(usesTcp: boolean) {
    this.#harness = usesTcp ? [TCP_HARNESS] : [MONITOR, CONTROL_CLIENT];
  }

  record({ event, id, time, src, dest, body, held }: MessageEvent): void {
    if (this.#harness.includes(src) || this.#harness.includes(dest)) return;
    if (event === 'sent') {
      this.#entries.set(id, { id, time, src, dest, type: body.type, arrivals: [], isLost: false });
    }
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    if (event === 'received') entry.arrivals.push(time);
    if (held !== undefined) entry.isHeld = true;
    if (event === 'lost') entry.isLost = true;
  }

  /** The messages in the order of sending, ignoring everything after `end`. */
  until(end: number): readonly SentMessage[] {
    const entries = [...this.#entries.values()].filter(({ time }) => time <= end);
    const delays = entries.flatMap(({ time, arrivals }) => arrivals.map((at) => at - time));
    const lateNs = LATE_FACTOR * (Float64Array.from(delays).sort()[delays.length >> 1] ?? 0);
    return entries.map(({ arrivals, isLost, isHeld, ...message }): SentMessage => {
      const arrived = arrivals.filter((at) => at <= end);
      const arrivedAt = arrived.at(-1);
      if (arrivedAt === undefined) return { ...message, trouble: isLost ? 'lost' : null };
      if (arrived.length > 1) return { ...message, arrivedAt, trouble: 'duplicated' };
      const isLate = (isHeld && arrivals.length === 1) || arrivedAt - message.time > lateNs;
      return { ...message, arrivedAt, trouble: isLate ? 'late' : null };
    });
  }
}

export function messageCause(message: SentMessage, unless: MessageCause['unless']): MessageCause {
  const { type, src, dest, trouble, arrivedAt } = message;
  const cause = { kind: 'message', type, src, dest, unless } as const;
  if (arrivedAt === undefined || trouble === null || trouble === 'lost') return cause;
  return { ...cause, arrival: { kind: trouble, time: arrivedAt } };
}
