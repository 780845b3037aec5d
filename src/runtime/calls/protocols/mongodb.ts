// Parses MongoDB's wire protocol: OP_MSG, and the OP_QUERY of a handshake.

import type { CallError } from '../../abilities/points.ts';
import type { Rejection } from '../decoder.ts';
import {
  BSON,
  type BsonDocument,
  type BsonValue,
  int32,
  numberOf,
  readDocument,
  writeDocument,
} from './bson.ts';
import { describeCommand, needsPrimary, statusOf } from './mongodb-commands.ts';
import {
  type Call,
  createCall,
  giveUp,
  hasArrived,
  INJECTED,
  inImplicitTransaction,
  other,
  type Parser,
  readCString,
  reply,
  request,
  type Span,
} from './parser.ts';

const [OP_REPLY, OP_QUERY, OP_MSG] = [1, 2004, 2013];
const [CHECKSUM_PRESENT, MORE_TO_COME] = [1, 2];
const HEADER_BYTES = 16;
const ERROR_CODES = {
  LockTimeout: 24,
  WriteConflict: 112,
  NoSuchTransaction: 251,
  TransactionCommitted: 256,
  ExceededTimeLimit: 262,
  NotWritablePrimary: 10107,
  Interrupted: 11601,
} as const;
/** The Stable API. A server may require these, and all commands of a transaction must agree on them. */
const API_FIELDS: readonly string[] = ['apiVersion', 'apiStrict', 'apiDeprecationErrors'];
const TRANSACTION_FIELDS: readonly string[] = [
  'lsid',
  'txnNumber',
  'txnRetryCounter',
  'autocommit',
];

interface Message {
  readonly length: number;
  readonly id: number;
  readonly responseTo: number;
  readonly opcode: number;
  readonly hasMoreToCome: boolean;
  readonly document: BsonDocument;
}

interface Exchange {
  readonly call: Call;
  readonly isInTransaction: boolean;
  readonly isRetryable: boolean;
  injected?: { readonly error: CallError; readonly request: Buffer } | undefined;
}

export function startsMongo(data: Buffer): boolean | null {
  // The first message is short, and responds to none.
  if ([2, 3, 8, 9, 10, 11].some((index) => (data[index] ?? 0) !== 0)) return false;
  return data.length < HEADER_BYTES ? null : [OP_QUERY, OP_MSG].includes(data.readInt32LE(12));
}

export class MongoParser implements Parser {
  readonly #pending = new Map<number, Exchange>();

  caller(data: Buffer): Span | null {
    const message = readMessage(data);
    if (message === null) return null;
    const { length, id, opcode, document } = message;
    const name = describeCommand(document);
    if (name === null) return other(length);
    if (message.hasMoreToCome)
      return request(length, createCall('mongodb', name, { hasReply: false }));
    const isInTransaction = document.has('autocommit');
    const reject = (kind: CallError = 'transient'): Rejection => {
      exchange.injected = { error: kind, request: data.subarray(0, length) };
      return { toCallee: writeMessage(id, 0, substituteFor(document, isInTransaction)) };
    };
    const canFail =
      opcode === OP_MSG && /read|write|commit/.test(name.role) && !document.has('getMore');
    const named = isInTransaction ? inImplicitTransaction(name) : name;
    const call = createCall('mongodb', named, {
      reject: canFail ? reject : null,
      isInTransaction,
      canTurnReadOnly: needsPrimary(name),
    });
    const exchange: Exchange = { call, isInTransaction, isRetryable: document.has('txnNumber') };
    this.#pending.set(id, exchange);
    return request(length, call);
  }

  callee(data: Buffer): Span | null {
    const message = readMessage(data);
    if (message === null) return null;
    const { length, id, responseTo, document } = message;
    const exchange = this.#pending.get(responseTo);
    // A reply with moreToCome may be followed by others without end, so the first one counts.
    if (exchange === undefined) return other(length);
    const { call, injected } = exchange;
    if (injected !== undefined && exchange.isInTransaction && !endsTransaction(call, document)) {
      // After an error, the caller could commit the open transaction without this statement.
      exchange.injected = undefined;
      return { type: 'refusal', length, call, request: injected.request };
    }
    this.#pending.delete(responseTo);
    if (injected === undefined) return reply(length, call, statusOf(document));
    return {
      ...reply(length, call, 'error'),
      replacement: writeMessage(id, responseTo, errorFor(exchange, document)),
    };
  }
}

