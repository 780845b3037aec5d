// Connects the taps in a sandbox to the gate in the harness. Only the calls' metadata travels.

import type { CallReply, HeldCall } from '../abilities/points.ts';
import type { CallLink } from './call-tap.ts';

/** `to` is the callee's address. The harness knows the names of both ends. */
export type RelayedCall = Omit<HeldCall, 'from'>;

export type CallEvent =
  | { readonly id: number; readonly call: Omit<RelayedCall, CallCommand['method']> }
  | { readonly id: number; readonly reply: CallReply | null };

export interface CallCommand {
  readonly connection: number;
  readonly id: number;
  readonly method: 'send' | 'release' | 'reset' | 'fail';
  readonly holdsReply: boolean;
}

interface OpenConnection {
  /** The calls whose request or reply is held. */
  readonly held: Map<number, HeldCall>;
  /** A reset is the same for all calls of a connection, so finished calls need not be kept. */
  reset?: () => void;
}

/** The sandbox's side. */
export class CallReporter {
  readonly #report: (event: CallEvent) => void;
  readonly #open = new Map<number, OpenConnection>();
  #connections = 0;
  #calls = 0;

  constructor(report: (events: readonly CallEvent[]) => void) {
    this.#report = batched(report);
  }

  /** For a new connection to `host`. */
  linkTo(host: string): CallLink {
    const connection = ++this.#connections;
    const open: OpenConnection = { held: new Map() };
    this.#open.set(connection, open);
    return {
      from: 'here',
      to: host,
      connection,
      call: (call) => {
        const id = ++this.#calls;
        open.held.set(id, call);
        open.reset = call.reset;
        this.#report({ id, call });
      },
      closed: () => void this.#open.delete(connection),
    };
  }

  perform({ connection, id, method, holdsReply }: CallCommand): void {
    const open = this.#open.get(connection);
    const call = open?.held.get(id);
    if (!(holdsReply && call?.hasReply)) open?.held.delete(id);
    if (method === 'reset') open?.reset?.();
    else if (method !== 'send') call?.[method]();
    else if (call === undefined) this.#report({ id, reply: null });
    else call.send(holdsReply, (reply) => this.#report({ id, reply }));
  }
}

/** The harness's side. */
export class RemoteCalls {
  readonly #onCall: (call: RelayedCall) => void;
  readonly #command: (command: CallCommand) => void;
  readonly #awaited = new Map<number, (reply: CallReply | null) => void>();
  #isClosed = false;

  constructor(
    onCall: (call: RelayedCall) => void,
    command: (commands: readonly CallCommand[]) => void,
  ) {
    this.#onCall = onCall;
    this.#command = batched(command);
  }

  receive(event: CallEvent): void {
    const { id } = event;
    if ('reply' in event) {
      const onReply = this.#awaited.get(id);
      this.#awaited.delete(id);
      onReply?.(event.reply);
      return;
    }
    const command = (method: CallCommand['method'], holdsReply = false): void =>
      this.#command({ connection: event.call.connection, id, method, holdsReply });
    let isSent = false;
    this.#onCall({
      ...event.call,
      send: (holdsReply, onReply) => {
        if (this.#isClosed || isSent) return onReply(null);
        isSent = true;
        this.#awaited.set(id, onReply);
        command('send', holdsReply);
      },
      release: () => {
        if (isSent) command('release');
      },
      reset: () => command('reset'),
      fail: () => {
        if (!isSent) command('fail');
      },
    });
  }

  /** The sandbox is gone, and its connections with it. */
  close(): void {
    this.#isClosed = true;
    for (const id of this.#awaited.keys()) this.receive({ id, reply: null });
  }
}

/** Joins the items of one turn into one message, without waiting for a timer. */
function batched<Item>(send: (items: readonly Item[]) => void): (item: Item) => void {
  const items: Item[] = [];
  return (item) => {
    if (items.push(item) === 1) queueMicrotask(() => send(items.splice(0)));
  };
}
