// Carries out what a generator asks for: gives operations to free threads at their times, records
// what was asked and what came of it. Counterpart: jepsen.generator.interpreter.
//
// A thread stands for one process at a time. When an operation of process 3 among 10 threads ends
// `info`, nobody knows whether it is still going on, so process 3 is retired and its thread goes on
// as process 13.

import { type Clock, type ClockTimer, sleep } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { GeneratedOp, Generator, GeneratorContext } from '../../generator/generator.ts';
import type { Recorder, Unplaced } from '../../history/recorder.ts';
import type { Client, Completion, Invocation } from '../../system/system.ts';
import type { ClientRenewal } from './renewal.ts';

/**
 * How long after an operation's own time-out we still wait for a client that breaks its contract.
 */
const GRACE_MS = 2_000;

/** How long an operation takes at least that fails because its client reached no node. */
const NO_CLIENT_PAUSE_MS = 100;

/** How soon held clients notice their release. It is short compared with a restart. */
const HOLD_POLL_MS = 20;

/** The threads of a run and their processes, which last through all phases. */
export interface Threads {
  /** The number of ordinary threads. The others belong to standby clients. */
  readonly concurrency: number;
  /** By thread: the process it stands for. */
  readonly processes: number[];
  /** By thread: its open client. */
  readonly clients: (Client | null)[];
}

export function createThreads(concurrency: number, standby = 0): Threads {
  const length = concurrency + standby;
  return {
    concurrency,
    processes: Array.from({ length }, (_, thread) => thread),
    clients: Array.from({ length }, () => null),
  };
}

export interface InterpreterOptions {
  readonly clock: Clock;
  /**
   * Lets consecutive waits for the same time share a timer, because the host's timers are costly.
   * Not for simulations, where the order in which timers were set breaks ties between events.
   */
  readonly reusesTimer?: boolean;
  readonly generator: Generator;
  readonly threads: Threads;
  readonly recorder: Recorder;
  /** Opens a client for a process. */
  readonly open: (process: number) => Promise<Client>;
  /** The node of a process's client. Absent if operations record no node. */
  readonly nodeOf?: ((process: number) => string) | undefined;
  /** Sets `Invocation.onHome`. */
  readonly onHome?: boolean | undefined;
  /** Sets `Invocation.isFinal`. */
  readonly isFinal?: boolean;
  /** No operation begins while this is true. It gets the number of operations in progress. */
  readonly isHeld?: (open: number) => boolean;
  /** Returns the operation to perform in place of a generated one. */
  readonly replace?: (op: GeneratedOp) => GeneratedOp;
  /** Replaces clients between operations after a membership change. */
  readonly renewal?: Pick<ClientRenewal, 'isNeeded' | 'isDue'>;
  /** Longest time from invoke to completion. */
  readonly operationTimeoutMs: number;
  /** No operation is invoked after this time, in nanoseconds. A getter may move it meanwhile. */
  readonly deadline: number;
  /** Ends the phase early. */
  readonly signal: AbortSignal;
  /**
   * Asked once the signal has ended the phase: whether to leave what is outstanding as
   * indeterminate at once.
   */
  readonly mayAbandon: () => boolean;
}

export interface Interpreted {
  /** Whether the generator came to its end by itself. */
  readonly ended: boolean;
  /** What is left of it. */
  readonly rest: Generator;
}

/** Runs a generator to its end or the deadline, and all its operations to theirs. */
export async function interpret(options: InterpreterOptions): Promise<Interpreted> {
  return new Interpreter(options).run();
}

interface Finished {
  readonly thread: number;
  readonly op: GeneratedOp;
  readonly completion: Completion;
}

class Interpreter {
  readonly #options: InterpreterOptions;
  readonly #busy = new Map<number, GeneratedOp>();
  /** Ascending. It is replaced on each change, because a generator may keep its context. */
  #free: readonly number[];
  /** As `#free`, for the standby threads. */
  #standby: readonly number[];
  /** The ordinary threads. Null if the run has no others. */
  readonly #ordinary: readonly number[] | null;
  /** Invoked, but not begun: all of one turn begin once it is written down that they do. */
  #invoked: { readonly thread: number; readonly op: GeneratedOp }[] = [];
  #finished: Finished[] = [];
  #generator: Generator;
  /** As the signal says, which is slow to ask for every operation. */
  #isAborted: boolean;
  /** The timer of the last wait, and its time while it is pending. */
  #timer: ClockTimer | null = null;
  #timerUntil: number | null = null;
  #goOn: (() => void) | null = null;

