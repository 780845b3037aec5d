// One incarnation of a stepped Redis. Each event of the simulated network, and each timer of Redis,
// is one step of the real server, during which virtual time stands still.

import { constants } from 'node:os';
import type { ClockTimer } from '../../../../base/clock.ts';
import type { ProcessContext, SimProcess } from '../../os/types.ts';
import type { SocketHandler, TcpSocket } from '../../tcp/types.ts';
import type { ServerChild } from '../server-child.ts';
import type { ServerHome } from '../server-home.ts';
import { tcpOptionsOf } from '../socket-options.ts';
import { type ChannelFrame, RedisChannel, STEP_MS_MAX, type Step } from './channel.ts';
import { Conversation } from './conversation.ts';
import { FRAME_BYTES_MAX, Frame } from './frames.ts';

export interface RedisParts {
  readonly home: ServerHome;
  readonly port: number;
  spawn(): Promise<ServerChild>;
}

interface Client {
  readonly socket: TcpSocket;
  readonly conversation: Conversation;
  isRefused: boolean;
}

const NO_BYTES: Uint8Array = new Uint8Array(0);
/** Log lines about the host, which would differ between two runs of a seed. */
const HOST_LINE = /Fork CoW|memory usage when|WARNING|open files|maxclients/;

export class RedisProcess implements SimProcess {
  readonly #context: ProcessContext;
  readonly #parts: RedisParts;
  readonly #startNs: number;
  readonly #clients = new Map<number, Client>();
  readonly #inputs: ChannelFrame[] = [];
  #child: ServerChild | null = null;
  #channel: RedisChannel | null = null;
  #timer: ClockTimer | null = null;
  #timerNs = Number.POSITIVE_INFINITY;
  #accepted = 0;
  #isBusy = true;
  #isPaused = false;
  #isKilled = false;

  constructor(context: ProcessContext, parts: RedisParts) {
    this.#context = context;
    this.#parts = parts;
    this.#startNs = context.now();
    parts.home.setWallMs(context.wallMs());
    parts.home.setEntropy(context.random.fork('entropy').uint32());
    context.waitFor(
      async () => {
        this.#child = await parts.spawn();
        this.#channel = new RedisChannel(this.#child);
        return await this.#channel.settled();
      },
      (step) => this.#started(step),
    );
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#step();
  }

  signal(name: string): void {
    const signal = (constants.signals as Record<string, number>)[name];
    if (signal === undefined) this.#context.refused({ what: `the signal ${name} for Redis` });
    else this.#enqueue(Frame.signal, signal);
  }

  kill(): void {
    this.#isKilled = true;
    this.#timer?.cancel();
    void this.#child?.kill();
  }

  #started(step: Step): void {
    this.#finish(step);
    if (step.end.kind !== 'idle' || this.#isKilled) return;
    const { port } = this.#parts;
    const result = this.#context.tcp.listen({ ip: '0.0.0.0', port }, (each) => this.#accept(each));
    if (typeof result === 'string') this.#context.exited(`cannot listen on ${port}: ${result}`);
  }

