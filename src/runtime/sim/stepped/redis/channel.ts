// The simulator's end of the frames that preload/redis.c exchanges.

import type { Duplex } from 'node:stream';
import { createRealClock } from '../../../../base/clock.ts';
import type { ServerChild } from '../server-child.ts';
import { Frame, MONOTONIC_START_NS } from './frames.ts';

/** Real time. The clocks of Redis stand still in a step, so it never interrupts a script itself. */
export const STEP_MS_MAX = 30_000;
const HEADER_BYTES = 12;

export interface ChannelFrame {
  readonly kind: number;
  readonly argument: number;
  readonly bytes: Uint8Array;
}

export type StepEnd =
  | { readonly kind: 'idle'; readonly timerMs: number }
  | { readonly kind: 'exited'; readonly reason: string; readonly stderr: string }
  | { readonly kind: 'stuck' };

export interface Step {
  readonly frames: readonly ChannelFrame[];
  readonly end: StepEnd;
}

export class RedisChannel {
  readonly #socket: Duplex;
  readonly #clock = createRealClock();
  #unparsed: Buffer = Buffer.alloc(0);
  #frames: ChannelFrame[] = [];
  #exit: StepEnd | null = null;
  #finish: ((end: StepEnd) => void) | null = null;

  constructor(child: ServerChild) {
    this.#socket = child.process.stdio[3] as Duplex;
    this.#socket.on('data', (chunk: Buffer) => this.#parse(chunk));
    void child.ended.then((reason) => {
      this.#exit = { kind: 'exited', reason, stderr: child.takeOutput() };
      this.#finish?.(this.#exit);
    });
  }

  /** Gives Redis one input, `uptimeNs` after its start. */
  step(uptimeNs: number, input: ChannelFrame): Promise<Step> {
    const bytes = new Uint8Array(BigInt64Array.of(BigInt(MONOTONIC_START_NS + uptimeNs)).buffer);
    const time = { kind: Frame.time, argument: 0, bytes };
    this.#socket.write(Buffer.concat([time, input].flatMap(encode)));
    return this.settled();
  }

  /** Resolves when Redis has nothing more to do. */
  settled(): Promise<Step> {
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(STEP_MS_MAX, () => this.#finish?.({ kind: 'stuck' }));
      const finish = (end: StepEnd): void => {
        timer.cancel();
        this.#finish = null;
        resolve({ frames: this.#frames.splice(0), end });
      };
      this.#finish = finish;
      if (this.#exit !== null) finish(this.#exit);
    });
  }

  #parse(chunk: Buffer): void {
    let rest = Buffer.concat([this.#unparsed, chunk]);
    while (rest.length >= HEADER_BYTES) {
      const [kind, argument] = [rest.readInt32LE(0), rest.readInt32LE(4)];
      const end = HEADER_BYTES + rest.readInt32LE(8);
      if (rest.length < end) break;
      if (kind === Frame.idle) this.#finish?.({ kind: 'idle', timerMs: argument });
      else this.#frames.push({ kind, argument, bytes: rest.subarray(HEADER_BYTES, end) });
      rest = rest.subarray(end);
    }
    this.#unparsed = rest;
  }
}

function encode({ kind, argument, bytes }: ChannelFrame): readonly Uint8Array[] {
  return [new Uint8Array(Int32Array.of(kind, argument, bytes.length).buffer), bytes];
}
