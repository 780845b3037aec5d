// Parses the client/server protocol of MySQL and MariaDB.

import type { CallError } from '../../abilities/points.ts';
import type { Rejection } from '../decoder.ts';
import {
  findBinding,
  INTERRUPTED,
  LOCK_WAIT_TIMEOUT,
  packet,
  READ_ONLY,
  skipAttributes,
} from './mysql-packets.ts';
import {
  loginStatus,
  type MysqlSession,
  type ReplyReader,
  readAuthentication,
  readOnePacket,
  readPrepared,
  readResults,
  readRows,
} from './mysql-replies.ts';
import {
  type Call,
  type CallOptions,
  CONNECT,
  createCall,
  giveUp,
  hasArrived,
  inImplicitTransaction,
  type Label,
  label,
  offerTls,
  other,
  type Parser,
  readCString,
  remember,
  reply,
  request,
  type Side,
  type Span,
} from './parser.ts';
import {
  combine,
  describePrepared,
  describeSql,
  isFallible,
  type Statement,
  UNKNOWN_STATEMENT,
} from './sql.ts';
import type { SqlDialect } from './sql-tokens.ts';

const COMMAND = {
  quit: 0x01,
  query: 0x03,
  fieldList: 0x04,
  ping: 0x0e,
  changeUser: 0x11,
  prepare: 0x16,
  execute: 0x17,
  longData: 0x18,
  close: 0x19,
  reset: 0x1a,
  fetch: 0x1c,
  resetConnection: 0x1f,
  bulkExecute: 0xfa,
} as const;
/** The commands whose reply is one packet. */
const SESSION_COMMANDS: ReadonlyMap<number, string> = new Map([
  [0x02, 'USE'],
  [0x09, 'statistics'],
  [0x0c, 'kill'],
  [COMMAND.ping, 'PING'],
  [COMMAND.reset, 'reset'],
  [0x1b, 'SET'],
]);
const CAPABILITY = {
  zlib: 1 << 5,
  protocol41: 1 << 9,
  tls: 1 << 11,
  deprecateEof: 1 << 24,
  zstd: 1 << 26,
  queryAttributes: 1 << 27,
} as const;
const [IN_TRANSACTION, AUTOCOMMIT, NO_BACKSLASH_ESCAPES] = [0x01, 0x02, 0x200];
/** A packet of this length continues in the next one. */
const PACKET_BYTES_MAX = 4 + 0xffffff;
/** MariaDB's id for the statement that was prepared last. */
const LAST_STATEMENT = 0xffffffff;
/** MariaDB reports progress as an error with code 0xffff. */
const PROGRESS: Buffer = Buffer.of(0xff, 0xff, 0xff);
/** MySQL 8's login methods. By default, its own clients refuse them without TLS. */
const NEEDS_TLS = /\0(caching_sha2|sha256)_password/;
const DEADLOCK_CODE = 1213;
/** These commit an open transaction even if they fail. */
const COMMITS_FIRST = /^(CREATE|ALTER|DROP|RENAME|TRUNCATE|LOCK)/;

interface Prepared {
  readonly statement: Statement;
  parameters: number;
  /** The parameter types of a rejected execution. Many clients send them only once. */
  unsentBinding: Buffer | null;
}

interface Exchange {
  readonly call: Call;
  readonly reader: ReplyReader;
  error?: Buffer;
}

export function startsMysql(data: Buffer): boolean | null {
  // A short packet with sequence number 0, protocol version 10, and then the server's version.
  const isMatch = [0, 0, 0, 10].every((byte, index) => (data[index + 1] ?? byte) === byte);
  return isMatch && (data.length < 6 ? null : /\d/.test(data.toString('latin1', 5, 6)));
}

export class MysqlParser implements Parser {
  readonly #pending: Exchange[] = [];
  readonly #statements = new Map<number, Prepared>();
  readonly #session: MysqlSession = { omitsEof: false, flags: AUTOCOMMIT, isUploading: false };
  readonly #isContinued: Record<Side, boolean> = { caller: false, callee: false };
  #offered: number | null = null;
  /** A greeting that offers TLS, until the login ends. */
  #greeting: Call | undefined;
  /** The tap decrypts the connection if the caller's next packet requests TLS. */
  #mayStartTls = false;
  #hasNegotiated = false;
  #hasAttributes = false;

