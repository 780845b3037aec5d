// Connects the taps in a sandbox to the gate in the harness. Only the calls' metadata travels.

import type { CallError, CallReply, HeldCall, ReplacedStatus } from '../abilities/points.ts';
import type { CallLink } from './call-tap.ts';
import { remember } from './protocols/parser.ts';

/** `to` is the callee's address. The harness knows the names of both ends. */
export type RelayedCall = Omit<HeldCall, 'from'>;

export type CallEvent =
  | { readonly id: number; readonly call: Omit<RelayedCall, Decision['method'] | 'isOpen'> }
  | { readonly id: number; readonly reply: CallReply | null }
  /** The latest `fail` on this connection was refused. */
  | { readonly refused: number }
  | { readonly opened: number }
  | { readonly ended: number };

type Decision =
  | { readonly method: 'send'; readonly holdsReply: boolean }
  | { readonly method: 'release' | 'reset' }
  | { readonly method: 'declineTls'; readonly decrypt: boolean | undefined }
  | { readonly method: 'delayClose'; readonly isOn: boolean }
  | { readonly method: 'close'; readonly status: ReplacedStatus | undefined }
  | { readonly method: 'fail'; readonly error: CallError | undefined };

export type CallCommand = Decision & { readonly connection: number; readonly id: number };

interface OpenConnection {
  /** The calls whose request or reply is held. */
  readonly held: Map<number, HeldCall>;
  /** Any call can end its connection, so other finished calls need not be kept. */
  latest?: HeldCall;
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
    const ending = (): void => {
      if (open.latest !== undefined) this.#report({ ended: connection });
    };
    return {
      from: 'here',
      to: host,
      connection,
      call: (call) => {
        const id = ++this.#calls;
        open.held.set(id, call);
        if (open.latest === undefined && call.isOpen()) this.#report({ opened: connection });
        open.latest = call;
        this.#report({ id, call });
      },
      ending,
      closed: () => {
        ending();
        this.#open.delete(connection);
      },
    };
  }

  perform(command: CallCommand): void {
    const { connection, id, method } = command;
    const holdsReply = method === 'send' && command.holdsReply;
    const open = this.#open.get(connection);
    if (method === 'delayClose') return void open?.latest?.delayClose(command.isOn);
    const call = open?.held.get(id);
    if (!(holdsReply && call?.hasReply)) open?.held.delete(id);
    if (method === 'reset') open?.latest?.reset();
    else if (method === 'close') (call ?? open?.latest)?.close(command.status);
    else if (method === 'fail')
      call?.fail(command.error, () => this.#report({ refused: connection }));
    else if (method === 'release') call?.release();
    else if (call === undefined) this.#report({ id, reply: null });
    else if (method === 'declineTls')
      call.declineTls((reply) => this.#report({ id, reply }), command.decrypt);
    else call.send(holdsReply, (reply) => this.#report({ id, reply }));
  }
}

/** The harness's side. */
export class RemoteCalls {
  readonly #onCall: (call: RelayedCall) => void;
  readonly #command: (command: CallCommand) => void;
  readonly #awaited = new Map<number, (reply: CallReply | null) => void>();
  readonly #open = new Set<number>();
  /** By connection. */
  readonly #onRefusal = new Map<number, (() => void) | undefined>();
  #isClosed = false;

  constructor(
    onCall: (call: RelayedCall) => void,
    command: (commands: readonly CallCommand[]) => void,
  ) {
    this.#onCall = onCall;
    this.#command = batched(command);
  }

  receive(event: CallEvent): void {
    if ('opened' in event) return void this.#open.add(event.opened);
    if ('ended' in event) return void this.#open.delete(event.ended);
    if ('refused' in event) return void this.#onRefusal.get(event.refused)?.();
    const { id } = event;
    if ('reply' in event) {
      const onReply = this.#awaited.get(id);
      this.#awaited.delete(id);
      onReply?.(event.reply);
      return;
    }
    const { connection } = event.call;
    const command = (decision: Decision): void => this.#command({ connection, id, ...decision });
    let isSent = false;
    const deliver = (decision: Decision, onReply: (reply: CallReply | null) => void): void => {
      if (this.#isClosed || isSent) return void onReply(null);
      isSent = true;
      this.#awaited.set(id, onReply);
      command(decision);
    };
    this.#onCall({
      ...event.call,
      isOpen: () => this.#open.has(connection),
      send: (holdsReply, onReply) => deliver({ method: 'send', holdsReply }, onReply),
      declineTls: (onLogin, decrypt) => deliver({ method: 'declineTls', decrypt }, onLogin),
      release: () => {
        if (isSent) command({ method: 'release' });
      },
      reset: () => command({ method: 'reset' }),
      delayClose: (isOn) => command({ method: 'delayClose', isOn }),
      close: (status) => command({ method: 'close', status }),
      fail: (error, onRefusal) => {
        if (isSent) return;
        remember(this.#onRefusal, connection, onRefusal);
        command({ method: 'fail', error });
      },
    });
  }

  /** The sandbox is gone, and its connections with it. */
  close(): void {
    this.#isClosed = true;
    this.#open.clear();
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
