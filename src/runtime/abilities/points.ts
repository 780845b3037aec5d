// The ability to stop a system at each call and file operation. The runtime only stops and reports.
// The run names the points and chooses their faults (src/run/points).

import type { Clock } from '../../base/clock.ts';
import type { NodeId } from '../../node/types.ts';
import type { PowerFate } from '../faults.ts';

/** The caller's name in the calls of Ordeal's clients. No service can have it. */
export const CLIENT = '(client)';

export type Protocol =
  'http' | 'http2' | 'postgresql' | 'mysql' | 'redis' | 'mongodb' | 'amqp' | 'opaque';

/**
 * - `session`: sets up or tests a connection: a handshake, `SET`, `PING`, a bare prepare.
 * - `begin`, `commit`, `rollback`: delimit a transaction on this connection.
 * - `read`, `write`: everything else. A request that may have an effect is a `write`.
 * - `delivery`: the callee pushes a message, such as `basic.deliver`. It has no reply.
 */
export type CallRole = 'session' | 'begin' | 'commit' | 'rollback' | 'read' | 'write' | 'delivery';

/** A request, without its values. */
export interface CallRequest {
  readonly protocol: Protocol;
  /** At most 120 characters: `INSERT INTO charges`, `POST /orders/{id}`, `LPUSH jobs`. */
  readonly name: string;
  /** Set if earlier versions named its table differently. Saved plans may have this name. */
  readonly formerName?: string | undefined;
  /** A short hash that distinguishes statements of one name. No value enters it. May be empty. */
  readonly shape: string;
  readonly role: CallRole;
  /** Set for an SQL statement that may write tables which its name does not show. */
  readonly writesOthers?: true | undefined;
  readonly hasReply: boolean;
  /** Whether `HeldCall.fail` is possible. */
  readonly canFail: boolean;
  /** Whether a server that has become a replica would refuse it, and the decoder can imitate that. */
  readonly canTurnReadOnly?: boolean | undefined;
  /** Whether it has no lasting effect before a later `commit`. Absent if the decoder cannot know. */
  readonly isInTransaction?: boolean | undefined;
  /** Set if this message proposes TLS: PostgreSQL's request for it, or MySQL's greeting. */
  readonly tlsOfferBy?: 'caller' | 'callee' | undefined;
}

/** `empty`: no rows, nil or no message, as for a poll that found no work. */
export type ReplyStatus = 'ok' | 'empty' | 'error';

export type CallError = 'transient' | 'read-only';
export type ReplacedStatus = 500 | 504;

/** Hashes of the ids in an HTTP/1 write or its reply. */
export interface MessageIds {
  /** The idempotency key. */
  readonly key?: string;
  /** The others, by the name of their field. */
  readonly fields: Readonly<Record<string, string>>;
  /** The fields that name the kind of write, and those with a negative number. */
  readonly purpose?: string;
}

export interface CallReply {
  readonly ids?: MessageIds;
  readonly status: ReplyStatus;
  readonly requestIds: readonly string[];
  /** Set for a login that Ordeal has decrypted. */
  readonly isDecrypted?: true;
}