  constructor(options: InterpreterOptions) {
    this.#options = options;
    this.#generator = options.generator;
    this.#isAborted = options.signal.aborted;
    const { processes, concurrency } = options.threads;
    const all = [...processes.keys()];
    this.#free = all.slice(0, concurrency);
    this.#standby = all.slice(concurrency);
    this.#ordinary = this.#standby.length > 0 ? this.#free : null;
  }

  async run(): Promise<Interpreted> {
    const onAbort = (): void => {
      this.#isAborted = true;
      this.#wake();
    };
    this.#options.signal.addEventListener('abort', onAbort);
    try {
      const ended = await this.#generate();
      await this.#drain();
      this.#closeStandby();
      return { ended, rest: this.#generator };
    } finally {
      this.#cancelTimer();
      this.#options.recorder.handOver();
      this.#options.signal.removeEventListener('abort', onAbort);
    }
  }

  async #generate(): Promise<boolean> {
    const { clock } = this.#options;
    for (;;) {
      const { deadline } = this.#options;
      this.#takeFinished();
      this.#renewClients();
      const context = this.#context(clock.now());
      if (this.#isAborted || context.time >= deadline) return false;
      if (this.#options.isHeld?.(this.#busy.size)) {
        await this.#wait(Math.min(context.time + HOLD_POLL_MS * 1e6, deadline));
        continue;
      }
      const step = this.#generator.next(context);
      if (step.kind === 'done') return true;
      if (step.kind === 'pending') {
        this.#generator = step.rest;
        await this.#wait(Math.min(step.wake ?? deadline, deadline));
      } else if (step.op.time > context.time && step.op.time > clock.now()) {
        // The step is thrown away: whatever happens until then may change the generator's mind.
        await this.#wait(Math.min(step.op.time, deadline));
      } else {
        this.#generator = step.rest;
        this.#invoke(this.#options.replace?.(step.op) ?? step.op, context);
      }
    }
  }

  /**
   * Lets what is outstanding come to its end. A client that never answers does not hold up the run.
   */
  async #drain(): Promise<void> {
    const { clock, operationTimeoutMs } = this.#options;
    const end = clock.now() + (operationTimeoutMs + GRACE_MS) * 1e6;
    while (this.#busy.size > 0 && clock.now() < end && !this.#isAbandoned()) {
      await this.#wait(end);
      this.#takeFinished();
    }
    const left = this.#isAbandoned()
      ? indeterminate('run-stopped', 'the run was stopped before an answer came')
      : indeterminate('stuck', 'the client never answered');
    for (const [thread, op] of [...this.#busy]) this.#complete({ thread, op, completion: left });
  }

  #isAbandoned(): boolean {
    return this.#isAborted && this.#options.mayAbandon();
  }

  #context(time: number): GeneratorContext {
    const { processes } = this.#options.threads;
    if (this.#ordinary === null) return { time, free: this.#free, processes };
    return { time, free: this.#free, processes, threads: this.#ordinary, standby: this.#standby };
  }

  #invoke(op: GeneratedOp, context: GeneratorContext): void {
    const thread = context.processes.indexOf(op.process);
    this.#busy.set(thread, op);
    if (this.#isStandby(thread)) this.#standby = this.#standby.filter((other) => other !== thread);
    else this.#free = this.#free.filter((other) => other !== thread);
    const event = this.#options.recorder.gather(begun(op, this.#options.nodeOf?.(op.process)));
    this.#generator = this.#generator.update(this.#context(event.time), event);
    this.#invoked.push({ thread, op });
  }

  #begin(): void {
    this.#options.recorder.handOver();
    const invoked = this.#invoked;
    if (invoked.length === 0) return;
    this.#invoked = [];
    for (const { thread, op } of invoked) void this.#perform(thread, op);
  }

  async #perform(thread: number, op: GeneratedOp): Promise<void> {
    const { clients } = this.#options.threads;
    let client = clients[thread] ?? null;
    if (client === null) {
      try {
        client = await this.#options.open(op.process);
      } catch (error) {
        // Nothing was sent: the operation certainly did not happen. A moment passes before the next
        // try, or clients without a pace would fail thousands of times a second for as long as no
        // node can be reached.
        await sleep(this.#options.clock, NO_CLIENT_PAUSE_MS, this.#options.signal);
        const text = messageOf(error);
        return this.#finish(thread, op, { type: 'fail', error: { code: 'no-client', text } });
      }
      // The drain has retired this process, and its thread may have another client by now.
      if (this.#busy.get(thread) !== op) return client.close();
      clients[thread] = client;
    }
    const { onHome, isFinal } = this.#options;
    const invocation: Invocation =
      onHome || isFinal
        ? { ...invocationOf(op), ...(onHome && { onHome }), ...(isFinal && { isFinal }) }
        : invocationOf(op);
    try {
      this.#finish(thread, op, await client.invoke(invocation));
    } catch (error) {
      this.#finish(thread, op, indeterminate('client-crashed', messageOf(error)));
    }
  }

  #finish(thread: number, op: GeneratedOp, completion: Completion): void {
    this.#finished.push({ thread, op, completion });
    this.#wake();
  }

  #takeFinished(): void {
    if (this.#finished.length === 0) return;
    const finished = this.#finished;
    this.#finished = [];
    for (const each of finished) {
      // What comes after the drain gave up on it is too late: the operation stands as
      // indeterminate.
      if (this.#busy.get(each.thread) === each.op) this.#complete(each);
    }
  }

  #complete({ thread, op, completion }: Finished): void {
    const { recorder, nodeOf } = this.#options;
    const event = recorder.gather(completed(op, completion, nodeOf?.(op.process)));
    this.#busy.delete(thread);
    if (this.#isStandby(thread)) this.#standby = withThread(this.#standby, thread);
    // A custom generator may have named a process that does not exist.
    else if (thread >= 0) this.#free = withThread(this.#free, thread);
    if (completion.type === 'info') this.#retire(thread, op.process);
    if (!this.#isStandby(thread)) this.#closeStandby();
    this.#generator = this.#generator.update(this.#context(event.time), event);
  }

  #isStandby(thread: number): boolean {
    return thread >= this.#options.threads.concurrency;
  }

  /** An idle standby client must not hold a connection that an ordinary client may need. */
  #closeStandby(): void {
    const { clients, processes } = this.#options.threads;
    for (const thread of this.#standby) {
      if (clients[thread] !== null) this.#retire(thread, processes[thread] as number);
    }
  }

  #renewClients(): void {
    const { renewal, threads } = this.#options;
    if (renewal?.isNeeded !== true) return;
    for (const thread of [...this.#free, ...this.#standby]) {
      const process = threads.processes[thread] as number;
      if (renewal.isDue(process)) this.#retire(thread, process);
    }
  }

  #retire(thread: number, process: number): void {
    const { clients, processes } = this.#options.threads;
    clients[thread]?.close();
    clients[thread] = null;
    processes[thread] = process + processes.length;
  }

