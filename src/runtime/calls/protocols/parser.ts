// The interface of one protocol's parser. It only measures and labels messages: stream-decoder.ts
// owns the bytes, so a parser cannot lose any.

import type { CallRequest, Protocol, ReplyStatus } from '../../abilities/points.ts';
import type { DecodedCall } from '../decoder.ts';
import { NAME_LENGTH_MAX } from './names.ts';

export type Side = 'caller' | 'callee';

/** A parser sees at most this many bytes at once. A longer request is named by its start. */
export const WINDOW_BYTES: number = 1024 * 1024;
/** Appears in injected errors, and in the callee's log if it records the substitute request. */
export const INJECTED = 'injected by Ordeal';
export const NO_BYTES: Buffer = Buffer.alloc(0);

const REMEMBERED_MAX = 10_000;

export type Label = Pick<CallRequest, 'name' | 'formerName' | 'shape' | 'role' | 'writesOthers'>;

export interface Call extends DecodedCall {
  canFail: boolean;
  canTurnReadOnly: boolean;
  isInTransaction: boolean | undefined;
  tlsOfferBy?: Side | undefined;
  substitute?: Buffer;
  compressedText?: () => string;
}

export interface CallOptions extends Pick<CallRequest, 'canTurnReadOnly' | 'isInTransaction'> {
  readonly hasReply?: boolean;
  readonly reject?: Call['reject'] | null;
}

/** The next `length` bytes, which need not all have arrived. */
export type Span = {
  readonly length: number;
  /** Passed on instead of them. */
  readonly replacement?: Buffer | undefined;
} & (
  | { readonly type: 'request'; readonly call: Call }
  | { readonly type: 'reply'; readonly call: Call; readonly status?: ReplyStatus | undefined }
  | { readonly type: 'refusal'; readonly call: Call; readonly request: Buffer }
  | { readonly type: 'tls'; readonly handshakeAt: number }
  | { readonly type: 'other' }
);

/**
 * Each method gets the bytes that no span has covered yet, and returns null if it needs more. If it
 * throws, for example by reading past the end of a message, the rest of the connection is opaque.
 */
export type Parser = Readonly<Record<Side, (data: Buffer) => Span | readonly Span[] | null>>;

export function giveUp(reason: string): never {
  throw new Error(`cannot decode the connection: ${reason}`);
}

export function createCall(
  protocol: Protocol,
  { name, formerName, shape, role, writesOthers }: Label,
  options: CallOptions = {},
): Call {
  const canFail = typeof options.reject === 'function';
  return {
    protocol,
    name: name.slice(0, NAME_LENGTH_MAX),
    ...(formerName && { formerName: formerName.slice(0, NAME_LENGTH_MAX) }),
    shape,
    role,
    ...(writesOthers && { writesOthers }),
    hasReply: options.hasReply ?? role !== 'delivery',
    canFail,
    canTurnReadOnly: canFail && options.canTurnReadOnly === true,
    isInTransaction: options.isInTransaction && (role === 'read' || role === 'write'),
    reject: options.reject ?? (() => ({ closes: true })),
  };
}

export function label(role: Label['role'], ...words: readonly string[]): Label {
  return { name: words.filter((word) => word !== '').join(' '), shape: '', role };
}

export function renamed(current: Label, formerName: string): Label {
  return formerName === current.name ? current : { ...current, formerName };
}

/** Distinguishes a statement in a transaction that has no `BEGIN` from the same one outside. */
export function inImplicitTransaction(name: Label): Label {
  return name.role === 'read' || name.role === 'write'
    ? { ...name, shape: `${name.shape}t` }
    : name;
}

export const CONNECT: Label = label('session', 'connect');

export function offerTls(protocol: Protocol, tlsOfferBy: Side, declineTls: () => Buffer): Call {
  return { ...createCall(protocol, CONNECT), tlsOfferBy, declineTls };
}

export function request(length: number, call: Call): Span {
  return { type: 'request', length, call };
}

export function reply(length: number, call: Call | undefined, status?: ReplyStatus): Span {
  return call === undefined ? other(length) : { type: 'reply', length, call, status };
}

export function other(length: number): Span {
  return { type: 'other', length };
}

/** Whether the first `length` bytes have arrived, or as many of them as fit the window. */
export function hasArrived(data: Buffer, length: number): boolean {
  return data.length >= Math.min(length, WINDOW_BYTES);
}

/** The text up to a zero byte or the end, and the offset after it. */
export function readCString(data: Buffer, start: number): [text: string, next: number] {
  const zero = data.indexOf(0, start);
  const end = zero < 0 ? data.length : zero;
  return [data.toString('latin1', start, end), end + 1];
}

/** Like `map.set`, but forgets the oldest entry of a full map. */
export function remember<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > REMEMBERED_MAX) map.delete(map.keys().next().value as Key);
}
