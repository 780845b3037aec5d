// A node that does tasks: a node manager and its containers (Vavilapalli et al. 2013, section 3.3).
// What it has mapped stays with it, and is gone when it crashes.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, Message, NodeEnv, NodeId, NodeProgram } from '../../src/node/types.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { CODE, type Code } from './code.ts';
import { byKey, halfway, type Key, merge, type Range, sample, within } from './keys.ts';
import type { Heartbeat, MapWork, Order, Orders, Outcome, ReduceWork } from './messages.ts';
import { type Settings, settingsOf } from './settings.ts';

const HEARTBEAT_MS = 50;
const ASK_MS = 200;
const STUCK_MS = 60_000;
/** Keys that stand for a list that is too long. */
const SAMPLE = 100;

interface Attempt {
  /** The latest one: who has what may change. */
  order: Order;
  outcome: Outcome | null;
  /** Of a map: its output. */
  keys: readonly Key[];
}

/** What is asked of whoever has the output of a map: all of a range, or some if it is too much. */
type Piece = { readonly keys: readonly Key[]; readonly isWhole: boolean };

export class Worker implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #manager: NodeId;
  readonly #replies: Replies;
  readonly #others: Quorum;
  readonly #settings: Settings;
  readonly #life: string;
  /** By number. */
  readonly #attempts = new Map<number, Attempt>();
  #number = 0;
  /** The last heartbeat that was answered, and when. */
  #answered = 0;
  #answeredAt = 0;

  constructor(env: NodeEnv, manager: NodeId) {
    this.#env = env;
    this.#manager = manager;
    this.#replies = new Replies(env);
    this.#others = new Quorum(env, (body) => this.#read(env.id, body));
    this.#settings = settingsOf(env.options);
    this.#life = this.#others.name();
  }

  start(): void {
    this.#answeredAt = this.#env.clock.monotonic();
    this.#tick();
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'orders':
        this.#obey(body as unknown as Orders);
        break;
      case 'read':
        this.#read(src, body);
        break;
      case 'answer':
        this.#others.answer(src, body);
        break;
      case 'status': {
        const open = this.#attempts.size;
        this.#replies.reply(message, { type: 'status_ok', role: 'worker', open });
        break;
      }
      default:
        this.#replies.error(message, MaelstromError.notSupported, `jobs are for ${this.#manager}`);
    }
  }

  #tick(): void {
    this.#beat();
    this.#env.clock.setTimer(HEARTBEAT_MS, () => this.#tick());
  }

  #beat(): void {
    const heartbeat: Heartbeat = {
      type: 'heartbeat',
      life: this.#life,
      number: ++this.#number,
      unansweredMs: this.#env.clock.monotonic() - this.#answeredAt,
      reports: [...this.#attempts.values()].map(({ order, outcome }) => {
        const { job, task, attempt } = order;
        return { job, task, attempt, outcome };
      }),
    };
    this.#env.send(this.#manager, heartbeat);
  }

  #obey({ life, number, orders }: Orders): void {
    if (life !== this.#life || number <= this.#answered) return;
    this.#answered = number;
    this.#answeredAt = this.#env.clock.monotonic();
    if (orders === null) return;
    const wanted = new Set([...orders.keep, ...orders.run.map(({ attempt }) => attempt)]);
    for (const attempt of this.#attempts.keys()) {
      if (!wanted.has(attempt)) this.#attempts.delete(attempt);
    }
    for (const order of orders.run) {
      const known = this.#attempts.get(order.attempt);
      if (known === undefined) void this.#run(order);
      else known.order = order;
    }
  }

  async #run(order: Order): Promise<void> {
    const attempt: Attempt = { order, outcome: null, keys: [] };
    this.#attempts.set(order.attempt, attempt);
    const code = CODE.get(order.kind) as Code;
    try {
      attempt.outcome =
        'split' in order.work
          ? await this.#map(attempt, code, order.work)
          : await this.#reduce(attempt, code, order.work);
    } catch (error) {
      attempt.outcome = { failure: (error as Error).message };
    }
    if (this.#isWanted(attempt)) this.#beat();
  }

  async #map(attempt: Attempt, code: Code, { split }: MapWork): Promise<Outcome | null> {
    const { job } = attempt.order;
    const asked = { type: 'read', job, split };
    const records = await this.#ask<readonly Json[]>(attempt, asked, () => [this.#manager]);
    if (records === null) return null;
    await this.#take(records.length);
    attempt.keys = records.map((record) => code.map(record)).sort(byKey);
    return { mapped: true };
  }

  async #reduce(attempt: Attempt, code: Code, work: ReduceWork): Promise<Outcome | null> {
    const { part, range, partMax, sources } = work;
    const { job } = attempt.order;
    const holdersOf = (split: number): readonly NodeId[] => {
      const latest = attempt.order.work as ReduceWork;
      return latest.sources.find((source) => source.split === split)?.holders ?? [];
    };
    const answers = await Promise.all(
      sources.map(({ split }) => {
        const asked = { type: 'read', job, split, range, partMax };
        return this.#ask<Piece>(attempt, asked, () => holdersOf(split));
      }),
    );
    const pieces = answers.filter((piece) => piece !== null);
    if (pieces.length < answers.length) return null;
    const lists = pieces.map(({ keys }) => keys);
    const records = lists.reduce((sum, { length }) => sum + length, 0);
    const isWhole = pieces.every((piece) => piece.isWhole);
    if (!isWhole || (partMax !== null && records > partMax)) {
      const cut = halfway(lists.flatMap((keys) => sample(keys, SAMPLE)));
      if (cut !== null) return { part, reduced: { cut } };
      // Nothing but one key, however often.
      return this.#reduce(attempt, code, { ...work, partMax: null });
    }
    await this.#take(records);
    return { part, reduced: { output: code.reduce(merge(lists)) } };
  }

  /** Asks until there is an answer; null where the attempt is not wanted any more. */
  async #ask<Answer extends Json>(
    attempt: Attempt,
    body: Body,
    holders: () => readonly NodeId[],
  ): Promise<Answer | null> {
    const isEnough = (answers: readonly Json[]): boolean => answers.some((one) => one !== null);
    while (this.#isWanted(attempt)) {
      const asking = { isEnough, patienceMs: ASK_MS };
      const answers = await this.#others.ask(body, holders(), asking);
      const answer = answers?.find((one) => one !== null) ?? null;
      if (answer !== null) return answer as Answer;
    }
    return null;
  }

  /** As long as these records take; now and then, as on a bad machine, very much longer. */
  #take(records: number): Promise<void> {
    const { clock, random } = this.#env;
    const { recordUs, stuckPermille } = this.#settings;
    const isStuck = random.int(1_000) < stuckPermille;
    const delayMs = isStuck ? STUCK_MS : (records * recordUs) / 1_000;
    return new Promise((resolve) => void clock.setTimer(delayMs, resolve));
  }

  /** Gives what it has mapped; null where it has not. */
  #read(from: NodeId, body: Body): void {
    const { job, split, partMax } = body;
    const holder = [...this.#attempts.values()].find(
      ({ order, outcome }) =>
        order.job === job && (order.work as MapWork).split === split && outcome !== null,
    );
    let piece: Piece | null = null;
    if (holder !== undefined) {
      const keys = within(holder.keys, body['range'] as Range);
      const isWhole = partMax == null || keys.length <= Number(partMax);
      piece = { keys: isWhole ? keys : sample(keys, SAMPLE), isWhole };
    }
    this.#others.reply(from, body, piece);
  }

  #isWanted({ order: { attempt } }: Attempt): boolean {
    return this.#attempts.has(attempt);
  }
}
