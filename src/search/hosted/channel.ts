// Remote procedure calls in both directions over an ordered stream of messages. An argument that is
// an `AbortSignal` arrives as a signal that aborts with the original, even after the call has ended.

import { decodeError, encodeError, type SentError } from './sent-error.ts';

type Procedures<T> = { readonly [Name in keyof T]: (...args: never[]) => unknown };

type Argument =
  { readonly value: unknown } | { readonly signal: number; readonly isAborted: boolean };

interface Call {
  readonly kind: 'call';
  /** Null if the caller expects no reply. */
  readonly id: number | null;
  readonly name: string;
  readonly args: readonly Argument[];
}

type Message =
  | Call
  | { readonly kind: 'return'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'throw'; readonly id: number; readonly error: SentError }
  | { readonly kind: 'abort'; readonly signal: number };

interface Pending {
  resolve(value: unknown): void;
  reject(error: Error): void;
}

export class Channel<Local extends Procedures<Local>, Remote extends Procedures<Remote>> {
  readonly #local: Local;
  readonly #post: (message: unknown) => void;
  readonly #pending = new Map<number, Pending>();
  readonly #sentSignals = new WeakMap<AbortSignal, number>();
  readonly #receivedSignals = new Map<number, AbortController>();
  #nextId = 0;
  #failure: Error | null = null;

  constructor(local: Local, post: (message: unknown) => void) {
    this.#local = local;
    this.#post = post;
  }

  call<Name extends keyof Remote & string>(
    name: Name,
    ...args: Parameters<Remote[Name]>
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      const id = this.#nextId++;
      this.#pending.set(id, { resolve, reject });
      this.#send({ kind: 'call', id, name, args: args.map((each) => this.#encode(each)) });
    });
  }

  /** Calls a procedure that returns nothing and does not throw, which saves the reply. */
  notify<Name extends keyof Remote & string>(name: Name, ...args: Parameters<Remote[Name]>): void {
    this.#send({ kind: 'call', id: null, name, args: args.map((each) => this.#encode(each)) });
  }

  /** Ignores other messages: a package may use `process.send` too. */
  receive(received: unknown): void {
    const message = (received as { readonly ordeal?: Message } | null)?.ordeal;
    if (message === undefined || this.#failure !== null) return;
    if (message.kind === 'call') {
      if (message.id === null) this.#run(message);
      else void this.#answer(message.id, message);
    } else if (message.kind === 'abort') {
      this.#receivedSignals.get(message.signal)?.abort();
      this.#receivedSignals.delete(message.signal);
    } else {
      const pending = this.#pending.get(message.id);
      this.#pending.delete(message.id);
      if (message.kind === 'return') pending?.resolve(message.value);
      else pending?.reject(decodeError(message.error));
    }
  }

  /** Rejects all pending and future calls. */
  close(error: Error): void {
    this.#failure ??= error;
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }

  #send(message: Message): void {
    if (this.#failure === null) this.#post({ ordeal: message });
  }

  #run({ name, args }: Call): unknown {
    return this.#local[name as keyof Local](...(args.map((each) => this.#decode(each)) as never[]));
  }

  async #answer(id: number, call: Call): Promise<void> {
    try {
      this.#send({ kind: 'return', id, value: await this.#run(call) });
    } catch (error) {
      this.#send({ kind: 'throw', id, error: encodeError(error) });
    }
  }

  #encode(value: unknown): Argument {
    if (!(value instanceof AbortSignal)) return { value };
    const known = this.#sentSignals.get(value);
    const signal = known ?? this.#nextId++;
    if (known === undefined) {
      this.#sentSignals.set(value, signal);
      value.addEventListener('abort', () => this.#send({ kind: 'abort', signal }), { once: true });
    }
    return { signal, isAborted: value.aborted };
  }

  #decode(argument: Argument): unknown {
    if ('value' in argument) return argument.value;
    if (argument.isAborted) return AbortSignal.abort();
    const controller = this.#receivedSignals.get(argument.signal) ?? new AbortController();
    this.#receivedSignals.set(argument.signal, controller);
    return controller.signal;
  }
}
