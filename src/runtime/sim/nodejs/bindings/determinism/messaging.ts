// Message channels within one process. The native ones deliver through libuv, and a native
// BroadcastChannel or Web Lock would connect all nodes, because they are threads of one process.

import { type Internal, load, replace } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { afterLoad, hasBuiltin, wrap } from './patching.ts';

export function installMessaging(kernel: Kernel): void {
  const classes = {
    ...defineMessageChannel(kernel),
    BroadcastChannel: defineBroadcastChannel(kernel),
  };
  replace(globalThis, classes);
  afterLoad('worker_threads', (exports) => {
    replace(exports, classes);
    wrap(exports, 'receiveMessageOnPort', (call, [port]) =>
      port?.[inbox] ? port[inbox].shift() : call(),
    );
  });
  load('module').syncBuiltinESMExports();

  wrap(globalThis, 'structuredClone', (call, [, options]) => {
    for (const item of Array.isArray(options?.transfer) ? options.transfer : []) {
      if (item instanceof EventTarget || item?.getReader || item?.getWriter || item?.readable) {
        throw kernel.refuse(`transferring a ${item.constructor.name}`);
      }
    }
    return call();
  });
  if (hasBuiltin('internal/locks')) {
    afterLoad('internal/locks', ({ locks }) => {
      const refuse = (): Promise<never> => Promise.reject(kernel.refuse('navigator.locks'));
      replace(Object.getPrototypeOf(locks), { request: refuse, query: refuse });
    });
  }
}

const inbox = Symbol('inbox');

/** A port queues its messages until it has a listener. */
function defineMessageChannel(kernel: Kernel): object {
  const events = load('internal/event_target');
  class MessagePort extends events.NodeEventTarget {
    readonly [inbox]: { message: unknown }[] = [];
    #isClosed = false;
    #isStarted = false;
    #hasRef = false;
    readonly #peer: () => MessagePort;

    constructor(peer: () => MessagePort) {
      super();
      this.#peer = peer;
    }

    postMessage(message: unknown, transfer?: Internal): void {
      const options = Array.isArray(transfer) ? { transfer } : transfer;
      this.#peer().#deliver(structuredClone(message, options));
    }

    close(callback?: () => void): void {
      if (typeof callback === 'function') this.once('close', callback);
      if (this.#isClosed) return;
      this[inbox].length = 0;
      for (const port of [this, this.#peer()] as MessagePort[]) {
        port.#isClosed = true;
        kernel.later(0, () => port.unref().emit('close'));
      }
    }

    start(): void {
      this.#isStarted = true;
      for (const _ of this[inbox]) this.#emitLater();
    }

    ref(): this {
      this.#hasRef = !this.#isClosed;
      kernel.keepAlive(this, this.#hasRef);
      return this;
    }

    unref(): this {
      this.#hasRef = false;
      kernel.keepAlive(this, false);
      return this;
    }

    hasRef(): boolean {
      return this.#hasRef;
    }

    #deliver(message: unknown): void {
      if (this.#isClosed) return;
      this[inbox].push({ message });
      if (this.#isStarted) this.#emitLater();
    }

    #emitLater(): void {
      kernel.later(0, () => {
        const entry = this.#isStarted && this[inbox].shift();
        if (entry) this.emit('message', entry.message);
      });
    }

    [events.kNewListener](count: number, type: string, ...rest: unknown[]): void {
      super[events.kNewListener](count, type, ...rest);
      if (type === 'message' && count === 1) this.ref().start();
    }

    [events.kRemoveListener](count: number, type: string): void {
      if (type === 'message' && count === 0) this.unref().#isStarted = false;
    }

    [events.kCreateEvent](data: unknown, type: string): Event {
      return type === 'message' ? new MessageEvent(type, { data }) : new Event(type);
    }
  }
  events.defineEventHandler(MessagePort.prototype, 'message');
  events.defineEventHandler(MessagePort.prototype, 'messageerror');
  class MessageChannel {
    readonly port1: MessagePort = new MessagePort(() => this.port2);
    readonly port2: MessagePort = new MessagePort(() => this.port1);
  }
  return { MessagePort, MessageChannel };
}

function defineBroadcastChannel(kernel: Kernel): unknown {
  const open = new Set<BroadcastChannel>();
  class BroadcastChannel extends EventTarget {
    readonly [inbox]: { message: unknown }[] = [];
    readonly name: string;

    constructor(name: unknown) {
      super();
      this.name = `${name}`;
      open.add(this);
      this.ref();
    }

    postMessage(message: unknown): void {
      if (!open.has(this)) {
        throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
      }
      for (const other of open) {
        if (other === this || other.name !== this.name) continue;
        other[inbox].push({ message: structuredClone(message) });
        kernel.later(0, () => {
          const entry = open.has(other) && other[inbox].shift();
          if (entry) other.dispatchEvent(new MessageEvent('message', { data: entry.message }));
        });
      }
    }

    close(): void {
      open.delete(this);
      this.unref();
    }

    ref(): this {
      kernel.keepAlive(this, open.has(this));
      return this;
    }

    unref(): this {
      kernel.keepAlive(this, false);
      return this;
    }
  }
  load('internal/event_target').defineEventHandler(BroadcastChannel.prototype, 'message');
  return BroadcastChannel;
}
