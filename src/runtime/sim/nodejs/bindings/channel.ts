// The worker's end of the lockstep with the simulator.

import {
  type Command,
  type Link,
  OWNER,
  SLOT,
  type Stop,
  type Turn,
  type WorkerEvent,
} from '../protocol.ts';
import { load } from './internals.ts';

/** Keeps an endless loop that writes from exhausting the machine's memory. */
const COMMANDS_PER_TURN_MAX = 1_000_000;
const OUTPUT_PER_TURN_MAX = 128 * 1024 * 1024;

// The program sees replacements of these functions.
const { receiveMessageOnPort } = load('worker_threads');
const { wait, notify, store } = Atomics;

export class Channel {
  /** Virtual nanoseconds since the process started. */
  nowNs = 0;
  wallMs = 0;
  /** A new draw from the run's random stream in each turn. */
  entropy = 0;
  /** The events that the event loop has not handled yet. */
  readonly events: WorkerEvent[] = [];
  /** Called if the simulator sends `null` instead of a turn, before it terminates the thread. */
  onClose: (() => void) | null = null;
  /**
   * The process has ended while an add-on had jobs on the host's threads. Terminating the thread now
   * would abort Ordeal, so each `yield` throws until the real loop has completed them. The simulator
   * ignores all that the program does meanwhile.
   */
  isUnwinding = false;
  readonly #link: Link;
  readonly #post: (message: unknown) => void;
  #commands: Command[] = [];
  #outputLength = 0;

  /** Blocks until the first turn. */
  constructor(link: Link) {
    this.#link = link;
    this.#post = link.port.postMessage.bind(link.port);
    store(link.shared, SLOT.hostThreadId, hostThreadId());
    this.#receive();
  }

  /** The number of add-on jobs on the host's threads. */
  get nativeJobs(): number {
    return this.#link.shared[SLOT.nativeJobs] as number;
  }

  set nativeJobs(count: number) {
    store(this.#link.shared, SLOT.nativeJobs, count);
  }

  send(command: Command): void {
    const times = this.#commands.push(command);
    if (typeof command[1] === 'string') this.#outputLength += command[1].length;
    if (times < COMMANDS_PER_TURN_MAX && this.#outputLength < OUTPUT_PER_TURN_MAX) return;
    this.#outputLength = 0;
    this.#commands = [];
    this.end('stuck', `it is probably in an endless loop: it wrote ${times} times without waiting`);
  }

  /** Ends the turn, and blocks until the next one. Returns the reply to a `call`. */
  yield(stop: Stop): unknown {
    if (this.isUnwinding && this.nativeJobs > 0) throw new Error('the process has ended');
    this.#post([this.#commands, stop]);
    this.#commands = [];
    this.#outputLength = 0;
    store(this.#link.shared, SLOT.owner, OWNER.simulator);
    notify(this.#link.shared, SLOT.owner);
    return this.#receive();
  }

  /** Blocks the process for a virtual duration. */
  sleep(durationNs: number): void {
    this.yield(['sleep', this.nowNs + Math.ceil(durationNs)]);
  }

  /** The simulator terminates the thread, so not even a `finally` block runs afterwards. */
  end(kind: 'exited' | 'stuck' | 'broken', reason: string): never {
    for (;;) this.yield([kind, reason]);
  }

  #receive(): unknown {
    const { shared, port } = this.#link;
    while (wait(shared, SLOT.owner, OWNER.simulator) !== 'not-equal');
    const turn: Turn | null = receiveMessageOnPort(port).message;
    if (turn === null) {
      this.onClose?.();
      this.isUnwinding = this.nativeJobs > 0;
      this.end('exited', 'signal SIGKILL');
    }
    const [nowNs, wallMs, entropy, events, reply] = turn;
    this.nowNs = nowNs;
    this.wallMs = wallMs;
    this.entropy = entropy;
    for (const event of events) this.events.push(event);
    return reply;
  }
}

/** The operating system's id of this thread, or -1 without /proc. */
function hostThreadId(): number {
  try {
    return Number(load('fs').readlinkSync('/proc/thread-self').split('/').at(-1));
  } catch {
    return -1;
  }
}
