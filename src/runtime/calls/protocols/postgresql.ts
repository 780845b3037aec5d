// Parses PostgreSQL's protocol 3. A call is a simple query, or all messages up to a Sync or Flush,
// because the server need not answer any sooner.

import type { CallError, ReplyStatus } from '../../abilities/points.ts';
import type { Rejection } from '../decoder.ts';
import { keyPattern } from './names.ts';
import {
  type Call,
  CONNECT,
  createCall,
  giveUp,
  hasArrived,
  INJECTED,
  type Label,
  label,
  NO_BYTES,
  offerTls,
  other,
  type Parser,
  readCString,
  remember,
  reply,
  request,
  type Span,
  WINDOW_BYTES,
} from './parser.ts';
import {
  failingRequest,
  type Message,
  readMessage,
  readOnlyError,
  TERMINATED,
  transientError,
} from './postgresql-messages.ts';
import { PostgresTransaction } from './postgresql-transaction.ts';
import {
  combine,
  describePrepared,
  describeSql,
  isFallible,
  type Statement,
  UNKNOWN_STATEMENT,
} from './sql.ts';

const CANCEL_REQUEST = 80877102;
const ENCRYPTION_REQUESTS: readonly number[] = [80877103, 80877104];
/** AuthenticationOk and AuthenticationSASLFinal. The client answers all other codes. */
const AUTHENTICATED: readonly number[] = [0, 12];
/** The server truncates the names of statements and portals. */
const NAME_BYTES_MAX = 63;
/** The errors with which PostgreSQL and PgBouncer refuse a connection without TLS. */
const REFUSED_LOGIN = /\0C(28000|08P01)\0/;
const SERIALIZABLE = /default_transaction_isolation\Wserializable/i;

/** The names of calls that run no statement, by their first message. */
const BARE_NAMES: Readonly<Record<string, string>> = {
  P: 'prepare',
  B: 'bind',
  D: 'describe',
  C: 'close',
  S: 'sync',
};

interface Exchange {
  /** Those without a reply. `COPY FROM STDIN` has a second call, for the end of its data. */
  readonly calls: Call[];
  /** The type of the request's last message. Null until that has arrived. */
  ending: string | null;
  /** The extended-query messages that the server has not answered. */
  outstanding: number;
  status: ReplyStatus | null;
  /** Set if a statement was made to fail. The client gets `error` for the substitute's refusal. */
  rejected: { readonly role: Label['role']; readonly error: Buffer } | null;
  /** The substitute for a COMMIT has failed, and the ROLLBACK after it is running. */
  isRollingBack: boolean;
}

export function startsPostgres(data: Buffer): boolean | null {
  if (data[0] !== 0 || (data[1] ?? 0) !== 0) return false;
  if (data.length < 8) return null;
  const code = data.readUInt32BE(4);
  if (code === CANCEL_REQUEST || ENCRYPTION_REQUESTS.includes(code))
    return data.readUInt32BE(0) >= 8;
  if (code >> 8 !== 0x300 || data.readUInt32BE(0) <= 8) return false;
  // A parameter name follows, unlike in Kafka's Metadata request.
  return data.length === 8 ? null : /\w/.test(data.toString('latin1', 8, 9));
}

export class PostgresParser implements Parser {
  readonly #pending: Exchange[] = [];
  readonly #statements = new Map<string, Statement>();
  readonly #portals = new Map<string, Statement>();
  readonly #dialect = { isMysql: false, hasBackslashEscapes: false };
  readonly #transaction = new PostgresTransaction();
  /** The declined requests for encryption, until the server answers the startup message. */
  readonly #declined: Call[] = [];
  #hasStarted = false;
  /** After an error in an extended query, the server ignores messages until the next Sync. */
  #isSkipping = false;
  #copy: { readonly exchange: Exchange; readonly label: Label; hasBegun: boolean } | null = null;

