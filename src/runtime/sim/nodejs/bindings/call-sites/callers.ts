// Tracks which of the user's code the current work is done for. Frames are inherited only through
// promises, file requests and bound functions: sockets, timers and ticks often serve several callers.

import { type Caller, type Frame, isPackageFile } from '../../call-sites/types.ts';
import { type Internal, load } from '../internals.ts';

export const UNKNOWN: Caller = { frames: [], read: undefined };

const FRAMES_MAX = 64;
const INHERITS_FRAMES = new Set(['PROMISE', 'Microtask', 'FSREQCALLBACK']);
const INHERITS_READ = new Set(['TickObject', 'Immediate', 'SIMULATEDJOB']);
const ABSOLUTE = /^(file:|\/|[A-Za-z]:\\)/;
/** The frames below a function of this name belong to another caller. */
const BOUNDARY = 'onBehalfOfCaller';
const boundary = { [BOUNDARY]: <Result>(work: () => Result): Result => work() };

// The program may replace these.
const NativeError = Error;
const { captureStackTrace } = Error;

interface Stack {
  readonly frames: readonly Frame[];
  /** Whether the first frame is running, and does not only await the result. */
  readonly isRunning: boolean;
  /** The scripts of packages and of Node.js above that frame. */
  readonly through: readonly string[];
}

export class Callers {
  readonly #hooks: typeof import('node:async_hooks') = load('async_hooks');
  readonly #inherited = new WeakMap<object, Caller>();
  readonly #ownScript = callSites()[0]?.getFileName();
  #assigned: Caller | undefined;

  constructor() {
    const init = (_id: number, type: string, _trigger: number, resource: object): void => {
      // Such as `AsyncResource.bind`. The resources of handles have names in upper case.
      const isBound = resource instanceof this.#hooks.AsyncResource && /[a-z]/.test(type);
      if (isBound || INHERITS_FRAMES.has(type)) this.#inherited.set(resource, this.current());
      else if (INHERITS_READ.has(type))
        this.#inherited.set(resource, { frames: [], read: this.#context().read });
    };
    this.#hooks.createHook({ init }).enable();
  }

  current(): Caller {
    return this.#callerOf(this.#stack());
  }

  /** Runs work that `caller` requested earlier. */
  runFor<Result>(caller: Caller, work: () => Result): Result {
    const previous = this.#assigned;
    this.#assigned = caller;
    try {
      return boundary[BOUNDARY](work);
    } finally {
      this.#assigned = previous;
    }
  }

  /** An unknown package may send a queued request while another caller releases a connection. */
  ofRequest(): Caller {
    const stack = this.#stack();
    if (stack.isRunning) return stack.through.some(isPackageFile) ? UNKNOWN : this.#callerOf(stack);
    return this.#assigned?.frames.length ? this.#assigned : UNKNOWN;
  }

  /** A stream or a package may continue with the next caller's data when a write completes. */
  ofWrite(): Caller {
    const stack = this.#stack();
    return stack.frames.length === 0 && stack.through.some(mayQueue)
      ? UNKNOWN
      : this.#callerOf(stack);
  }

  #context(): Caller {
    return this.#assigned ?? this.#inherited.get(this.#hooks.executionAsyncResource()) ?? UNKNOWN;
  }

  #callerOf({ frames, isRunning }: Stack): Caller {
    const context = this.#context();
    return isRunning || context.frames.length === 0 ? { frames, read: context.read } : context;
  }

  #stack(): Stack {
    const frames: Frame[] = [];
    const through: string[] = [];
    let isRunning = false;
    for (const site of callSites()) {
      const script = site.getFileName() ?? '';
      if (script === this.#ownScript) {
        if (site.getFunctionName() === BOUNDARY) break;
      } else if (ABSOLUTE.test(script) && !isPackageFile(script)) {
        isRunning ||= !site.isAsync();
        frames.push([script, site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1]);
      } else if (frames.length === 0) through.push(script);
    }
    return { frames, isRunning, through };
  }
}

function mayQueue(script: string): boolean {
  return isPackageFile(script) || script.startsWith('node:internal/streams/');
}

let overrides: WeakMap<object, unknown> | undefined;

/** Does not call the program's `Error.prepareStackTrace`, which might read files. */
function callSites(): readonly NodeJS.CallSite[] {
  overrides ??= load('internal/errors').overrideStackTrace;
  const holder: Internal = {};
  const { stackTraceLimit } = NativeError;
  overrides?.set(holder, (_: unknown, sites: unknown) => sites);
  Reflect.set(NativeError, 'stackTraceLimit', FRAMES_MAX);
  captureStackTrace(holder);
  Reflect.set(NativeError, 'stackTraceLimit', stackTraceLimit);
  return Array.isArray(holder.stack) ? holder.stack : [];
}
