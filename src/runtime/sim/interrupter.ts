// Interrupts this thread when a callback does not return. Only another thread can do that, through the
// inspector. The `timeout` of node:vm cannot be used: it counts real time, so it would also end a
// correct simulation after Ctrl-Z.

import { isMainThread, MessageChannel, threadId, Worker } from 'node:worker_threads';
import { onNextTurn } from '../../base/clock.ts';
import { WATCH_INTERVAL_MS } from './watchdog.ts';

/** `callback` is the number of the running callback, or 0. `terminations` counts completed ones. */
const SLOT = { callback: 0, terminations: 1 } as const;
/** A termination normally arrives within milliseconds. */
const TERMINATION_MS_MAX = 10_000;

/** A worker is reached through the main thread's inspector, as in nodejs/interrupt-thread.ts. */
const WATCHER = `
  const { shared, expression, title } = require('node:worker_threads').workerData;
  const { Session } = require('node:inspector');
  async function connect(session) {
    session.connectToMainThread();
    if (title === null)
      return (method, params) => new Promise((done) => session.post(method, params, (_, result) => done(result)));
    const sessionId = await new Promise((done) => {
      session.on('NodeWorker.attachedToWorker', ({ params }) => {
        if (params.workerInfo.title.startsWith(title)) done(params.sessionId);
      });
      session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
    });
    return (method, params) => new Promise((done) => {
      session.once('NodeWorker.receivedMessageFromWorker', (reply) => done(JSON.parse(reply.params.message).result));
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method, params }) });
    });
  }
  async function interrupt() {
    const session = new Session();
    const post = await connect(session);
    if ((await post('Runtime.evaluate', { expression }))?.result?.value === true) {
      await post('Runtime.terminateExecution');
      Atomics.add(shared, ${SLOT.terminations}, 1);
      Atomics.notify(shared, ${SLOT.terminations});
    }
    session.disconnect();
  }
  let previous = 0;
  let isBusy = false;
  setInterval(() => {
    const callback = Atomics.load(shared, ${SLOT.callback});
    if (callback !== 0 && callback === previous && !isBusy) {
      isBusy = true;
      interrupt().then(() => (isBusy = false));
    }
    previous = callback;
  }, ${WATCH_INTERVAL_MS});
`;

export interface Interruptible {
  run(): void;
  /**
   * Called in the middle of a `run` that takes long, every `WATCH_INTERVAL_MS`. If it returns true, the
   * running code is terminated, without its `finally` blocks. Inside a microtask, that ends all pending
   * microtasks and `run` continues; otherwise it ends `run`.
   */
  shouldTerminate(): boolean;
}

// The host guard replaces this function.
const { wait } = Atomics;

/** One for each thread that simulates hosted nodes. */
class Interrupter {
  readonly #shared = new Int32Array(new SharedArrayBuffer(4 * Object.keys(SLOT).length));
  readonly #channel = new MessageChannel();
  readonly #waiting: Interruptible[] = [];
  #running: Interruptible | null = null;
  #callbacks = 0;
  #terminationsBefore = 0;

  constructor() {
    this.#channel.port1.on('message', () => this.#runNext()).unref();
    try {
      this.#startWatcher();
    } catch {
      // Node's permission model can forbid threads. Simulations then run without this protection.
    }
  }

  /** Node.js survives a termination in the listener of a port, but not in a timer or an immediate. */
  schedule(task: Interruptible): void {
    onNextTurn(() => {
      this.#waiting.push(task);
      this.#channel.port1.ref();
      this.#channel.port2.postMessage(null);
    });
  }

  /** The code that was to be terminated has ended. The termination must not hit what follows it. */
  awaitTermination(): void {
    wait(this.#shared, SLOT.terminations, this.#terminationsBefore, TERMINATION_MS_MAX);
  }

  #runNext(): void {
    this.#running = this.#waiting.shift() ?? null;
    if (this.#waiting.length === 0) this.#channel.port1.unref();
    this.#callbacks = (this.#callbacks % 2 ** 30) + 1;
    Atomics.store(this.#shared, SLOT.callback, this.#callbacks);
    try {
      this.#running?.run();
    } finally {
      this.#endCallback();
    }
  }

  #endCallback(): void {
    this.#running = null;
    Atomics.store(this.#shared, SLOT.callback, 0);
  }

  #onInterrupt(): boolean {
    if (this.#running?.shouldTerminate() !== true) return false;
    this.#terminationsBefore = Atomics.load(this.#shared, SLOT.terminations);
    this.#endCallback();
    return true;
  }

  #startWatcher(): void {
    // A thread may load several copies of this module.
    let key = 'ordeal.interrupt';
    while (Symbol.for(key) in process) key += '+';
    Object.defineProperty(process, Symbol.for(key), { value: () => this.#onInterrupt() });
    const workerData = {
      shared: this.#shared,
      expression: `process[Symbol.for('${key}')]()`,
      title: isMainThread ? null : `[worker ${threadId}]`,
    };
    const watcher = new Worker(WATCHER, { eval: true, workerData, execArgv: [], env: {} });
    // It fails in a build of Node.js without the inspector.
    watcher.on('error', () => undefined).unref();
  }
}

let interrupter: Interrupter | null = null;

export function threadInterrupter(): Interrupter {
  interrupter ??= new Interrupter();
  return interrupter;
}
