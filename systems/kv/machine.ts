// The replicated state machine: string keys, JSON values, ephemeral nodes below keys, and client
// sessions through which a retried command takes effect once. Pure: the state depends on nothing
// but the commands and their places in the log.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Lease } from '../replicated/lease-watch.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { SessionError } from '../replicated/session-error.ts';
import { type EphemeralNode, EphemeralNodes, type EphemeralState } from './ephemeral-nodes.ts';
import { sameJson } from './same-json.ts';
import { type LastCommand, Sessions, type SessionsState } from './sessions.ts';

/** What is done to one key. `cas` from null expects the key to be absent. */
export type KvOperation =
  | { readonly f: 'write'; readonly key: string; readonly value: Json }
  | { readonly f: 'cas'; readonly key: string; readonly from: Json; readonly to: Json }
  | { readonly f: 'append'; readonly key: string; readonly value: Json }
  | { readonly f: 'delete'; readonly key: string }
  /** Makes an ephemeral node below the key, removes it, and lists those that are there. */
  | { readonly f: 'create' | 'remove'; readonly key: string; readonly value: string }
  | { readonly f: 'list'; readonly key: string };

/** The data of a log entry. */
export type KvCommand =
  /** With a timeout the session lives for so long without a sign of life, and else for good. */
  | { readonly kind: 'open-session'; readonly lengthMs?: number }
  | { readonly kind: 'keep-alive'; readonly session: number }
  /** `heard` is the place of the last sign of life that whoever proposes this knows of. */
  | { readonly kind: 'end-session'; readonly session: number; readonly heard: number }
  | {
      readonly kind: 'operation';
      readonly session: number;
      readonly sequence: number;
      readonly operation: KvOperation;
    };

type SessionCommand = Extract<KvCommand, { readonly kind: 'operation' }>;

/** The body of a reply, without `in_reply_to`. */
export type KvResponse =
  | { readonly type: 'write_ok' | 'cas_ok' | 'append_ok' | 'delete_ok' }
  | {
      readonly type: 'create_ok' | 'remove_ok' | 'list_ok';
      readonly nodes: readonly EphemeralNode[];
    }
  | { readonly type: 'open_session_ok'; readonly session: number; readonly session_ms?: number }
  | { readonly type: 'keep_alive_ok' | 'end_session_ok' }
  | { readonly type: 'error'; readonly code: number; readonly text: string };

export interface KvSettings {
  /** Sessions remembered; the one unused for longest goes first. */
  readonly sessionsMax: number;
  readonly bugs: ReadonlySet<string>;
}

type KvState = {
  readonly entries: readonly (readonly [string, Json])[];
  readonly sessions: SessionsState;
  /** Absent where there are none. */
  readonly nodes?: EphemeralState;
};

export class KvMachine implements StateMachine {
  readonly #bugs: ReadonlySet<string>;
  readonly #sessions: Sessions<KvResponse>;
  readonly #nodes = new EphemeralNodes();
  #values = new Map<string, Json>();
  /** Called when something may have changed that somebody waits for. */
  changed: () => void = () => undefined;
  /** Called when there may be a new session that can end. */
  leased: () => void = () => undefined;

  constructor(settings: KvSettings) {
    this.#bugs = settings.bugs;
    this.#sessions = new Sessions(settings.sessionsMax);
  }

  get size(): number {
    return this.#values.size + this.#sessions.size + this.#nodes.size;
  }

  /** The value of a key; null where it is absent. */
  read(key: string): Json {
    return this.#values.get(key) ?? null;
  }

  /** The ephemeral nodes below a key. */
  nodes(key: string): readonly EphemeralNode[] {
    return this.#nodes.below(key);
  }

