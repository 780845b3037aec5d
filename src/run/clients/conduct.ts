// Records client behaviour that can cause a false positive. A client that still sends after an
// indeterminate result is retrying, and a retried write may take effect twice.

import { formatElapsed } from '../../base/duration.ts';
import type { Op } from '../../history/types.ts';
import type { Doubt } from '../../results/run.ts';

/** A client that is closed may take so long to say good-bye. */
const FAREWELL_MS = 500;

export class ClientConduct {
  readonly #misspoken = new Mistakes('client-misspoke');
  readonly #lastSent: ReadonlyMap<string, number> | undefined;
  /** The indeterminate completion of each retired client. */
  readonly #retired = new Map<string, Op>();

  /** `lastSent` as `Servers` has it. */
  constructor(lastSent?: ReadonlyMap<string, number>) {
    this.#lastSent = lastSent;
  }

  /** See `ClientRun.misspoke`. */
  misspoke(text: string): void {
    this.#misspoken.add(text);
  }

  /** After an `info` a process is retired, and its successor has other addresses. */
  retired(info: Op): void {
    if (this.#lastSent !== undefined) this.#retired.set(`c${info.process}`, info);
  }

  /** Whether a client has sent anything since it was retired. */
  wentOn(client: string): boolean {
    return this.#sentLaterMs(client) > FAREWELL_MS;
  }

  /** Call after the runtime has forgotten these clients. Any that it kept may still send. */
  forget(clients: Iterable<string>): void {
    for (const client of clients) if (!this.#lastSent?.has(client)) this.#retired.delete(client);
  }

  get doubts(): readonly Doubt[] {
    const wentOn = new Mistakes('client-went-on');
    for (const [client, { process, f }] of this.#retired) {
      if (!this.wentOn(client)) continue;
      wentOn.add(
        `process ${process} was still sending ${formatElapsed(this.#sentLaterMs(client))} after its ${f} ended as indeterminate (info): the client retries automatically, or another client uses its connection`,
      );
    }
    return [...this.#misspoken.doubts, ...wentOn.doubts];
  }

  #sentLaterMs(client: string): number {
    const info = this.#retired.get(client);
    return info === undefined ? 0 : ((this.#lastSent?.get(client) ?? 0) - info.time) / 1e6;
  }
}

/** The first mistake says most: others tend to follow from it. */
class Mistakes {
  readonly #code: Doubt['code'];
  #first: string | null = null;
  #others = 0;

  constructor(code: Doubt['code']) {
    this.#code = code;
  }

  add(text: string): void {
    if (this.#first === null) this.#first = text;
    else this.#others++;
  }

  get doubts(): readonly Doubt[] {
    if (this.#first === null) return [];
    const others = this.#others === 0 ? '' : ` (and ${this.#others} similar)`;
    return [{ code: this.#code, text: `${this.#first}${others}` }];
  }
}
