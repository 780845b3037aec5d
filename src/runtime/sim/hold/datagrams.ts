// Keeps a sample of the messages of each sender, receiver and type, and delivers them once they are
// stale. A message can be released:
// - a random time after it was held, or after the receiver restarted or changed its role;
// - when the receiver sends a request that the message appears to answer;
// - right after a similar new message, whose effect it may undo.

import type { Body, NodeId } from '../../../node/types.ts';
import { copyJson } from '../copy-json.ts';
import { reportMessage } from '../world.ts';
import type { HoldContext } from './context.ts';
import type { Receiver, Stamp } from './receiver.ts';
import type { Datagram, Envelope } from './types.ts';

const KEPT_PER_TYPE_MAX = 32;
const RELEASES_PER_CHANGE = 2;

interface Kept {
  readonly message: Datagram;
  readonly receiver: Receiver;
  readonly stamp: Stamp;
  readonly heldAt: number;
  /** The type of the request that it appears to answer. */
  readonly answers: string | undefined;
  /** Whether the original has yet to be delivered. */
  isWithheld: boolean;
}

export class HeldDatagrams {
  readonly #context: HoldContext;
  /** By receiver, sender and type. */
  readonly #kept = new Map<NodeId, Map<string, Map<string, Kept[]>>>();
  /** By the type of a reply, the type of the request that it last followed. */
  readonly #requestTypes = new Map<string, string | undefined>();

  constructor(context: HoldContext) {
    this.#context = context;
  }

  /** Returns whether the original is withheld. Without `mayWithhold`, only a copy is kept. */
  offer(message: Datagram, receiver: Receiver, mayWithhold: boolean): boolean {
    const context = this.#context;
    const { id, dest, body } = message;
    const isSampled = context.samples(`keep ${context.senderOf(message)} ${dest} ${body.type}`);
    const isWithheld =
      mayWithhold && (context.isSeparated(message) || (isSampled && context.withholds()));
    if (isSampled && !isWithheld) this.#follow(message);
    if (!isWithheld && !(isSampled && context.rule.copies)) return false;
    if (!isSampled) {
      reportMessage(context.world, 'lost', id, message, 'cut');
      return true;
    }
    const kept: Kept = {
      // The receiver may modify the body that it gets.
      message: { ...message, body: copyJson(body) },
      receiver,
      stamp: receiver.stamp(id),
      heldAt: context.now,
      answers: this.#requestTypes.get(body.type),
      isWithheld,
    };
    this.#keep(kept);
    if (context.random.chance(1, 2)) this.#releaseAfter(context.drawDelayMs(), kept);
    return isWithheld;
  }

  /** Answers a new request with stale replies, which arrive before the real one. */
  sent({ src, dest, body }: Envelope, answers: string | undefined): void {
    const context = this.#context;
    this.#requestTypes.set(body.type, answers);
    const byType = this.#kept.get(src)?.get(dest);
    if (byType === undefined || !context.samples(`answer ${src} ${dest} ${body.type}`)) return;
    for (const all of byType.values()) {
      const replies = all.filter((kept) => kept.answers === body.type && this.#mayRelease(kept));
      if (replies.length === 0 || context.random.chance(1, 4)) continue;
      const choices = context.random.chance(1, 2) ? mostSimilar(replies, body) : replies;
      this.#releaseAfter(0, context.random.pick(choices));
    }
  }

  /** The node has restarted or changed its role. */
  changed(node: NodeId): void {
    const context = this.#context;
    for (const all of this.#keptFor(node)) {
      for (let count = 0; count < RELEASES_PER_CHANGE; count++) {
        this.#releaseAfter(context.drawDelayMs(), context.random.pick(all));
      }
    }
  }

  /** Delivers the remaining originals. */
  releaseAll(): void {
    const all = [...this.#kept.keys()].flatMap((node) => this.#keptFor(node).flat());
    for (const kept of all) if (kept.isWithheld) this.#release(kept);
  }

  /** Prefers the messages that the receiver has never seen, such as those of a deposed leader. */
  #follow({ dest, body }: Envelope): void {
    const { random } = this.#context;
    const bySender = this.#kept.get(dest);
    if (bySender === undefined || random.chance(1, 2)) return;
    const all = random.pick([...bySender.values()]).get(body.type) ?? [];
    const stale = all.filter((kept) => this.#mayRelease(kept));
    const unseen = stale.filter(({ isWithheld }) => isWithheld);
    const choices = mostSimilar(unseen.length > 0 ? unseen : stale, body);
    if (choices.length > 0) this.#releaseAfter(0, random.pick(choices));
  }

  #keptFor(node: NodeId): readonly Kept[][] {
    return [...(this.#kept.get(node)?.values() ?? [])].flatMap((byType) => [...byType.values()]);
  }

  #keep(kept: Kept): void {
    const context = this.#context;
    const { message } = kept;
    const bySender = entryOf(this.#kept, message.dest, () => new Map());
    const byType = entryOf(bySender, context.senderOf(message), () => new Map());
    const all = entryOf(byType, message.body.type, () => []);
    all.push(kept);
    if (all.length <= KEPT_PER_TYPE_MAX) return;
    const [evicted] = all.splice(context.random.int(KEPT_PER_TYPE_MAX), 1);
    if (evicted?.isWithheld !== true) return;
    evicted.isWithheld = false;
    reportMessage(context.world, 'lost', evicted.message.id, evicted.message, 'full');
  }

  /** An isolated node gets only older messages. Its own wait for a restart or a role change. */
  #mayRelease({ message, receiver, stamp, heldAt, isWithheld }: Kept): boolean {
    const context = this.#context;
    if (!isWithheld && !context.rule.copies) return false;
    const change = receiver.changeSince(stamp);
    if (change === null) return false;
    if (heldAt < context.isolatedSince || !context.isSeparated(message)) return true;
    return change !== 'later-request' && !context.isolated.includes(message.dest);
  }

  #releaseAfter(delayMs: number, kept: Kept): void {
    this.#context.after(delayMs, () => {
      if (this.#mayRelease(kept)) this.#release(kept);
    });
  }

  #release(kept: Kept): void {
    const { message, receiver, stamp, heldAt, isWithheld } = kept;
    kept.isWithheld = false;
    if (!isWithheld) reportMessage(this.#context.world, 'duplicated', message.id, message);
    this.#context.release(receiver.changeSince(stamp), heldAt, (held) =>
      message.deliver(copyJson(message.body), held),
    );
  }
}

/** The messages that share most fields with a new one, such as an id reused after a restart. */
function mostSimilar(replies: readonly Kept[], request: Body): readonly Kept[] {
  const fields = Object.keys(request);
  const scores = replies.map(
    ({ message: { body } }) =>
      fields.filter((field) => body[field === 'msg_id' ? 'in_reply_to' : field] === request[field])
        .length,
  );
  const best = Math.max(...scores);
  return replies.filter((_, index) => scores[index] === best);
}

function entryOf<Value>(map: Map<string, Value>, key: string, create: () => NoInfer<Value>): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