  /** An ephemeral node whose session has ended; there must be none. */
  get orphan(): EphemeralNode | undefined {
    const nodes = this.#nodes.snapshot().flatMap(([, below]) => below);
    return nodes.find(({ session }) => !this.#sessions.has(session));
  }

  /** The sessions that end when their client is silent for too long. */
  leases(): Generator<Lease> {
    return this.#sessions.leases();
  }

  apply(index: number, data: Json): KvResponse {
    const command = data as KvCommand;
    switch (command.kind) {
      case 'open-session':
        return this.#openSession(index, command.lengthMs);
      case 'keep-alive':
        return this.#use(command.session, index) === null
          ? unknownSession()
          : { type: 'keep_alive_ok' };
      case 'end-session':
        if (this.#sessions.end(command.session, command.heard)) this.#forget(command.session);
        return { type: 'end_session_ok' };
      case 'operation':
        return this.#applyOnce(index, command);
    }
  }

  snapshot(): Json {
    const state: KvState = { entries: [...this.#values], sessions: this.#sessions.snapshot() };
    if (this.#nodes.size === 0 || this.#bugs.has('nodes-not-kept')) return state;
    return { ...state, nodes: this.#nodes.snapshot() };
  }

  restore(data: Json): void {
    const state = data as KvState;
    this.#values = new Map(state.entries);
    this.#sessions.restore(state.sessions);
    this.#nodes.restore(state.nodes ?? []);
    this.changed();
    this.leased();
  }

  #openSession(index: number, lengthMs?: number): KvResponse {
    const forgotten = this.#sessions.open(index, lengthMs ?? null);
    if (forgotten !== null) this.#forget(forgotten);
    if (lengthMs === undefined) return { type: 'open_session_ok', session: index };
    this.changed();
    this.leased();
    return { type: 'open_session_ok', session: index, session_ms: lengthMs };
  }

  /** Every command of a session is a sign of life. */
  #use(session: number, index: number): LastCommand<KvResponse> | null {
    return this.#sessions.use(session, this.#bugs.has('deaf-to-signs') ? session : index);
  }

  /** With a session end its nodes. */
  #forget(session: number): void {
    this.#nodes.endSession(session);
    this.changed();
  }

  /** Dissertation 6.3: a command that was carried out before gets the response it got then. */
  #applyOnce(index: number, { session, sequence, operation }: SessionCommand): KvResponse {
    const last = this.#use(session, index);
    if (last === null) return unknownSession();
    if (sequence < last.sequence)
      return error(SessionError.sequenceSuperseded, 'sequence superseded');
    if (sequence === last.sequence && last.response !== null && !this.#bugs.has('no-dedup'))
      return last.response;
    const response = this.#carryOut(operation, index, session);
    this.#sessions.record(session, sequence, response);
    return response;
  }

  #carryOut(operation: KvOperation, place: number, session: number): KvResponse {
    const { key } = operation;
    switch (operation.f) {
      case 'write':
        this.#put(key, operation.value);
        return { type: 'write_ok' };
      case 'cas': {
        const current = this.read(key);
        if (!sameJson(current, operation.from)) {
          return error(MaelstromError.preconditionFailed, `current value of ${key} is another`);
        }
        this.#put(key, operation.to);
        return { type: 'cas_ok' };
      }
      case 'append': {
        const current = this.read(key) ?? [];
        if (!Array.isArray(current)) {
          return error(MaelstromError.preconditionFailed, `value of ${key} is not a list`);
        }
        this.#put(key, [...(current as readonly Json[]), operation.value]);
        return { type: 'append_ok' };
      }
      case 'delete':
        this.#values.delete(key);
        return { type: 'delete_ok' };
      case 'create':
        this.#nodes.create(key, { place, name: operation.value, session });
        return { type: 'create_ok', nodes: this.#nodes.below(key) };
      case 'remove':
        if (!this.#nodes.remove(key, operation.value)) {
          return error(MaelstromError.keyDoesNotExist, `${key} has no node ${operation.value}`);
        }
        this.changed();
        return { type: 'remove_ok', nodes: this.#nodes.below(key) };
      case 'list':
        return { type: 'list_ok', nodes: this.#nodes.below(key) };
    }
  }

  /** Null is what an absent key reads as, so writing null and deleting are the same. */
  #put(key: string, value: Json): void {
    if (value === null) this.#values.delete(key);
    else this.#values.set(key, value);
    this.changed();
  }
}

function unknownSession(): KvResponse {
  return error(SessionError.sessionUnknown, 'session is unknown or expired');
}

function error(code: number, text: string): KvResponse {
  return { type: 'error', code, text };
}