  #accept(socket: TcpSocket): SocketHandler {
    const id = this.#accepted++;
    const conversation = new Conversation((command) => {
      client.isRefused = true;
      this.#context.refused({ what: `the Redis command ${command}` });
      this.#enqueue(Frame.close, id);
    });
    const client: Client = { socket, conversation, isRefused: false };
    this.#clients.set(id, client);
    this.#enqueue(Frame.open, id);
    return {
      data: (bytes) => {
        conversation.request(bytes);
        for (let at = 0; at < bytes.length && !client.isRefused; at += FRAME_BYTES_MAX) {
          this.#enqueue(Frame.data, id, bytes.subarray(at, at + FRAME_BYTES_MAX));
        }
      },
      ended: () => this.#enqueue(Frame.close, id),
      failed: () => {
        this.#clients.delete(id);
        this.#enqueue(Frame.close, id);
      },
    };
  }

  #enqueue(kind: number, argument: number, bytes = NO_BYTES): void {
    this.#inputs.push({ kind, argument, bytes });
    this.#step();
  }

  #step(): void {
    const channel = this.#channel;
    if (channel === null || this.#isBusy || this.#isPaused || this.#isKilled) return;
    const input = this.#inputs.shift();
    if (input === undefined) return;
    this.#isBusy = true;
    if (input.kind === Frame.data) {
      this.#clients.get(input.argument)?.socket.consumed(input.bytes.length);
    }
    const uptimeNs = this.#context.now() - this.#startNs;
    this.#parts.home.setWallMs(this.#context.wallMs());
    this.#context.waitFor(
      () => channel.step(uptimeNs, input),
      (step) => this.#finish(step),
    );
  }

  #finish({ frames, end }: Step): void {
    const context = this.#context;
    if (end.kind === 'stuck') {
      context.stuck(`Redis did not finish a command or script in ${STEP_MS_MAX / 1_000} s`);
      return;
    }
    for (const { argument, bytes } of frames.filter(({ kind }) => kind === Frame.option)) {
      const body = Buffer.from(bytes);
      const options = tcpOptionsOf(body.readInt32LE(0), body.readInt32LE(4));
      this.#clients.get(argument)?.socket.setOptions(options);
    }
    this.#reply(frames);
    this.#log(joined(frames, Frame.log).toString());
    for (const { bytes } of frames.filter(({ kind }) => kind === Frame.outside)) {
      context.refused({ what: `a socket of Redis for the address ${Buffer.from(bytes)}` });
    }
    if (end.kind === 'exited') {
      // Redis quotes a line that it rejects, which may hold a password.
      const text = end.stderr.replace(/^(>>> '\S+) .*/gm, "$1 …'").trim();
      if (text !== '') context.output('stderr', `${text.replaceAll('\n', ' ')}\n`);
      context.exited(end.reason);
      return;
    }
    this.#wakeIn(end.timerMs * 1e6);
    this.#isBusy = false;
    this.#step();
  }

  /** One write for each connection, in a fixed order, however the host's kernel split the bytes. */
  #reply(frames: readonly ChannelFrame[]): void {
    const replies = frames.filter(({ kind }) => kind === Frame.data || kind === Frame.close);
    for (const id of new Set(replies.map(({ argument }) => argument).sort((a, b) => a - b))) {
      const client = this.#clients.get(id);
      if (client === undefined) continue;
      const own = replies.filter(({ argument }) => argument === id);
      const bytes = joined(own, Frame.data);
      if (bytes.length > 0) client.socket.write(client.conversation.reply(bytes));
      if (own.at(-1)?.kind !== Frame.close) continue;
      client.socket.close();
      this.#clients.delete(id);
    }
  }

  #log(text: string): void {
    for (const line of text.split('\n')) {
      if (line === '' || HOST_LINE.test(line)) continue;
      const stable = line.replace(/^\d+:| (?:by pid|child:) \d+|-bg-\d+/g, '');
      this.#context.output('stdout', `${stable}\n`);
      if (/monotonic clock: (?!POSIX)/.test(line)) {
        this.#context.refused({ what: "a build of Redis that reads the processor's clock" });
      }
    }
  }

  /** An earlier timer stays, because a step without work is harmless. */
  #wakeIn(delayNs: number): void {
    const atNs = this.#context.now() + delayNs;
    if (delayNs < 0 || atNs >= this.#timerNs) return;
    this.#timer?.cancel();
    this.#timerNs = atNs;
    this.#timer = this.#context.after(delayNs, () => {
      this.#timerNs = Number.POSITIVE_INFINITY;
      this.#enqueue(Frame.tick, 0);
    });
  }
}

function joined(frames: readonly ChannelFrame[], kind: number): Buffer {
  return Buffer.concat(frames.filter((frame) => frame.kind === kind).map(({ bytes }) => bytes));
}
