// A client's connection to a node. It belongs to one life of the node: when that ends, the
// connection is reset.

import type { Clock, ClockTimer } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import { isDefinite } from '../../node/errors.ts';
import type { Body, Message, NodeId } from '../../node/types.ts';
import type { Connection, Reply } from '../abilities/messages.ts';
import { ClientLinks } from '../links/client-links.ts';
import { Arrival, datagramOf } from './arrival.ts';
import { copyJson } from './copy-json.ts';
import { RequestQueue } from './hold/request-queue.ts';
import type { Datagram } from './hold/types.ts';
import { drawLatencyNs } from './latency.ts';
import type { Life } from './life.ts';
import { scheduleForHarness } from './scheduler.ts';
import type { SimNode } from './sim-node.ts';
import { fateOf, reportMessage, type World } from './world.ts';

const MILLION = 1_000_000;

interface Pending {
  readonly messageId: number;
  readonly connection: SimConnection;
  readonly resolve: (reply: Reply) => void;
  readonly timer: ClockTimer;
  /** A copy of the request for a `hold` fault. */
  copy: Datagram | null;
}

/** One client: the end at which replies to all its connections come in. */
export class ClientPort {
  readonly client: string;
  /** False for the harness's own requests. */
  readonly isUnderTest: boolean;
  readonly world: World;
  /** Oldest first, and seldom more than one. */
  readonly pending: Pending[] = [];
  /** The client's side of the network draws from a stream of its own. */
  readonly random: Random;
  nextMessageId = 1;
  openConnections = 0;
  /** When a connection was last requested or closed. */
  usedAt = 0;
  /** Requests that arrive once more, by their `msg_id`. */
  readonly copies = new Map<number, Arrival>();

  constructor(client: string, world: World, random: Random) {
    this.client = client;
    this.isUnderTest = ClientLinks.isClient(client);
    this.world = world;
    this.random = random;
  }

  isIdleSince(time: number): boolean {
    this.releaseCopies();
    return this.openConnections === 0 && this.copies.size === 0 && this.usedAt < time;
  }

  /** A copy matters only while it is under way or its request is pending. */
  releaseCopies(): void {
    for (const [id, { hasArrived, isLost }] of this.copies) {
      if ((hasArrived || isLost) && !this.pending.some(({ messageId }) => messageId === id)) {
        this.copies.delete(id);
      }
    }
  }

  /** A node sends to this client. */
  reply(message: Message): void {
    this.#callOff(message.body);
    const id = this.world.messages++;
    reportMessage(this.world, 'sent', id, message);
    if (this.isUnderTest) this.world.holds?.sent({ id, ...message });
    if (this.loses(id)) {
      reportMessage(this.world, 'lost', id, message, 'loss');
      return;
    }
    scheduleForHarness(this.world.scheduler, this.latencyNs(), () => this.#accept(id, message));
  }

  /**
   * A definite error says that a request did not happen and will not. A node cannot know of copies
   * that are still on their way, least of all in its next life, so none is where it said that.
   */
  #callOff(reply: Body): void {
    const copy = this.#copyRefusedBy(reply);
    if (copy === undefined || copy.hasArrived) return;
    copy.cancelled = true;
    this.copies.delete(reply.in_reply_to ?? 0);
  }

  /** The second copy of the request to which this is a definite error, where there are both. */
  #copyRefusedBy(reply: Body): Arrival | undefined {
    return isRefusal(reply) ? this.copies.get(reply.in_reply_to ?? 0) : undefined;
  }

  #accept(id: number, message: Message): void {
    const messageId = message.body.in_reply_to;
    const pending = this.pending.find((each) => each.messageId === messageId);
    const isExpected = this.world.forwardsRequests || pending?.connection.node === message.src;
    if (pending === undefined || !isExpected) {
      reportMessage(this.world, 'lost', id, message, 'unknown destination');
      return;
    }
    // That one of two copies was refused says nothing of the other, which may yet be carried out.
    if (this.#copyRefusedBy(message.body)?.hasArrived === true) {
      reportMessage(this.world, 'lost', id, message, 'loss');
      return;
    }
    reportMessage(this.world, 'received', id, message);
    this.settle(pending, { kind: 'reply', body: message.body });
  }

  /** Ends the wait for a reply. */
  settle(pending: Pending, reply: Reply): void {
    if (this.pending.at(-1) === pending) this.pending.pop();
    else this.pending.splice(this.pending.indexOf(pending), 1);
    pending.timer.cancel();
    // Only now is it certain that a copy cannot contradict a definite error.
    if (pending.copy !== null && !(reply.kind === 'reply' && isRefusal(reply.body))) {
      this.world.holds?.offerCopy(pending.copy);
    }
    pending.resolve(reply);
  }

  latencyNs(): number {
    return drawLatencyNs(this.world.profile.client.latency, this.random);
  }

  loses(id: number): boolean {
    const { lossPpm } = this.world.profile.client;
    const lost = lossPpm > 0 && this.random.chance(lossPpm, MILLION);
    const fate = fateOf(this.world, id)?.fate;
    return fate === undefined || fate === 'late' ? lost : fate === 'lost';
  }

  /** Whether a request arrives a second time. */
  repeats(): boolean {
    const { latePpm } = this.world.profile.client;
    return latePpm > 0 && this.random.chance(latePpm, MILLION);
  }
}

