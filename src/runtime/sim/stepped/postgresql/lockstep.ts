// Schedules the processes of one PostgreSQL server. Only one runs at a time, until it blocks, so
// neither the host's scheduler nor its speed can affect the result. When a commit wakes several
// lock waiters, the seed selects their order.

import type { Random } from '../../../../base/random.ts';
import type { SocketAddress, TcpOptions } from '../../tcp/types.ts';
import { tcpOptionsOf } from '../socket-options.ts';
import type { ControlSocket } from './control-socket.ts';
import { encodeFrame, FRAME, type Frame, POSTMASTER_PID } from './frames.ts';

/** The client's side of a connection. */
export interface Peer {
  readonly address: SocketAddress;
  write(bytes: Buffer): void;
  setOptions?(options: Partial<TcpOptions>): void;
  close(): void;
}

/** The server's side of a connection. Input takes effect in the next step. */
export interface Connection {
  write(bytes: Uint8Array): void;
  end(): void;
}

export interface Instant {
  readonly nowUs: number;
  readonly wallUs: number;
  readonly random: Random;
}

/** The output of one step, which the caller applies to the simulation. */
export class StepResult {
  readonly sent = new Map<Peer, Buffer[]>();
  readonly options: [Peer, Partial<TcpOptions>][] = [];
  readonly closed: Peer[] = [];
  readonly refusals: string[] = [];
  log = '';
  hasExited = false;
}

interface Task {
  readonly inbox: Buffer[];
  readonly peer?: Peer;
  wakeUs: number;
}

export class Lockstep {
  readonly #postmaster: Task = { inbox: [], wakeUs: 0 };
  readonly #tasks = new Map<number, Task>([[POSTMASTER_PID, this.#postmaster]]);
  /** Connections without a backend. The postmaster has been offered the first one. */
  readonly #backlog: Task[] = [];

  /** The time of the next timer, or infinity. */
  get wakeUs(): number {
    return Math.min(...Array.from(this.#tasks.values(), (task) => task.wakeUs));
  }

  connect(peer: Peer): Connection {
    const inbox: Buffer[] = [];
    if (this.#backlog.push({ inbox, peer, wakeUs: 0 }) === 1) this.#offerConnection();
    return {
      write: (bytes) => inbox.push(encodeFrame(FRAME.receive, 0, 0, bytes)),
      end: () => inbox.push(encodeFrame(FRAME.end)),
    };
  }

  signal(signal: number, pid: number = POSTMASTER_PID): void {
    this.#tasks.get(pid)?.inbox.push(encodeFrame(FRAME.signal, signal));
  }

  /** Runs processes until all are blocked. */
  async step(control: ControlSocket, { nowUs, wallUs, random }: Instant): Promise<StepResult> {
    const result = new StepResult();
    while (!result.hasExited) {
      const ready = [...this.#tasks].filter(
        ([, task]) => task.inbox.length > 0 || task.wakeUs <= nowUs,
      );
      if (ready.length === 0) break;
      const [pid, task] = random.pick(ready);
      const input = Buffer.concat([
        ...task.inbox.splice(0),
        encodeFrame(FRAME.seed, random.uint32(), random.uint32()),
        encodeFrame(FRAME.run, nowUs, wallUs),
      ]);
      const frames = await control.turn(pid, input);
      for (const frame of frames) this.#apply(task, frame, result);
      if (frames.at(-1)?.kind === FRAME.wait) continue;
      this.#tasks.delete(pid);
      this.#postmaster.inbox.push(encodeFrame(FRAME.reap, pid));
      if (task.peer !== undefined) result.closed.push(task.peer);
      result.hasExited = pid === POSTMASTER_PID;
    }
    return result;
  }

  #apply(task: Task, { kind, first, second, body }: Frame, result: StepResult): void {
    switch (kind) {
      case FRAME.wait:
        task.wakeUs = first < 0 ? Number.POSITIVE_INFINITY : first;
        break;
      case FRAME.forked: {
        const backend = second === 1 ? this.#backlog.shift() : undefined;
        this.#tasks.set(first, backend ?? { inbox: [], wakeUs: 0 });
        if (backend !== undefined) this.#offerConnection();
        break;
      }
      case FRAME.kill:
        this.signal(second, first);
        break;
      case FRAME.send:
        if (task.peer === undefined) break;
        if (!result.sent.has(task.peer)) result.sent.set(task.peer, []);
        result.sent.get(task.peer)?.push(body);
        break;
      case FRAME.option: {
        // Before version 17, the postmaster sets the options, and then forks the backend.
        const peer = task.peer ?? this.#backlog[0]?.peer;
        if (peer !== undefined) result.options.push([peer, tcpOptionsOf(first, second)]);
        break;
      }
      case FRAME.log:
        result.log += body.toString();
        break;
      case FRAME.refused:
        result.refusals.push(body.toString());
        break;
    }
  }

  #offerConnection(): void {
    const address = this.#backlog[0]?.peer?.address;
    if (address === undefined) return;
    const octets = Uint8Array.from(address.ip.split('.'), Number);
    // The stack reports IPv6 addresses only for loopback.
    const ip = octets.length === 4 ? octets : Uint8Array.of(127, 0, 0, 1);
    this.#postmaster.inbox.push(encodeFrame(FRAME.accept, address.port, 0, ip));
  }
}
