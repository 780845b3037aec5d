// Watches: who waits for something to change is told as soon as it has, or that it has not for a
// while.

import type { Json } from '../../src/base/json.ts';
import type { Message, NodeEnv } from '../../src/node/types.ts';

/** Less than a client waits for an answer. */
const PATIENCE_MS = 250;

interface Watch {
  readonly message: Message;
  /** What there is to tell; null as long as there is nothing. */
  readonly news: () => Json;
}

export class Watches {
  readonly #env: NodeEnv;
  readonly #answer: (message: Message, value: Json) => void;
  readonly #waiting = new Set<Watch>();

  constructor(env: NodeEnv, answer: (message: Message, value: Json) => void) {
    this.#env = env;
    this.#answer = answer;
  }

  /** `none` is the answer where there was no news for a while. */
  add(message: Message, news: () => Json, none: Json): void {
    const watch = { message, news };
    this.#waiting.add(watch);
    this.#look(watch);
    if (!this.#waiting.has(watch)) return;
    this.#env.clock.setTimer(PATIENCE_MS, () => this.#tell(watch, none));
  }

  /** To be called when the store may have changed. */
  look(): void {
    if (this.#waiting.size === 0) return;
    for (const watch of this.#waiting) this.#look(watch);
  }

  #look(watch: Watch): void {
    const news = watch.news();
    if (news !== null) this.#tell(watch, news);
  }

  #tell(watch: Watch, value: Json): void {
    if (this.#waiting.delete(watch)) this.#answer(watch.message, value);
  }
}
