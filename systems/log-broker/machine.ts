// The replicated state machine: logs and groups, and sessions. A producer's session numbers what it
// sends, so that what is sent again is there once (Kafka's idempotent producer, KIP-98); that of a
// consumer ends when it is silent, and its logs go to others.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import { type LastCommand, Sessions, type SessionsState } from '../kv/sessions.ts';
import type { Lease } from '../replicated/lease-watch.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { SessionError } from '../replicated/session-error.ts';
import { type Offsets, Partitions, type PartitionsState } from './partitions.ts';

export type BrokerOperation =
  | { readonly f: 'send'; readonly key: string; readonly value: Json }
  | { readonly f: 'join'; readonly group: string; readonly keys: readonly string[] }
  | {
      readonly f: 'commit';
      readonly group: string;
      readonly generation: number;
      readonly offsets: Offsets;
    };

/** The data of a log entry. */
export type BrokerCommand =
  | { readonly kind: 'open-session'; readonly lengthMs?: number }
  | { readonly kind: 'keep-alive'; readonly session: number }
  | { readonly kind: 'end-session'; readonly session: number; readonly heard: number }
  | {
      readonly kind: 'operation';
      readonly session: number;
      readonly sequence: number;
      readonly operation: BrokerOperation;
    };

/** The body of a reply, without `in_reply_to`. */
export type BrokerResponse =
  | { readonly type: 'open_session_ok'; readonly session: number; readonly session_ms?: number }
  | { readonly type: 'keep_alive_ok' | 'end_session_ok' | 'commit_ok' }
  | { readonly type: 'send_ok'; readonly value: number }
  | { readonly type: 'join_ok'; readonly member: string }
  | { readonly type: 'error'; readonly code: number; readonly text: string };

export interface BrokerSettings {
  readonly sessionsMax: number;
  readonly retained: number;
  readonly bugs: ReadonlySet<string>;
}

type BrokerState = { readonly sessions: SessionsState; readonly partitions: PartitionsState };

export class BrokerMachine implements StateMachine {
  readonly partitions: Partitions;
  readonly #sessions: Sessions<BrokerResponse>;
  readonly #bugs: ReadonlySet<string>;
  /** Called when there may be a session that ends. */
  changed: () => void = () => undefined;

  constructor({ sessionsMax, retained, bugs }: BrokerSettings) {
    this.partitions = new Partitions(retained, bugs);
    this.#sessions = new Sessions(sessionsMax);
    this.#bugs = bugs;
  }

  get size(): number {
    return this.partitions.size + this.#sessions.size;
  }

  leases(): Generator<Lease> {
    return this.#sessions.leases();
  }

  apply(index: number, data: Json): BrokerResponse {
    const command = data as BrokerCommand;
    switch (command.kind) {
      case 'open-session': {
        const { lengthMs } = command;
        const forgotten = this.#sessions.open(index, lengthMs ?? null);
        if (forgotten !== null) this.partitions.leave(`${forgotten}`);
        if (lengthMs === undefined) return { type: 'open_session_ok', session: index };
        this.changed();
        return { type: 'open_session_ok', session: index, session_ms: lengthMs };
      }
      case 'keep-alive':
        return this.#sessions.use(command.session, index) === null
          ? unknownSession()
          : { type: 'keep_alive_ok' };
      case 'end-session': {
        const { session, heard } = command;
        if (this.#sessions.end(session, heard)) this.partitions.leave(`${session}`);
        return { type: 'end_session_ok' };
      }
      case 'operation': {
        const last = this.#sessions.use(command.session, index);
        return last === null ? unknownSession() : this.#once(command, last);
      }
    }
  }

  snapshot(): Json {
    const state: BrokerState = {
      sessions: this.#sessions.snapshot(),
      partitions: this.partitions.snapshot(),
    };
    return state;
  }

  restore(data: Json): void {
    const { sessions, partitions } = data as BrokerState;
    this.#sessions.restore(sessions);
    this.partitions.restore(partitions);
    this.changed();
  }

  /** What was done before is answered as it was then. */
  #once(
    { session, sequence, operation }: Extract<BrokerCommand, { readonly kind: 'operation' }>,
    last: LastCommand<BrokerResponse>,
  ): BrokerResponse {
    if (sequence < last.sequence) {
      return failure(SessionError.sequenceSuperseded, 'a later one was done');
    }
    const isKnown = sequence === last.sequence && last.response !== null;
    if (isKnown && !this.#bugs.has('sent-again')) return last.response as BrokerResponse;
    const response = this.#carryOut(operation, `${session}`);
    this.#sessions.record(session, sequence, response);
    return response;
  }

  #carryOut(operation: BrokerOperation, member: string): BrokerResponse {
    switch (operation.f) {
      case 'send':
        return {
          type: 'send_ok',
          value: this.partitions.append(operation.key, operation.value),
        };
      case 'join':
        if (operation.keys.length === 0) {
          const text = `group ${operation.group} cannot be joined without a log: name one in keys`;
          return failure(MaelstromError.malformedRequest, text);
        }
        this.partitions.join(operation.group, member, operation.keys);
        return { type: 'join_ok', member };
      case 'commit': {
        const { group, generation, offsets } = operation;
        return this.partitions.commit(group, generation, offsets)
          ? { type: 'commit_ok' }
          : failure(MaelstromError.preconditionFailed, 'its logs have gone to others');
      }
    }
  }
}

const unknownSession = (): BrokerResponse =>
  failure(SessionError.sessionUnknown, 'session is unknown or expired');

const failure = (code: number, text: string): BrokerResponse => ({ type: 'error', code, text });
