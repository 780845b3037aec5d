// A user's client functions as a client of a run: gives each operation its deadline, and takes what
// comes of it for what it is.

import type { OperationShape, Workload } from '../../workloads/workload.ts';
import { InputError, messageOf } from '../base/errors.ts';
import type { Json } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';
import { COPY_DIGEST, digestShape } from '../system/copies.ts';
import { type Call, isOutcome } from '../system/outcome.ts';
import type { Client, ClientContext, Completion, Invocation } from '../system/system.ts';
import { refusalOf } from './own-links.ts';

/**
 * A client that heeds the signal has this long to say how its operation ended: an answer that comes
 * later was not on its way when the time was up.
 */
const SLACK_MS = 100;

export interface OwnClientParts {
  readonly context: ClientContext;
  readonly workload: Workload;
  /** By operation. */
  readonly functions: Readonly<Record<string, unknown>>;
  /** Has the function `copyDigest`, if the client offers it. */
  readonly client?: Readonly<Record<string, unknown>>;
  /** The nodes that the client has turned to so far. */
  readonly asked: ReadonlySet<NodeId>;
  /** The node to which the client has routed its current operation, if it reported one. */
  readonly route: { node: NodeId | null };
  readonly close: () => void;
  /** Told of what the client did wrong, whatever the system did. */
  readonly blame: (mistake: ClientMistake) => void;
}

/** A function that broke by itself, or gave what cannot be taken. */
export interface ClientMistake {
  /** `register.read`. */
  readonly where: string;
  /** The operation whose answer is wrong; null where `error` was thrown, and knows its place. */
  readonly f: string | null;
  readonly error: unknown;
}

type Perform = (...words: readonly unknown[]) => unknown;

export class OwnClient implements Client {
  readonly #parts: OwnClientParts;

  constructor(parts: OwnClientParts) {
    this.#parts = parts;
  }

  close(): void {
    this.#parts.close();
  }

  async invoke(invocation: Invocation): Promise<Completion> {
    const { context, workload, asked, route, client = {} } = this.#parts;
    const { f } = invocation;
    const isDigest = f === COPY_DIGEST && invocation.onHome === true;
    const functions = isDigest ? client : this.#parts.functions;
    const shape = isDigest ? digestShape : workload.operations[f];
    const perform = functions[f];
    if (shape === undefined || typeof perform !== 'function') {
      return { type: 'fail', error: { code: 'not-offered', text: `the client has no ${f}` } };
    }
    for (const node of asked) context.asks(node);
    // They may be the methods of an object.
    const bound: Perform = perform.bind(functions);
    route.node = null;
    const { onHome, isFinal } = invocation;
    const result = await this.#withDeadline(shape, (call) =>
      this.#perform(
        bound,
        shape,
        invocation,
        (onHome ?? isFinal)
          ? { ...call, ...(onHome && { onHome }), ...(isFinal && { isFinal }) }
          : call,
      ),
    );
    const completion = route.node === null ? result : { ...result, node: route.node };
    // What has no effect cannot take effect later either.
    const isOver = completion.type === 'info' && shape.idempotent === true;
    return isOver ? { ...completion, type: 'fail' } : completion;
  }

  /**
   * An answer after the deadline is ignored, because the operation is already indeterminate. It is
   * no evidence of a retry: many drivers cannot cancel a slow request.
   */
  #withDeadline(
    { timeoutMs: neededMs = 0 }: OperationShape,
    work: (call: Call) => Promise<Completion>,
  ): Promise<Completion> {
    const { clock, process } = this.#parts.context;
    const timeoutMs = Math.max(neededMs, this.#parts.context.timeoutMs);
    const end = new AbortController();
    return new Promise((resolve) => {
      let timer = clock.setTimer(timeoutMs, () => {
        end.abort();
        timer = clock.setTimer(SLACK_MS, () => {
          resolve(indeterminate('timeout', `no answer within ${timeoutMs} ms`));
        });
      });
      void work(createCall(end, timeoutMs, process)).then((completion) => {
        timer.cancel();
        resolve(completion);
      });
    });
  }

  /** Never rejects. */
  async #perform(
    perform: Perform,
    shape: OperationShape,
    { f, key, value }: Invocation,
    call: Call,
  ): Promise<Completion> {
    // A client may edit its argument, and the result must be compared with the original.
    const given = shape.repeats === undefined ? value : structuredClone(value);
    const words = [...(shape.key ? [key] : []), ...(shape.takes === null ? [] : [given]), call];
    const { context } = this.#parts;
    let answer: unknown;
    try {
      answer = await perform(...words);
    } catch (error) {
      // Once the time is up its connections are taken from it, and it may stumble over that.
      if (error instanceof InputError) context.giveUp(error);
      if (isSlip(error) && !call.signal.aborted) this.#blame(f, error, 'thrown');
      const refusal = refusalOf(error);
      if (refusal !== null)
        return { type: 'fail', error: { code: refusal, text: messageOf(error) } };
      return indeterminate(call.signal.aborted ? 'timeout' : 'client-error', messageOf(error));
    }
    let result = answer;
    const noted = isOutcome(answer) && answer.notes !== undefined ? { notes: answer.notes } : null;
    if (isOutcome(answer)) {
      if (answer.type !== 'ok') return { type: answer.type, error: answer.error, ...noted };
      result = answer.value;
    }
    let wanted: string | null;
    try {
      wanted = wantedOf(shape, result);
    } catch (error) {
      // The workload's `fits` failed, or the result contains itself.
      if (error instanceof InputError) context.giveUp(error);
      wanted = shape.gives ?? 'nothing';
    }
    if (wanted === null) {
      return shape.gives === null
        ? { type: 'ok', ...noted }
        : { type: 'ok', value: result as Json, ...noted };
    }
    const error = new TypeError(`returned ${describe(result)}; expected ${wanted}`);
    this.#blame(f, error, 'given');
    return indeterminate('client-error', error.message);
  }

  #blame(f: string, error: unknown, kind: 'thrown' | 'given'): void {
    const { workload, blame } = this.#parts;
    blame({ where: `${workload.name}.${f}`, f: kind === 'given' ? f : null, error });
  }
}

