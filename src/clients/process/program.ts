// A program that performs operations, through all its lives: it is started anew whenever it is
// gone, or silent, and is told again of the clients that it has.

import type { Json } from '../../base/json.ts';
import { info, type Outcome } from '../../system/outcome.ts';
import type { ClientLife, Message } from './client-life.ts';

type Answer = Outcome<Json | undefined>;

export class Program {
  readonly #start: () => Promise<ClientLife>;
  /** By process what it is told of a client. */
  readonly #clients = new Map<number, Message>();
  #life: Promise<ClientLife> | null = null;

  constructor(start: () => Promise<ClientLife>) {
    this.#start = start;
  }

  /** Rejects where it cannot be started. */
  async open(process: number, about: Message): Promise<Answer> {
    const life = await this.#fit();
    const message = { process, ...about };
    this.#clients.set(process, message);
    return life.open(message);
  }

  /** What is answered too late is told too. */
  async ask(message: Message, signal: AbortSignal): Promise<Answer> {
    const life = await this.#fit();
    // Starting it may have taken all the time that there was.
    if (signal.aborted) return info('timeout', 'the client program was restarted');
    return life.ask('invoke', message, signal);
  }

  close(process: number): void {
    this.#clients.delete(process);
    this.#ifStarted((life) => life.close(process));
  }

  end(): void {
    this.#ifStarted((life) => life.end());
  }

  /** Whoever asked for a program that cannot be started hears of that. */
  #ifStarted(act: (life: ClientLife) => void): void {
    this.#life?.then(act, () => undefined);
  }

  async #fit(): Promise<ClientLife> {
    const known = this.#life;
    const life = await known;
    if (life?.isFit === true) return life;
    life?.end();
    // Another client may have seen to it meanwhile.
    if (this.#life === known) this.#life = this.#begin();
    return this.#life as Promise<ClientLife>;
  }

  async #begin(): Promise<ClientLife> {
    const life = await this.#start();
    await Promise.all([...this.#clients.values()].map((message) => life.open(message)));
    return life;
  }
}
