// The asynchronous jobs of add-ons. A job runs on the host's threads while virtual time stands still.
// Its callback or promise is held back until the simulated thread pool completes the job.

import type { AsyncHook } from 'node:async_hooks';
import type { Channel } from '../channel.ts';
import { hasBuiltin, wrap } from '../determinism/patching.ts';
import { type Internal, load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { threadPoolOf } from '../thread-pool.ts';
import type { JobCost } from './known-packages.ts';

const { createHook, executionAsyncId } = load('async_hooks');

/** One call of an add-on's function, with the jobs that it starts. */
interface Call {
  /** The callbacks and promises that each job has completed, in the order of the jobs' creation. */
  readonly jobs: (() => void)[][];
}

export class AddOnJobs {
  readonly #kernel: Kernel;
  /** By async id: the jobs that are on the host's threads. */
  readonly #running = new Map<number, { call: Call; results: (() => void)[] }>();
  readonly #hook: AsyncHook;
  /** The call whose native code is running. */
  #current: Call | undefined;
  /** The hook slows down all promises, so it is enabled only while calls are unfinished. */
  #unfinished = 0;

  constructor(kernel: Kernel, channel: Channel) {
    this.#kernel = kernel;
    this.#hook = createHook({
      init: (id: number, type: string): void => {
        const call = this.#current ?? this.#running.get(executionAsyncId())?.call;
        if (call === undefined || JAVASCRIPT_RESOURCE.test(type)) return;
        const results: (() => void)[] = [];
        call.jobs.push(results);
        channel.nativeJobs = this.#running.set(id, { call, results }).size;
      },
      after: (id: number): void => {
        if (this.#running.delete(id)) channel.nativeJobs = this.#running.size;
      },
    });
  }

  /** Wraps the functions, classes and namespaces of `owner[key]`. */
  intercept(owner: Internal, key: string, costNs: JobCost, seen = new Set<object>()): void {
    const { value, writable } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
    if (Object(value) !== value || ArrayBuffer.isView(value) || key === 'constructor') return;
    if (!seen.has(value)) {
      seen.add(value);
      for (const name of Object.getOwnPropertyNames(value))
        this.intercept(value, name, costNs, seen);
    }
    if (typeof value !== 'function') return;
    if (!writable) throw new ReadOnlyExport(key);
    const holder = { value };
    wrap(holder, 'value', (call, args) => this.#call(key, call, args, costNs));
    owner[key] = holder.value;
  }

  #call(
    name: string,
    native: (args: unknown[]) => unknown,
    args: unknown[],
    costNs: JobCost,
  ): unknown {
    // Whether a job can still be cancelled depends on the host's threads.
    if (args.some((arg) => arg instanceof Object && 'onabort' in arg))
      throw this.#kernel.refuse(`an AbortSignal for the add-on function ${name}`);
    const call: Call = { jobs: [] };
    const held = args.map((arg) => (typeof arg === 'function' ? this.#holdCallback(arg) : arg));
    if (this.#unfinished++ === 0) this.#hook.enable();
    try {
      const result = this.#within(call, () => native(held));
      const results = call.jobs.at(-1);
      return results && result instanceof Promise ? holdPromise(result, results) : result;
    } finally {
      if (call.jobs.length === 0) this.#finish();
      else threadPoolOf(this.#kernel).run(costNs(name, args), () => this.#deliver(name, call));
    }
  }

  #holdCallback(callback: Internal): unknown {
    return new Proxy(callback, {
      apply: (_target, self, args): unknown => {
        const run = (): unknown => Reflect.apply(callback, self, args);
        const job = this.#running.get(executionAsyncId());
        return job === undefined ? this.#within(undefined, run) : void job.results.push(inCurrentFrame(run));
      },
    });
  }

  #within(call: Call | undefined, run: () => unknown): unknown {
    const outer = this.#current;
    this.#current = call;
    try {
      return run();
    } finally {
      this.#current = outer;
    }
  }

  #deliver(name: string, { jobs }: Call): void {
    this.#finish();
    const results = jobs.flat();
    // The result has reached the program in another way, in the host's order.
    if (results.length === 0)
      this.#kernel.refuse(`the add-on function ${name} (its job has no callback or promise)`);
    for (const result of results) result();
  }

  #finish(): void {
    if (--this.#unfinished === 0) this.#hook.disable();
  }
}

/** Its message is the name of a function that cannot be wrapped. */
export class ReadOnlyExport extends Error {}

/** The add-on chooses the type of a job. These types come from JavaScript that it has called. */
const JAVASCRIPT_RESOURCE =
  /^(PROMISE|TickObject|Microtask|Timeout|Immediate|SIMULATEDJOB|TCP\w+|\w+(WRAP|REQUEST)|FSREQ\w+)$/;

/** Since Node.js 24, a job's callback may lack the `AsyncLocalStorage` values of its caller. */
function inCurrentFrame(run: () => unknown): () => void {
  if (!hasBuiltin('internal/async_context_frame')) return run;
  const frames = load('internal/async_context_frame');
  const frame: unknown = frames.current();
  return () => {
    frames.set(frame);
    run();
  };
}

function holdPromise(native: Promise<unknown>, results: (() => void)[]): Promise<unknown> {
  native.catch(() => undefined);
  return new Promise((resolve) => results.push(() => resolve(native)));
}