  caller(data: Buffer): Span | null {
    const length = lengthOf(data);
    if (length === null) return null;
    if (this.#continues('caller', length)) return other(length);
    const [body, session] = [data.subarray(4, length), this.#session];
    const startsTls = this.#mayStartTls && body.readUInt32LE(0) & CAPABILITY.tls;
    this.#mayStartTls = false;
    if (startsTls) return { type: 'tls', length: data.length, handshakeAt: length };
    if (!this.#hasNegotiated) this.#negotiate(body.readUInt32LE(0));
    if (session.isUploading) {
      if (body.length > 0) return other(length);
      session.isUploading = false;
      return this.#expect(length, label('write', 'LOAD (end)'), readResults(session, true));
    }
    if (data[3] !== 0 || body[0] === COMMAND.changeUser)
      return this.#expect(length, CONNECT, readAuthentication(session));
    return this.#readCommand(length, body);
  }

  callee(data: Buffer): Span | Span[] | null {
    const length = lengthOf(data);
    if (length === null) return null;
    const body = data.subarray(4, length);
    if (this.#offered === null) return this.#readGreeting(data.subarray(0, length));
    const [span, greeting] = [this.#readReply(length, body), this.#greeting];
    const login = greeting && loginStatus(body);
    if (!login) return span;
    this.#greeting = undefined;
    // mysql2 leaves a connection open if it lacks TLS, until the server reports a timeout.
    return [span, reply(0, greeting, this.#hasNegotiated ? login : 'error')];
  }

  #readReply(length: number, body: Buffer): Span {
    const [exchange] = this.#pending;
    if (
      this.#continues('callee', length) ||
      exchange === undefined ||
      body.subarray(0, 3).equals(PROGRESS)
    )
      return reply(length, exchange?.call);
    const { call, reader, error } = exchange;
    const status = error === undefined ? reader.next(body).value : 'error';
    if (!status) return reply(length, call);
    this.#pending.shift();
    // An error has no status flags.
    if (status === 'error') {
      const isDeadlock = error === undefined && body.readUInt16LE(1) === DEADLOCK_CODE;
      if (isDeadlock || call.role === 'commit' || COMMITS_FIRST.test(call.name))
        this.#session.flags &= ~IN_TRANSACTION;
    }
    return { ...reply(length, call, status), replacement: error };
  }

  #readGreeting(bytes: Buffer): Span {
    const at = readCString(bytes, 5)[1] + 13;
    const offered = bytes.readUInt16LE(at) | (bytes.readUInt16LE(at + 5) << 16);
    this.#offered = offered;
    if (!(offered & CAPABILITY.tls)) return other(bytes.length);
    const plain = Buffer.from(bytes);
    plain.writeUInt16LE(bytes.readUInt16LE(at) & ~CAPABILITY.tls, at);
    const decryptTls = (): void => {
      this.#mayStartTls = true;
      this.#offered = offered & ~CAPABILITY.tls;
    };
    this.#greeting = {
      ...offerTls('mysql', 'callee', () => plain),
      ...(NEEDS_TLS.test(bytes.toString('latin1')) && { decryptTls }),
    };
    return request(bytes.length, this.#greeting);
  }

  #continues(from: Side, length: number): boolean {
    const isContinued = this.#isContinued[from];
    this.#isContinued[from] = length === PACKET_BYTES_MAX;
    return isContinued;
  }

  #negotiate(requested: number): void {
    const agreed = requested & (this.#offered ?? 0);
    if (agreed & (CAPABILITY.tls | CAPABILITY.zlib | CAPABILITY.zstd))
      giveUp('encrypted or compressed');
    if (!(agreed & CAPABILITY.protocol41)) giveUp('obsolete protocol');
    this.#hasNegotiated = true;
    this.#hasAttributes = (agreed & CAPABILITY.queryAttributes) !== 0;
    this.#session.omitsEof = (agreed & CAPABILITY.deprecateEof) !== 0;
  }

  #readCommand(length: number, body: Buffer): Span {
    const command = body.readUInt8(0);
    switch (command) {
      case COMMAND.query: {
        const text = body.toString('latin1', this.#hasAttributes ? skipAttributes(body) : 1);
        return this.#run(length, describeSql(text, this.#dialect), () => Buffer.of(COMMAND.ping));
      }
      case COMMAND.prepare:
        return this.#prepare(length, body);
      case COMMAND.execute:
      case COMMAND.bulkExecute:
        return this.#execute(length, body);
      case COMMAND.fetch:
        return this.#expect(length, label('read', 'FETCH'), readRows(this.#session));
      case COMMAND.fieldList:
        return this.#expect(length, label('session', 'describe'), readRows(this.#session));
      case COMMAND.resetConnection:
        return this.#expect(length, label('session', 'reset'), readResults(this.#session, false));
      case COMMAND.close:
        this.#statements.delete(body.readUInt32LE(1));
        return request(length, createCall('mysql', label('session', 'close'), { hasReply: false }));
      case COMMAND.quit:
      case COMMAND.longData:
        return other(length);
      default: {
        const name = SESSION_COMMANDS.get(command) ?? giveUp('unknown command, or replication');
        return this.#expect(length, label('session', name), readOnePacket());
      }
    }
  }

  get #dialect(): SqlDialect {
    return { isMysql: true, hasBackslashEscapes: !(this.#session.flags & NO_BACKSLASH_ESCAPES) };
  }

  #prepare(length: number, body: Buffer): Span {
    const prepared: Prepared = {
      statement: describePrepared(body.toString('latin1', 1), this.#dialect),
      parameters: 0,
      unsentBinding: null,
    };
    remember(this.#statements, LAST_STATEMENT, prepared);
    const reader = readPrepared(this.#session, (id, parameters) => {
      prepared.parameters = parameters;
      remember(this.#statements, id, prepared);
    });
    return this.#expect(length, label('session', 'prepare'), reader);
  }

  #execute(length: number, body: Buffer): Span {
    const prepared = this.#statements.get(body.readUInt32LE(1));
    // Like a failed execution, a reset discards the parameters that were sent as long data.
    const reset = Buffer.of(COMMAND.reset, ...body.subarray(1, 5));
    if (prepared === undefined || prepared.parameters === 0 || body[0] === COMMAND.bulkExecute)
      return this.#run(length, [prepared?.statement ?? UNKNOWN_STATEMENT], () => reset);
    const [start, end] = findBinding(body, prepared.parameters, this.#hasAttributes);
    const hasTypes = body[start] === 1;
    const binding = hasTypes ? body.subarray(start, end) : prepared.unsentBinding;
    prepared.unsentBinding = null;
    const span = this.#run(length, [prepared.statement], () => {
      prepared.unsentBinding = binding;
      return reset;
    });
    if (hasTypes || binding === null) return span;
    return {
      ...span,
      replacement: packet(0, body.subarray(0, start), binding, body.subarray(end)),
    };
  }

  /** `substitute` returns a command that has no effect, and a reply of one packet. */
  #run(length: number, statements: readonly Statement[], substitute: () => Buffer): Span {
    const [name, first] = [combine(statements), statements[0]];
    const isCommit = first?.role === 'commit';
    const isOpen = (this.#session.flags & IN_TRANSACTION) !== 0;
    const canFail =
      first !== undefined &&
      isFallible(first) &&
      (isOpen ? !COMMITS_FIRST.test(first.name) : !isCommit || this.#pending.length > 0);
    const isInTransaction =
      (isOpen || !(this.#session.flags & AUTOCOMMIT)) &&
      statements.every(({ isTransactional }) => isTransactional) &&
      this.#pending.every(({ call }) => call.isInTransaction || call.name === 'prepare');
    const reject = (kind?: CallError): Rejection => {
      const transient = first?.takesLocks ? LOCK_WAIT_TIMEOUT : INTERRUPTED;
      exchange.error = kind === 'read-only' ? READ_ONLY : transient;
      if (!isCommit) return { toCallee: packet(0, substitute()) };
      const header = Buffer.of(COMMAND.query, ...(this.#hasAttributes ? [0, 1] : []));
      return { toCallee: packet(0, header, Buffer.from('ROLLBACK')) };
    };
    const reader = readResults(this.#session, /^(INSERT|UPDATE|DELETE)/.test(name.name));
    const named = this.#session.flags & AUTOCOMMIT ? name : inImplicitTransaction(name);
    const span = this.#expect(length, named, reader, {
      reject: canFail ? reject : null,
      isInTransaction,
      canTurnReadOnly: first?.needsPrimary,
    });
    const exchange = this.#pending.at(-1)!;
    return span;
  }

  #expect(length: number, name: Label, reader: ReplyReader, options?: CallOptions): Span {
    const call = createCall('mysql', name, options);
    reader.next();
    this.#pending.push({ call, reader });
    return request(length, call);
  }
}

/** Null until the packet has arrived. */
function lengthOf(data: Buffer): number | null {
  if (data.length < 4) return null;
  const length = 4 + data.readUIntLE(0, 3);
  return hasArrived(data, length) ? length : null;
}
