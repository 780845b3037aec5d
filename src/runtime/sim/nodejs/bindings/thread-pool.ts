// A model of libuv's thread pool. Jobs start in the order of their submission, as many at a time as
// there are threads. Each takes a seeded time, so a later job can finish first.

import { load } from './internals.ts';
import type { Kernel } from './kernel.ts';

const { AsyncResource } = load('async_hooks');

const THREADS = { default: 4, max: 1_024 };
/** The typical time to wake a thread, and to report its result to the event loop. */
const HANDOVER_NS = 50_000;
/** One job in this many waits for a processor, for up to `DESCHEDULED_NS_MAX`. */
const DESCHEDULED_ONE_IN = 16;
const DESCHEDULED_NS_MAX = 1_000_000;

type PoolKernel = Pick<Kernel, 'later' | 'random'>;

const pools = new WeakMap<PoolKernel, ThreadPool>();

/** The pool that all jobs of a process share. */
export function threadPoolOf(kernel: PoolKernel): ThreadPool {
  const pool = pools.get(kernel) ?? new ThreadPool(kernel);
  pools.set(kernel, pool);
  return pool;
}

export class ThreadPool {
  readonly #kernel: PoolKernel;
  readonly #waiting = new Set<() => void>();
  #threads: number | undefined;
  #busy = 0;

  constructor(kernel: PoolKernel) {
    this.#kernel = kernel;
  }

  /**
   * Occupies a thread for about `typicalNs`, then calls `done` from the event loop, in the current
   * async context. `typicalNs` must follow from the job's parameters, never from a measurement.
   */
  run(typicalNs: number, done: () => void): void {
    this.occupy(typicalNs, (release) => {
      release();
      done();
    });
  }

  /** Like `run`, for a job that then waits for a device: it keeps its thread until `release`. */
  occupy(typicalNs: number, proceed: (release: () => void) => void): void {
    this.acquire(typicalNs, (durationNs, release) =>
      this.#kernel.later(durationNs, () => proceed(release)),
    );
  }

  /** For a job whose time passes in the simulator, and so also while the event loop is blocked. */
  acquire(typicalNs: number, begin: (durationNs: number, release: () => void) => void): void {
    // As in libuv, a program can set the variable until its first job.
    this.#threads ??= threadCount(process.env.UV_THREADPOOL_SIZE);
    const start = (): void => {
      this.#busy++;
      begin(Math.ceil(this.#sampleNs(typicalNs)), () => this.#release());
    };
    if (this.#busy < this.#threads) start();
    else this.#waiting.add(AsyncResource.bind(start));
  }

  #release(): void {
    this.#busy--;
    const [next] = this.#waiting;
    if (next === undefined) return;
    this.#waiting.delete(next);
    next();
  }

  #sampleNs(typicalNs: number): number {
    const next = this.#kernel.random('thread pool');
    const between = (low: number, high: number): number => low + ((high - low) * next()) / 2 ** 32;
    const waitNs = next() % DESCHEDULED_ONE_IN === 0 ? between(0, DESCHEDULED_NS_MAX) : 0;
    return HANDOVER_NS * between(0.2, 1.8) + typicalNs * between(0.75, 1.25) + waitNs;
  }
}

/** libuv reads the variable with `atoi`, as an unsigned number. */
function threadCount(text: string | undefined): number {
  if (text === undefined) return THREADS.default;
  return Math.min(Number.parseInt(text, 10) >>> 0 || 1, THREADS.max);
}