  caller(data: Buffer): Span | Span[] | null {
    if (!this.#hasStarted) return this.#readStartup(data);
    const first = readMessage(data, 0);
    if (first === null) return null;
    if (!'QPBDECSHFpdcfX'.includes(first.type)) giveUp('unknown message');
    if ('dX'.includes(first.type)) return other(first.end);
    if (!hasArrived(data, first.end)) return null;
    if (first.type === 'p') return this.#startHandshake(first.end);
    if ('cf'.includes(first.type) || (first.type === 'S' && this.#copy?.hasBegun))
      return this.#endCopy(first);
    const messages = [first];
    for (let last = first; 'PBDEC'.includes(last.type);) {
      const next = readMessage(data, last.end);
      if (next === null && data.length === WINDOW_BYTES) break;
      if (next === null || !hasArrived(data, next.end)) return null;
      // A message that the window cuts off is read in full later, unless the name depends on it.
      if (next.end > data.length && messages.some(({ type }) => type === 'E')) break;
      messages.push(next);
      last = next;
    }
    return this.#readBatch(data, messages);
  }

  callee(data: Buffer): Span | Span[] | null {
    const exchange = this.#pending[0];
    if (exchange?.ending === 'encryption')
      return data.toString('latin1', 0, 1) === 'N' ? this.#finish(1) : giveUp('encrypted');
    const message = readMessage(data, 0);
    if (message === null) return null;
    const { type, body, end } = message;
    if (!'RKSZTDCEINAtns123GHdcVv'.includes(type)) giveUp('unknown message, or replication');
    if (!'Dd'.includes(type) && !hasArrived(data, end)) return null;
    if (this.#declined.length > 0)
      return this.#settleDeclined(REFUSED_LOGIN.test(body.toString('latin1')) ? 'error' : 'ok');
    if (type === 'A')
      return request(
        end,
        createCall('postgresql', label('delivery', 'NOTIFY', keyPattern(readCString(body, 4)[0]))),
      );
    if (type === 'S' && readCString(body, 0)[0] === 'standard_conforming_strings')
      this.#dialect.hasBackslashEscapes = body.includes('\0off');
    if (type === 'S' && readCString(body, 0)[0] === 'crdb_version')
      this.#transaction.isSerializableByDefault = true;
    if (type === 'Z') {
      this.#isSkipping = false;
      if (this.#pending.length <= 1) this.#transaction.confirm(body.toString('latin1'));
    }
    return exchange === undefined ? other(end) : this.#readReply(exchange, message);
  }

  #readStartup(data: Buffer): Span | Span[] | null {
    if (startsPostgres(data) === false) giveUp('not a startup message');
    if (data.length < 8 || !hasArrived(data, data.readUInt32BE(0))) return null;
    const [length, code] = [data.readUInt32BE(0), data.readUInt32BE(4)];
    if (ENCRYPTION_REQUESTS.includes(code)) return this.#offerEncryption(length);
    if (code === CANCEL_REQUEST) {
      const call = createCall('postgresql', label('session', 'cancel'), { hasReply: false });
      return [...this.#settleDeclined('ok'), request(length, call)];
    }
    this.#transaction.isSerializableByDefault = SERIALIZABLE.test(
      data.toString('latin1', 0, length),
    );
    this.#hasStarted = true;
    return this.#startHandshake(length);
  }

  #offerEncryption(length: number): Span {
    const call = offerTls('postgresql', 'caller', () => {
      this.#pending.shift();
      this.#declined.push(call);
      return Buffer.from('N');
    });
    this.#expect(call, 'encryption', 0);
    return request(length, call);
  }

  #settleDeclined(status: ReplyStatus): Span[] {
    return this.#declined.splice(0).map((call) => reply(0, call, status));
  }

  #startHandshake(length: number): Span {
    const call = createCall('postgresql', CONNECT);
    this.#expect(call, 'p', 0);
    return request(length, call);
  }

  #expect(call: Call, ending: string | null, outstanding: number): Exchange {
    const exchange: Exchange = {
      calls: [call],
      ending,
      outstanding,
      status: null,
      rejected: null,
      isRollingBack: false,
    };
    this.#pending.push(exchange);
    return exchange;
  }

