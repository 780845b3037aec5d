// What the parts of one simulation share.

import type { Json } from '../../base/json.ts';
import type { Message, NodeId } from '../../node/types.ts';
import type { InspectedNode } from '../../system/invariant.ts';
import type { RecordAssertion } from '../observation/assertion-output.ts';
import type { Held, MessageFate, RecordMessage } from '../observation/message-trace.ts';
import type { NodeEvents } from '../observation/node-events.ts';
import type { RecordOutput } from '../observation/process-output.ts';
import type { MessageHolder } from './hold/types.ts';
import { asHarness } from './host-guard.ts';
import type { SimProfile } from './profile.ts';
import type { Scheduler } from './scheduler.ts';
import type { SendWatch } from './send-watch.ts';

export interface World {
  readonly scheduler: Scheduler;
  readonly profile: SimProfile;
  /** Null where messages are not recorded; then nothing needs to be made for it. */
  readonly onMessage: RecordMessage | null;
  /** Null where nobody looks inside of nodes. */
  readonly inspect: ((node: InspectedNode) => (time: number) => void) | null;
  /** Null where logs are not kept. */
  readonly writeLog:
    | ((node: NodeId, event: string, fields: Readonly<Record<string, Json>>) => void)
    | null;
  readonly onAssertion?: RecordAssertion | undefined;
  readonly onOutput?: RecordOutput | undefined;
  /** Whether hosts time answers and syncs. */
  readonly measures: boolean;
  /** Whether a node may pass a client's request on to another node, which then replies. */
  readonly forwardsRequests?: boolean;
  /** See `ProgramImplementation.lateRequests`. */
  readonly lateRequests?: boolean;
  readonly events: NodeEvents;
  /** By number of the message. */
  readonly fates: ReadonlyMap<number, MessageFate>;
  /** Messages sent so far. */
  messages: number;
  /** Set once a fault reacts to sent messages. */
  sends?: SendWatch;
  /** Set while a `hold` fault is active. */
  holds?: MessageHolder | undefined;
}

/** Tells whoever listens what has become of a message just now. */
export function reportMessage(
  { onMessage, scheduler }: World,
  event: 'sent' | 'duplicated' | 'received' | 'lost',
  id: number,
  message: Message,
  reason?: string,
  held?: Held,
): void {
  if (onMessage === null) return;
  const { src, dest, body } = message;
  const time = scheduler.now;
  // Nodes send in their own name, but whoever records that is harness code.
  if (held !== undefined) asHarness(onMessage, { time, event, id, src, dest, body, held });
  else if (reason === undefined) asHarness(onMessage, { time, event, id, src, dest, body });
  else asHarness(onMessage, { time, event, id, src, dest, body, reason });
}

/** What is to become of a message whatever is drawn; mostly nothing is said of any. */
export function fateOf({ fates }: World, id: number): MessageFate | undefined {
  return fates.size === 0 ? undefined : fates.get(id);
}