/** The command that the server receives instead of a rejected one. */
function substituteFor(command: BsonDocument, isInTransaction: boolean): Buffer {
  const kept = [...(isInTransaction ? TRANSACTION_FIELDS : []), ...API_FIELDS];
  return writeDocument({
    [isInTransaction ? 'abortTransaction' : 'ping']: 1,
    ...Object.fromEntries(kept.map((field) => [field, command.get(field)])),
    $db: 'admin',
  });
}

/** Whether the reply to `abortTransaction` shows that the transaction is no longer open. */
function endsTransaction({ role }: Call, abortReply: BsonDocument): boolean {
  const code = numberOf(abortReply.get('code'));
  return (
    numberOf(abortReply.get('ok')) === 1 ||
    code === ERROR_CODES.NoSuchTransaction ||
    (code === ERROR_CODES.TransactionCommitted && role === 'commit')
  );
}

function errorFor(
  { call, isInTransaction, isRetryable, injected }: Exchange,
  substituteReply: BsonDocument,
): Buffer {
  const error = (codeName: keyof typeof ERROR_CODES, errorLabels?: readonly string[]): Buffer =>
    writeDocument({
      ok: 0,
      errmsg: `${codeName} (${INJECTED})`,
      code: ERROR_CODES[codeName],
      codeName,
      errorLabels,
    });
  const [transient, retryable] = [['TransientTransactionError'], ['RetryableWriteError']];
  if (injected?.error === 'read-only') {
    if (isInTransaction) return error('NotWritablePrimary', transient);
    return error('NotWritablePrimary', isRetryable ? retryable : undefined);
  }
  if (!isInTransaction) return error('Interrupted');
  if (call.role !== 'commit')
    return error(call.role === 'write' ? 'WriteConflict' : 'LockTimeout', transient);
  // The abort fails if this commit repeats one that succeeded. The error must then leave that open.
  return numberOf(substituteReply.get('code')) === ERROR_CODES.TransactionCommitted
    ? error('ExceededTimeLimit', retryable)
    : error('NoSuchTransaction', transient);
}

function readMessage(data: Buffer): Message | null {
  if (data.length < HEADER_BYTES) return null;
  const [length, opcode] = [data.readInt32LE(0), data.readInt32LE(12)];
  if (length <= HEADER_BYTES || ![OP_REPLY, OP_QUERY, OP_MSG].includes(opcode))
    giveUp('compressed or obsolete');
  if (!hasArrived(data, length)) return null;
  const flags = opcode === OP_MSG ? data.readUInt32LE(HEADER_BYTES) : 0;
  const body = data.subarray(HEADER_BYTES + 4, flags & CHECKSUM_PRESENT ? length - 4 : length);
  const document =
    opcode === OP_MSG
      ? readSections(body)
      : readDocument(body.subarray(opcode === OP_QUERY ? readCString(body, 0)[1] + 8 : 16));
  return {
    length,
    id: data.readInt32LE(4),
    responseTo: data.readInt32LE(8),
    opcode,
    hasMoreToCome: (flags & MORE_TO_COME) !== 0,
    document,
  };
}

/** A document sequence becomes an array field that holds its first document. */
function readSections(body: Buffer): BsonDocument {
  let command: BsonDocument = new Map();
  const sequences = new Map<string, BsonValue>();
  for (let at = 0; at + 5 <= body.length;) {
    const section = body.subarray(at + 1, at + 1 + body.readUInt32LE(at + 1));
    if (body[at] === 0) command = readDocument(section);
    else {
      const [name, start] = readCString(section, 4);
      const size = start + 4 <= section.length ? section.readUInt32LE(start) : 0;
      const first = { type: BSON.document, bytes: section.subarray(start, start + size) };
      sequences.set(name, { type: BSON.array, bytes: writeDocument({ 0: first }) });
    }
    at += 1 + (section.length || giveUp('empty section'));
  }
  return new Map([...command, ...sequences]);
}

function writeMessage(id: number, responseTo: number, document: Buffer): Buffer {
  const header = [HEADER_BYTES + 5 + document.length, id, responseTo, OP_MSG, 0].map(int32);
  return Buffer.concat([...header, Buffer.of(0), document]);
}