  /**
   * Until an operation finishes, or `until` (nanoseconds) has come, or the phase is ended from
   * outside.
   */
  #wait(until: number): Promise<void> {
    this.#begin();
    if (this.#finished.length > 0) return Promise.resolve();
    if (until !== this.#timerUntil) this.#setTimer(until);
    return new Promise<void>((resolve) => {
      this.#goOn = resolve;
    });
  }

  #setTimer(until: number): void {
    const { clock } = this.#options;
    this.#cancelTimer();
    this.#timerUntil = until;
    this.#timer = clock.setTimer((until - clock.now()) / 1e6, () => {
      this.#timerUntil = null;
      this.#goOn?.();
    });
  }

  #cancelTimer(): void {
    if (this.#timerUntil !== null) this.#timer?.cancel();
    this.#timerUntil = null;
  }

  /** Does nothing where the last wait is over. */
  #wake(): void {
    if (this.#options.reusesTimer !== true) this.#cancelTimer();
    this.#goOn?.();
  }
}

function withThread(threads: readonly number[], thread: number): readonly number[] {
  return threads.toSpliced(threads.findLastIndex((other) => other < thread) + 1, 0, thread);
}

function indeterminate(code: string, text: string): Completion {
  return { type: 'info', error: { code, text } };
}

function invocationOf({ f, key, value }: GeneratedOp): Invocation {
  if (key === undefined) return value === undefined ? { f } : { f, value };
  return value === undefined ? { f, key } : { f, key, value };
}

function begun({ process, f, key, value }: GeneratedOp, node: string | undefined): Unplaced {
  return { type: 'invoke', process, f, key, value, error: undefined, notes: undefined, node };
}

function completed(
  { process, f, key, value }: GeneratedOp,
  completion: Completion,
  home: string | undefined,
): Unplaced {
  const { type, notes, node = home } = completion;
  if (type !== 'ok') return { type, process, f, key, value, error: completion.error, notes, node };
  const { value: result = value } = completion;
  return { type, process, f, key, value: result, error: undefined, notes, node };
}

/** Closes every client that is still open. */
export function closeThreads(threads: Threads): void {
  for (const client of threads.clients) client?.close();
  threads.clients.fill(null);
}
