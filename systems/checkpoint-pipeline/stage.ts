// Every node of the pipeline but its head: keeps what comes in for a moment, and passes it on
// together; the last one keeps it for clients. What it has in memory is lost in a crash, and comes
// back from the last checkpoint that everybody has.
//
// What the last node lets out cannot be taken back, so it does so only once a checkpoint has it
// (Elnozahy et al. 2002, "output commit").

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, Message, NodeEnv, NodeId, NodeProgram } from '../../src/node/types.ts';
import { FifoLinks } from '../wire/fifo-links.ts';
import { Replies } from '../wire/replies.ts';
import { StableState } from '../wire/stable-state.ts';
import type { Item, Run, Running } from './stream.ts';

/** How long items are kept, to be passed on together. */
const KEPT_MS = 20;

export type StageState = {
  /** The generation that it took part in last. */
  readonly generation: number;
  /**
   * What it had at each checkpoint, from the last completed one on, and had not passed on; the last
   * node: what it had not let out.
   */
  readonly checkpoints: { readonly [checkpoint: string]: readonly Item[] };
  /** Of the last node: what clients may have, by key, in order. */
  readonly ready: { readonly [key: string]: readonly Json[] };
  /** Of the last node: the place of the last of them. They come in the order of their places. */
  readonly published: number;
};

export class Stage implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #next: NodeId | null;
  readonly #replies: Replies;
  readonly #stable: StableState<StageState>;
  #generation = 0;
  /** Null while it has no place in the stream. */
  #links: FifoLinks | null = null;
  #checkpoints = new Map<number, readonly Item[]>();
  #saved = 0;
  #kept: Item[] = [];
  #isFlushing = false;
  readonly #ready = new Map<string, Json[]>();
  #published = 0;

  /** `next` is the node that the stream goes to; null for the last one. */
  constructor(env: NodeEnv, next: NodeId | null) {
    this.#env = env;
    this.#next = next;
    this.#replies = new Replies(env);
    this.#stable = new StableState(env, () => this.#capture(), 'unsynced-state');
  }

  start(): void {
    const state = this.#stable.load();
    if (state === null) return;
    this.#generation = state.generation;
    this.#published = state.published;
    for (const [number, checkpoint] of Object.entries(state.checkpoints)) {
      this.#checkpoints.set(Number(number), checkpoint);
    }
    for (const [key, values] of Object.entries(state.ready)) this.#ready.set(key, [...values]);
  }

  receive(message: Message): void {
    if (this.#links?.receive(message) === true) return;
    switch (message.body.type) {
      case 'run':
        this.#run(message.src, message.body as unknown as Run);
        break;
      case 'dequeue':
        this.#dequeue(message);
        break;
      case 'status':
        this.#status(message);
        break;
      case 'items':
      case 'barrier':
      case 'arrived':
        // Of a stream that it has no place in.
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'elements come out at the end');
    }
  }

  inspect(): StableState<StageState> {
    return this.#stable;
  }

  #capture(): StageState {
    return {
      generation: this.#generation,
      checkpoints: Object.fromEntries(this.#checkpoints),
      ready: Object.fromEntries([...this.#ready].map(([key, values]) => [key, [...values]])),
      published: this.#published,
    };
  }

  #status(message: Message): void {
    const role = this.#next === null ? 'sink' : 'worker';
    const [generation, saved] = [this.#generation, this.#saved];
    this.#replies.reply(message, { type: 'status_ok', role, generation, completed: saved });
  }

  #run(source: NodeId, { generation, base, completed }: Run): void {
    if (generation < this.#generation) return;
    const tell = (isLost: boolean): void => {
      const told: Running = { type: 'running', generation, isLost, saved: this.#saved };
      this.#env.send(source, told);
    };
    if (generation > this.#generation) {
      this.#join(generation, base, () => tell(false));
      return;
    }
    if (this.#links !== null) this.#complete(completed);
    tell(this.#links === null);
  }

  #join(generation: number, base: number, joined: () => void): void {
    const isNew = this.#links === null;
    this.#links?.close();
    this.#links = null;
    this.#generation = generation;
    for (const number of this.#checkpoints.keys()) {
      if (number > base) this.#checkpoints.delete(number);
    }
    this.#complete(base);
    this.#saved = base;
    const goesOn = this.#env.bugs.has('others-go-on') && !isNew;
    if (!goesOn) this.#kept = this.#next === null ? [] : [...(this.#checkpoints.get(base) ?? [])];
    this.#stable.changed(() => {
      if (this.#generation !== generation) return;
      this.#links = new FifoLinks(this.#env, {
        generation,
        deliver: (_, body) => this.#deliver(body),
        changed: (act) => act(),
      });
      this.#links.start();
      this.#flushLater();
      joined();
    });
  }

  #deliver(body: Body): void {
    if (body.type === 'items') {
      const items = body['items'] as unknown as readonly Item[];
      this.#kept.push(...items);
      if (this.#next === null && this.#env.bugs.has('published-early')) this.#publish(items);
      this.#flushLater();
    } else this.#take(Number(body['checkpoint']));
  }

  /** Takes a checkpoint: what came before it is here, or has been passed on before it. */
  #take(checkpoint: number): void {
    const isLeftOut = this.#env.bugs.has('kept-left-out') && this.#next !== null;
    this.#checkpoints.set(checkpoint, isLeftOut ? [] : [...this.#kept]);
    if (this.#next === null) this.#kept = [];
    else this.#links?.send(this.#next, { type: 'barrier', checkpoint });
    const generation = this.#generation;
    this.#stable.changed(() => {
      if (this.#generation === generation) this.#saved = Math.max(this.#saved, checkpoint);
    });
  }

  /** Everybody has this checkpoint: nothing before it will be asked for again. */
  #complete(completed: number): void {
    const isDone = (number: number, items: readonly Item[]): boolean =>
      number < completed || (number === completed && this.#next === null && items.length > 0);
    for (const [number, items] of this.#checkpoints) {
      if (!isDone(number, items)) continue;
      if (this.#next === null && !this.#env.bugs.has('published-early')) this.#publish(items);
      if (number === completed) this.#checkpoints.set(number, []);
      else this.#checkpoints.delete(number);
      this.#stable.changed(() => undefined);
    }
  }

  #publish(items: readonly Item[]): void {
    this.#published = items.at(-1)?.place ?? this.#published;
    for (const { key, value } of items) {
      const values = this.#ready.get(key) ?? [];
      values.push(value);
      this.#ready.set(key, values);
    }
  }

  #flushLater(): void {
    if (this.#next === null || this.#isFlushing || this.#kept.length === 0) return;
    this.#isFlushing = true;
    this.#env.clock.setTimer(KEPT_MS, () => {
      this.#isFlushing = false;
      if (this.#next === null || this.#links === null || this.#kept.length === 0) return;
      this.#links.send(this.#next, { type: 'items', items: this.#kept });
      this.#kept = [];
    });
  }

  /** A queue is empty only once all that was taken in before the question has come out. */
  #dequeue(message: Message): void {
    const { key, after } = message.body;
    const values = this.#ready.get(String(key));
    const value = values?.shift();
    if (value !== undefined) {
      if (values?.length === 0) this.#ready.delete(String(key));
      this.#stable.changed(() => this.#replies.reply(message, { type: 'dequeue_ok', value }));
    } else if (this.#published >= Number(after)) {
      this.#replies.reply(message, { type: 'dequeue_ok', value: null });
    } else {
      const text = 'there may be more on its way';
      this.#replies.error(message, MaelstromError.temporarilyUnavailable, text);
    }
  }
}