  #readBatch(data: Buffer, messages: readonly Message[]): Span {
    const { type, end, body } = messages.at(-1)!;
    const ending = 'PBDEC'.includes(type) ? null : type;
    const outstanding = messages.length - (ending === null ? 0 : 1);
    const executed = messages.flatMap((message) =>
      this.#execute(message).map((statement) => ({ ...statement, message })),
    );
    const previous = this.#pending.at(-1);
    const { state, hasWritten, canConflictAtCommit } = this.#transaction;
    const isInTransaction = this.#transaction.run(executed) && ending !== null;
    if (previous?.ending === null) {
      previous.ending = ending;
      previous.outstanding += outstanding;
      return other(end);
    }
    const isIgnored = this.#isSkipping && previous === undefined;
    if (type === 'H' && (outstanding === 0 || isIgnored)) return other(end);
    // The Execute after a huge Bind is beyond the window.
    const bound = type === 'B' ? this.#portals.get(nameAt(body, 0)) : undefined;
    const name =
      executed.length > 0
        ? combine(executed)
        : (bound ?? label('session', BARE_NAMES[messages[0]!.type] ?? 'query'));
    const target = executed.find(({ role }) => role !== 'session' && role !== 'begin');
    const write = executed.find(({ needsPrimary }) => needsPrimary);
    const canFail =
      target !== undefined &&
      ending !== null &&
      state !== 'aborted' &&
      !isIgnored &&
      isFallible(target) &&
      (target.role !== 'commit' || (type !== 'H' && (state === 'open' || previous !== undefined)));
    const reject = (kind?: CallError): Rejection => {
      const failed = kind === 'read-only' ? write! : target!;
      // A pipelined COMMIT may find its transaction aborted, and then reports no conflict.
      if (failed.role === 'commit' && (!canConflictAtCommit || previous !== undefined))
        return { toCaller: TERMINATED, closes: true };
      const error = kind === 'read-only' ? readOnlyError(failed) : transientError(failed);
      exchange.rejected = { role: failed.role, error };
      return { toCallee: failingRequest(data.subarray(0, end), failed.message, failed) };
    };
    const call = createCall('postgresql', name, {
      reject: canFail ? reject : null,
      isInTransaction,
      // A transaction keeps the access mode with which it began.
      canTurnReadOnly: write !== undefined && !hasWritten,
    });
    const exchange = this.#expect(call, ending, outstanding);
    const copy = executed.find((statement) => statement.name.startsWith('COPY'));
    if (copy !== undefined) this.#copy = { exchange, label: copy, hasBegun: false };
    return request(end, call);
  }

  /** Tracks prepared statements and portals. Returns the statements that the message runs. */
  #execute({ type, body }: Message): Statement[] {
    const [text, next] = readCString(body, 0);
    const name = nameAt(body, 0);
    if (type === 'Q') return describeSql(text, this.#dialect);
    if (type === 'E') return [{ ...(this.#portals.get(name) ?? UNKNOWN_STATEMENT), start: 0 }];
    if (type === 'P')
      remember(this.#statements, name, describePrepared(readCString(body, next)[0], this.#dialect));
    if (type === 'B')
      remember(this.#portals, name, this.#statements.get(nameAt(body, next)) ?? UNKNOWN_STATEMENT);
    return [];
  }

  /** In an extended query, the server ignores the Sync before the data, and answers the one after. */
  #endCopy({ type, end }: Message): Span {
    if (this.#copy === null || (type === 'S') === (this.#copy.exchange.ending === 'Q'))
      return other(end);
    const { exchange, label: copy } = this.#copy;
    const call = createCall('postgresql', {
      ...copy,
      name: `${copy.name} (end)`,
      formerName: copy.formerName && `${copy.formerName} (end)`,
    });
    this.#copy.hasBegun = false;
    if (type === 'S') exchange.ending = type;
    exchange.calls.push(call);
    return request(end, call);
  }

  #readReply(exchange: Exchange, { type, body, end }: Message): Span | Span[] {
    const { calls, rejected, ending } = exchange;
    const part = reply(end, calls[0]);
    if (type === 'Z' && rejected?.role === 'commit')
      exchange.isRollingBack = !exchange.isRollingBack;
    if (exchange.isRollingBack && type !== 'S') return { ...part, replacement: NO_BYTES };
    if (type === 'Z' || (type === 'R' && !AUTHENTICATED.includes(body.readUInt32BE(0))))
      return this.#finish(end);
    if (type === 'G') {
      if (this.#copy !== null) this.#copy.hasBegun = true;
      return reply(end, calls.shift(), 'ok');
    }
    if (type === 'E') {
      exchange.status = 'error';
      const replacement = body.includes(INJECTED) ? rejected?.error : undefined;
      if (ending !== 'H' && !body.includes('FATAL\0')) return { ...part, replacement };
      const spans = this.#finish(end, replacement);
      while (this.#pending[0]?.ending === 'H') {
        this.#pending[0].status = 'error';
        spans.push(...this.#finish(0));
      }
      this.#isSkipping = true;
      return spans;
    }
    const rows = type === 'C' ? / (\d+)$/.exec(readCString(body, 0)[0])?.[1] : undefined;
    if (rows === '0') exchange.status ??= 'empty';
    else if (rows !== undefined) exchange.status = 'ok';
    if ('123TnCIs'.includes(type)) exchange.outstanding--;
    return ending === 'H' && exchange.outstanding <= 0 ? this.#finish(end) : part;
  }

  #finish(length: number, replacement?: Buffer): Span[] {
    const exchange = this.#pending.shift()!;
    if (this.#copy?.exchange === exchange) this.#copy = null;
    const [first, ...rest] = exchange.calls;
    const status = exchange.status ?? 'ok';
    return [
      { ...reply(length, first, status), replacement },
      ...rest.map((call) => reply(0, call, status)),
    ];
  }
}

function nameAt(body: Buffer, start: number): string {
  return readCString(body.subarray(start, start + NAME_BYTES_MAX), 0)[0];
}
