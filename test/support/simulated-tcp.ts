// A simulated TCP network with two hosts, which a test advances synchronously.

import { createRandom } from '../../src/base/random.ts';
import type { LinkState } from '../../src/runtime/abilities/links.ts';
import type { MessageEvent } from '../../src/runtime/observation/message-trace.ts';
import { NodeEvents } from '../../src/runtime/observation/node-events.ts';
import { DEFAULT_SIM_PROFILE } from '../../src/runtime/sim/profile.ts';
import { durationNs, Scheduler, scheduleForHarness } from '../../src/runtime/sim/scheduler.ts';
import { TcpNetwork } from '../../src/runtime/sim/tcp/network.ts';
import type { SocketHandler, TcpSocket } from '../../src/runtime/sim/tcp/types.ts';
import type { World } from '../../src/runtime/sim/world.ts';

/** Records what one socket receives. */
export class Peer implements SocketHandler {
  socket!: TcpSocket;
  isReading = true;
  readonly events: string[] = [];
  readonly #chunks: Uint8Array[] = [];

  get bytes(): Buffer {
    return Buffer.concat(this.#chunks);
  }

  get text(): string {
    return this.bytes.toString();
  }

  write(text: string): boolean {
    return this.socket.write(Buffer.from(text));
  }

  data(bytes: Uint8Array): void {
    if (this.events.some((event) => event !== 'drained')) throw new Error('data after the end');
    this.#chunks.push(bytes);
    if (this.isReading) this.socket.consumed(bytes.length);
  }

  drained(): void {
    this.events.push('drained');
  }

  ended(): void {
    this.events.push('ended');
  }

  failed(code: string): void {
    this.events.push(code);
  }
}

/** `n2` listens on port 80. */
export function simulatedTcp(seed = 1, overrides: Partial<World> = {}) {
  const scheduler = new Scheduler((error) => {
    throw error;
  });
  const messages: MessageEvent[] = [];
  const world: World = {
    scheduler,
    profile: DEFAULT_SIM_PROFILE,
    onMessage: (event) => messages.push(event),
    inspect: null,
    writeLog: null,
    measures: false,
    events: new NodeEvents(),
    fates: new Map(),
    messages: 0,
    ...overrides,
  };
  const network = new TcpNetwork(world, createRandom(seed));
  for (const id of ['n1', 'n2']) network.addHost(id);
  const n1 = network.stack('n1');
  const n2 = network.stack('n2');
  const accepted: Peer[] = [];
  const listen = (ip: string, port: number) =>
    n2.listen({ ip, port }, (socket) => {
      const peer = Object.assign(new Peer(), { socket });
      accepted.push(peer);
      return peer;
    });
  const advance = (ms: number): void => {
    let isOver = false;
    scheduleForHarness(scheduler, durationNs(ms), () => {
      isOver = true;
    });
    while (!isOver) scheduler.queue.pop()?.happen();
  };
  const dial = (from = n1, ip = n2.ip, port = 80): Peer => {
    const peer = new Peer();
    return Object.assign(peer, { socket: from.connect({ ip, port }, peer) });
  };
  const connect = (...args: Parameters<typeof dial>): [caller: Peer, callee: Peer] => {
    const caller = dial(...args);
    advance(50);
    return [caller, accepted.at(-1) as Peer];
  };
  /** By default, a fault is on the link from `n1` to `n2`. */
  const inject = (...faults: Partial<LinkState>[]): void =>
    void network.links.setLinks(
      faults.map((fault) => ({ from: 'n1', to: 'n2', cut: false, lossPercent: 0, ...fault })),
    );
  listen('::', 80);
  return { world, network, n1, n2, messages, accepted, listen, advance, dial, connect, inject };
}
