// Those who wait for the leader of a replicated log: for what comes of a command, or to read.

import type { Json } from '../../src/base/json.ts';
import type { ProposalDone, ReadDone } from './log.ts';

export class Waiting {
  /** By the place of the command in the log. */
  readonly #commands = new Map<number, ProposalDone>();
  /** Since when each waits. */
  readonly #reads = new Map<ReadDone, number>();

  command(place: number, done: ProposalDone): void {
    this.#commands.set(place, done);
  }

  /** The command at this place was carried out. */
  applied(place: number, result: Json): void {
    this.#commands.get(place)?.({ kind: 'applied', result });
    this.#commands.delete(place);
  }

  read(done: ReadDone, now: number): void {
    this.#reads.set(done, now);
  }

  /** Serves the reads that came in up to this moment. Whether there are others. */
  serveReads(until: number): boolean {
    for (const [done, since] of this.#reads) {
      if (since > until) continue;
      this.#reads.delete(done);
      done('ready');
    }
    return this.#reads.size > 0;
  }

  /** The leader is none any more. Whoever follows it may still have the commands carried out. */
  dismiss(): void {
    for (const done of this.#commands.values()) done({ kind: 'lost' });
    for (const done of this.#reads.keys()) done('unavailable');
    this.#commands.clear();
    this.#reads.clear();
  }
}