function isRefusal({ type, code }: Body): boolean {
  return type === 'error' && isDefinite(Number(code));
}

export class SimConnection implements Connection {
  readonly node: NodeId;
  readonly #port: ClientPort;
  readonly #target: SimNode;
  readonly #life: Life;
  readonly #clock: Clock;
  readonly #onDown = (reason: string): void => this.#lose(reason);
  readonly #queue: RequestQueue;
  #lost: string | null = null;

  constructor(port: ClientPort, target: SimNode, life: Life, clock: Clock) {
    this.node = target.id;
    this.#port = port;
    this.#target = target;
    this.#life = life;
    this.#clock = clock;
    this.#queue = new RequestQueue(port.world, (id, message, held) => {
      const arrival = new Arrival(port.world, id, message, target, null, life);
      arrival.held = held;
      arrival.happen();
    });
    port.openConnections++;
    target.onDown.add(this.#onDown);
  }

  request(body: Body, timeoutMs: number): Promise<Reply> {
    if (this.#lost !== null) return Promise.resolve({ kind: 'not-sent', reason: this.#lost });
    const port = this.#port;
    port.world.scheduler.floods.requests++;
    const messageId = port.nextMessageId++;
    const copy: Body & { msg_id?: number } = copyJson<Body>(body);
    copy.msg_id = messageId;
    return new Promise<Reply>((resolve) => {
      const timer = this.#clock.setTimer(timeoutMs, () => {
        port.settle(pending, { kind: 'no-reply', reason: `no reply within ${timeoutMs} ms` });
      });
      const pending: Pending = { messageId, connection: this, resolve, timer, copy: null };
      port.pending.push(pending);
      this.#send({ src: port.client, dest: this.node, body: copy }, pending);
    });
  }

  #send(message: Message, pending: Pending): void {
    const port = this.#port;
    const { world } = port;
    const id = world.messages++;
    reportMessage(world, 'sent', id, message);
    if (port.loses(id)) reportMessage(world, 'lost', id, message, 'loss');
    else {
      const queue = port.isUnderTest ? this.#queue : null;
      const arrival = new Arrival(world, id, message, this.#target, queue, this.#life);
      if (world.holds !== undefined && world.lateRequests === true && port.isUnderTest) {
        const copy = { ...message, body: copyJson(message.body) };
        pending.copy = datagramOf(world, id, copy, this.#target);
      }
      const latencyNs = port.latencyNs();
      world.scheduler.after(latencyNs, arrival);
      if (port.repeats() && fateOf(world, id)?.fate !== 'delivered')
        this.#sendAgain(id, message, latencyNs);
    }
  }

  /** The copy belongs to no connection: whatever life the node then lives gets it. */
  #sendAgain(id: number, message: Message, latencyNs: number): void {
    const { random, world } = this.#port;
    const copy = { ...message, body: copyJson(message.body) };
    reportMessage(world, 'duplicated', id, copy);
    const arrival = new Arrival(world, id, copy, this.#target, null, null);
    const delayNs = drawLatencyNs(world.profile.client.lateDelay, random);
    world.scheduler.after(latencyNs + delayNs, arrival);
    this.#port.releaseCopies();
    this.#port.copies.set(message.body.msg_id ?? 0, arrival);
  }

  close(): void {
    this.#lose('the connection is closed');
  }

  #lose(reason: string): void {
    if (this.#lost !== null) return;
    this.#lost = reason;
    this.#port.openConnections--;
    this.#port.usedAt = this.#port.world.scheduler.now;
    this.#queue.close();
    this.#target.onDown.delete(this.#onDown);
    for (const pending of this.#port.pending.filter(({ connection }) => connection === this)) {
      this.#port.settle(pending, { kind: 'no-reply', reason });
    }
  }
}