/** A request that the callee has not received. Later data on its connection waits behind it. */
export interface HeldCall extends CallRequest {
  /** `from` opened the connection, also for a delivery. */
  readonly from: NodeId;
  readonly to: NodeId;
  /** Unique among the connections of `from`. */
  readonly connection: number;
  /** Up to 20 results of `requestIdsIn`. They link a call to an action, and are never stored. */
  readonly requestIds: readonly string[];
  readonly ids?: MessageIds;
  /** Whether the caller sent it before an earlier request on its connection was answered. */
  readonly isPipelined: boolean;
  /** With `tlsOfferBy`: the login may need TLS, and the tap can decrypt it. */
  readonly canDecrypt?: boolean | undefined;
  /** False once either end has closed the connection. */
  isOpen(): boolean;
  /**
   * Delivers the request. Calls back once: when the callee has finished its reply, or with null if
   * the connection ended first. Without `hasReply`, it calls back with `ok` after the delivery.
   * With `holdsReply`, the caller receives none of the reply until `release`. A held reply that has
   * begun and does not end, such as a stream, is reported as `ok`.
   */
  send(holdsReply: boolean, onReply: (reply: CallReply | null) => void): void;
  release(): void;
  /** Discards the held request or reply, and resets both ends. */
  reset(): void;
  /** While on, the callee does not learn that the caller has closed the connection. */
  delayClose(isOn: boolean): void;
  /** Like `reset`, but with FIN. With `status`, the caller first receives that HTTP/1 error. */
  close(status?: ReplacedStatus): void;
  /**
   * Instead of `send`: the request has no effect, and the caller gets an error (default: transient).
   * If the callee refuses to abort the request's transaction, the request is delivered after all,
   * and `onRefusal` is called.
   */
  fail(error?: CallError, onRefusal?: () => void): void;
  /**
   * Instead of `send`, with `tlsOfferBy`: the caller sees a server without TLS, or with `decrypt`
   * Ordeal's certificate. Calls back with `ok` once both ends have accepted that.
   */
  declineTls(onLogin: (login: CallReply | null) => void, decrypt?: boolean): void;
}

export type FileOperationName =
  | 'create'
  | 'write'
  | 'truncate'
  | 'allocate'
  | 'sync'
  | 'sync-directory'
  | 'rename'
  | 'link'
  | 'remove'
  | 'mkdir'
  | 'rmdir';

export interface FileOperation {
  readonly node: NodeId;
  readonly name: FileOperationName;
  /** The same in every run. */
  readonly path: string;
  /** The new path of a rename or link. */
  readonly target?: string;
  /** Whether the file has any content. */
  readonly hasData: boolean;
  /** Whether a power loss could undo anything on the node's volumes. */
  readonly hasUnsynced: boolean;
  /** Set if nothing can tear: no data is unsynced, or this syncs an append within one block. */
  readonly isAtomic?: boolean;
  /** Whether another service can write to this volume. */
  readonly isShared?: boolean;
}

/** Writes and syncs of existing content, which a server performs for almost every request. */
export function isRoutine({ name, hasData }: Pick<FileOperation, 'name' | 'hasData'>): boolean {
  return hasData && (name === 'write' || name === 'sync');
}

/**
 * - `stop`: neither this operation nor a later one of the node takes effect or returns.
 *   A kill must follow.
 * - `fail`: a sync returns EIO and, as in Linux, its pages count as clean.
 */
export type FileDecision = 'pass' | 'stop' | 'fail';

/** Works on nodes, helpers and jobs, also while the cluster is starting. */
export interface PointControl {
  readonly clock: Clock;
  /** With `power`, unsynced data is lost too. The exit is not reported. */
  kill(service: NodeId, power?: PowerFate): Promise<void>;
  /** Does nothing to a service that runs. */
  restart(service: NodeId): Promise<void>;
}

/** In a simulation, `file` runs inside a process's turn, so it may only take notes and set timers. */
export interface PointGate<Exit> {
  /** Called once, before the first service starts. */
  attach(control: PointControl): void;
  /** Gets each exit first. If it returns true, it restarts the service, and the exit is not reported. */
  absorbs(exit: Exit): boolean;
  /** Whether it has injected a fault yet. */
  hasInjected?(): boolean;
  /** Needs `break-exchanges`. A reply is reported before its caller's next request. */
  readonly call?: ((call: HeldCall) => void) | undefined;
  /** Needs `file-faults`. Called before each operation that changes a volume. */
  readonly file?: ((operation: FileOperation) => FileDecision) | undefined;
  /** Delays an operation that `file` has passed, but not the node's other ones. A simulation ignores it. */
  readonly holdFile?: (operation: FileOperation) => Promise<void> | undefined;
  /** `file` need not be called for other services than these. Default: all. */
  readonly fileServices?: readonly NodeId[];
  /** `file` need not be called for the operations that `isRoutine` accepts. */
  readonly ignoresRoutine?: boolean;
}

/** A commit may be sent together with the last statements of its transaction. */
export function mayWrite({ role, name }: HeldCall): boolean {
  return role === 'write' || (role === 'commit' && name.includes('; '));
}
