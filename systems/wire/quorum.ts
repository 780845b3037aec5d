// Asks nodes the same, over and over, until enough of them have answered.

import { extended, type Json } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId, Timer } from '../../src/node/types.ts';

const AGAIN_MS = 50;

export interface Asking {
  /** Whether these answers, one from each node, will do. */
  readonly isEnough: (answers: readonly Json[]) => boolean;
  readonly patienceMs: number;
}

interface Question {
  readonly answers: Map<NodeId, Json>;
  readonly answered: () => void;
}

export class Quorum {
  readonly #env: NodeEnv;
  /** Answers to a question of an earlier life must not count for one of this. */
  readonly #life: string;
  readonly #open = new Map<string, Question>();
  readonly #askOwn: (body: Body) => void;
  #asked = 0;

  /** `askOwn` has the node itself answer; its answer comes in by `answer`, too. */
  constructor(env: NodeEnv, askOwn: (body: Body) => void) {
    this.#env = env;
    this.#life = env.random.int(2 ** 31).toString(36);
    this.#askOwn = askOwn;
  }

  /** A name that nobody else gives, in no life. */
  name(): string {
    return `${this.#env.id}.${this.#life}.${++this.#asked}`;
  }

  /** The first answers that are enough; null where they do not come in time. */
  ask(
    body: Body,
    nodes: readonly NodeId[],
    { isEnough, patienceMs }: Asking,
  ): Promise<readonly Json[] | null> {
    const { clock, id, metrics } = this.#env;
    const peers = nodes.filter((node) => node !== id);
    const question = this.name();
    const asked = extended(body, { question });
    const answers = new Map<NodeId, Json>();
    const deadline = clock.monotonic() + patienceMs;
    return new Promise((resolve) => {
      let timer: Timer;
      const end = (result: readonly Json[] | null): void => {
        timer.cancel();
        this.#open.delete(question);
        resolve(result);
      };
      const send = (): void => {
        const leftMs = deadline - clock.monotonic();
        if (leftMs <= 0) {
          metrics.count('quorums_missed_total');
          end(null);
          return;
        }
        timer = clock.setTimer(Math.min(AGAIN_MS, leftMs), send);
        for (const peer of peers) if (!answers.has(peer)) this.#env.send(peer, asked);
      };
      const answered = (): void => {
        const all = [...answers.values()];
        if (isEnough(all)) end(all);
      };
      this.#open.set(question, { answers, answered });
      send();
      if (nodes.includes(id)) this.#askOwn(asked);
    });
  }

  /** Answers a question of another node, or of this one. */
  reply(to: NodeId, { question = null }: Body, answer: Json): void {
    const reply: Body = { type: 'answer', question, answer };
    if (to === this.#env.id) this.answer(to, reply);
    else this.#env.send(to, reply);
  }

  /** Takes an answer in; one that comes too late, or once more, changes nothing. */
  answer(from: NodeId, { question, answer = null }: Body): void {
    const open = this.#open.get(String(question));
    if (open === undefined || open.answers.has(from)) return;
    open.answers.set(from, answer);
    open.answered();
  }
}
