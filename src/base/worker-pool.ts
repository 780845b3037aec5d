// A pool of worker threads. Each thread handles one job at a time: it receives the job as a message
// and replies with one message. Threads start on demand and keep their state between jobs.

import type { Worker, WorkerOptions } from 'node:worker_threads';
import { startThread } from './worker-thread.ts';

export class WorkerPool<Job, Result> {
  readonly #source: URL;
  readonly #threadsMax: number;
  readonly #options: WorkerOptions;
  readonly #threads = new Set<Worker>();
  readonly #idle: Worker[] = [];
  readonly #waiting: ((thread: Worker | null) => void)[] = [];
  #isClosed = false;

  /** `source` and `options` are passed to `startThread`. */
  constructor(source: URL, threadsMax: number, options: WorkerOptions = {}) {
    this.#source = source;
    this.#threadsMax = threadsMax;
    this.#options = options;
  }

  /**
   * Runs a job. Jobs start in the order of these calls. Resolves to null if the pool closes or
   * `signal` aborts first; a job that is still queued notices the abort when its turn comes.
   * Rejects if the thread throws or exits. A thread that did not reply is never used again.
   */
  async run(job: Job, signal?: AbortSignal): Promise<Result | null> {
    const isCancelled = (): boolean => this.#isClosed || signal?.aborted === true;
    const thread = isCancelled() ? null : await this.#acquire();
    if (thread === null) return null;
    if (isCancelled()) {
      this.#release(thread);
      return null;
    }
    try {
      const result = await request<Result>(thread, job, signal);
      this.#release(thread);
      return result;
    } catch (error) {
      const wasCancelled = isCancelled();
      await this.#discard(thread);
      if (wasCancelled) return null;
      throw error;
    }
  }

  /** Stops all threads, and cancels the running and the queued jobs. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const wake of this.#waiting.splice(0)) wake(null);
    await Promise.all([...this.#threads].map((thread) => thread.terminate()));
  }

  async #acquire(): Promise<Worker | null> {
    const idle = this.#idle.pop();
    if (idle !== undefined) return idle;
    if (this.#threads.size < this.#threadsMax) return this.#start();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #start(): Worker {
    const thread = startThread(this.#source, this.#options);
    this.#threads.add(thread);
    return thread;
  }

  #release(thread: Worker): void {
    const wake = this.#waiting.shift();
    if (wake === undefined) this.#idle.push(thread);
    else wake(thread);
  }

  async #discard(thread: Worker): Promise<void> {
    await thread.terminate();
    this.#threads.delete(thread);
    this.#waiting.shift()?.(this.#start());
  }
}

/** Sends a job and waits for the reply. Rejects if the thread ends or `signal` aborts first. */
async function request<Result>(
  thread: Worker,
  job: unknown,
  signal: AbortSignal | undefined,
): Promise<Result> {
  let removeListeners = (): void => undefined;
  try {
    return await new Promise<Result>((resolve, reject) => {
      const onExit = (code: number): void =>
        reject(new Error(`the worker thread exited with code ${code}`));
      const onAbort = (): void => reject(signal?.reason);
      thread.on('message', resolve).on('error', reject).on('exit', onExit);
      signal?.addEventListener('abort', onAbort);
      removeListeners = () => {
        thread.off('message', resolve).off('error', reject).off('exit', onExit);
        signal?.removeEventListener('abort', onAbort);
      };
      thread.postMessage(job);
    });
  } finally {
    removeListeners();
  }
}