const CONTROLLER: unique symbol = Symbol('controller');

/** All calls share these accessors, and therefore one hidden class. */
const LAZY_SIGNAL: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: { readonly [CONTROLLER]: AbortController }): AbortSignal {
    return this[CONTROLLER].signal;
  },
  set(value: AbortSignal): void {
    Object.defineProperty(this, 'signal', { value, writable: true, enumerable: true });
  },
};

/**
 * Node.js creates a controller's signal on first use. That is slow, and many clients need none.
 * `signal` is an own property, so that `{ ...call }` includes it.
 */
function createCall(controller: AbortController, timeoutMs: number, process: number): Call {
  const call = Object.defineProperty({ timeoutMs, process }, CONTROLLER, { value: controller });
  return Object.defineProperty(call, 'signal', LAZY_SIGNAL) as Call;
}

/** What an operation gives, in words, where this is something else; null where it is that. */
function wantedOf({ gives, fits, refused }: OperationShape, result: unknown): string | null {
  if (gives === null) {
    // Nobody looks at it, unless it may say that the system refused.
    const isRead = refused !== undefined || (isJson(result) && mayBeMeant(result));
    return isRead && result !== undefined && result !== null ? "nothing, ok() or fail('…')" : null;
  }
  return isJson(result) && (fits?.(result) ?? true) ? null : gives;
}

/** `{type: 'failed'}` was meant to say something. */
function mayBeMeant(result: Json): boolean {
  return typeof result === 'object' && result !== null && 'type' in result;
}

function indeterminate(code: string, text: string): Completion & { readonly type: 'info' } {
  return { type: 'info', error: { code, text } };
}

/** A slip in the client's own code. `fetch` throws such errors too, but with a cause. */
export function isSlip(error: unknown): boolean {
  const isSlip = error instanceof TypeError || error instanceof ReferenceError;
  return isSlip && error.cause === undefined;
}

/** Whether a value is the same once it was stored and read again. */
function isJson(value: unknown): value is Json {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (Array.isArray(value)) return value.every(isJson);
  if (typeof value !== 'object') return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.prototype) return false;
  return Object.values(value).every(isJson);
}

function describe(value: unknown): string {
  if (value === undefined) return 'undefined';
  if (typeof value !== 'object') return `a ${typeof value}`;
  const { name = 'Object' } = value?.constructor ?? {};
  return name === 'Object' ? 'an object' : `a value of type ${name}`;
}
