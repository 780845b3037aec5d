// Parses Redis's protocols RESP2 and RESP3.

import type { CallError, ReplyStatus } from '../../abilities/points.ts';
import type { Rejection } from '../decoder.ts';
import { keyPattern } from './names.ts';
import {
  type Call,
  createCall,
  giveUp,
  INJECTED,
  label,
  other,
  type Parser,
  reply,
  request,
  type Span,
  WINDOW_BYTES,
} from './parser.ts';
import { describeCommand, WriteDetector } from './redis-commands.ts';

const WORDS_MAX = 16;
/** Redis can refuse every data command in this way, whereas only some can get OOM or READONLY. */
const BUSY = `BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE. (${INJECTED})`;
/** Some clients compare the whole text, so it does not mention Ordeal. */
const READ_ONLY = "READONLY You can't write against a read only replica.";
/** After these, replies no longer correspond to requests. */
const STREAMING = /^(MONITOR|P?SYNC|CLIENT REPLY)\b/i;

/** A value, or a part of a long one. */
interface Scan {
  /** May include the rest of a string that has not arrived. */
  readonly length: number;
  /** The number of elements after `length`. */
  readonly remaining: number;
  /** The first strings and numbers. */
  readonly words: readonly string[];
  readonly count: number;
}

interface Exchange {
  readonly call: Call;
  /** For SUBSCRIBE and its relatives, which get one reply for each argument. */
  arguments: number;
  error?: Buffer;
}

export function startsRedis(data: Buffer): boolean | null {
  const start = data.toString('latin1', 0, 16);
  if (/^(\*\d{1,9}\r\n\$|PING\r\n)/.test(start)) return true;
  return /^\*\d{0,9}\r?\n?$/.test(start) || 'PING\r'.startsWith(start) ? null : false;
}

export class RedisParser implements Parser {
  readonly #pending: Exchange[] = [];
  /** The numbers of subscriptions, by the command's prefix: channels, patterns and shards. */
  #subscriptions = { '': 0, p: 0, s: 0 };
  readonly #writes = new WriteDetector();
  #isInMulti = false;
  #hasPushes = false;
  #requestRemaining = 0;
  #longReply: { remaining: number; readonly call?: Call; readonly status?: ReplyStatus } = {
    remaining: 0,
  };

  caller(data: Buffer): Span | null {
    const isRest = this.#requestRemaining > 0;
    const value =
      isRest || data[0] === '*'.charCodeAt(0)
        ? scan(data, this.#requestRemaining)
        : scanInline(data);
    if (value === null) return null;
    const { length, words, count, remaining } = value;
    this.#requestRemaining = remaining;
    if (isRest || count === 0) return other(length);
    if (STREAMING.test(`${words[0]} ${words[1]}`)) giveUp('streaming command');
    const name = describeCommand(words);
    const reject = (kind?: CallError): Rejection => {
      if (kind === 'read-only') return { toCallee: refuse(exchange, READ_ONLY) };
      // A busy server refuses the rest of the pipeline too. An EXEC in it then fails by itself.
      for (const later of this.#pending.slice(this.#pending.indexOf(exchange) + 1)) {
        if (later.call.canFail && later.call.role !== 'commit')
          later.call.substitute = refuse(later, BUSY);
      }
      return { toCallee: refuse(exchange, BUSY) };
    };
    const isData = /read|write/.test(name.role) && !name.name.startsWith('WATCH');
    const canFail = remaining === 0 && (isData || (name.role === 'commit' && this.#isInMulti));
    const call = createCall('redis', name, {
      reject: canFail ? reject : null,
      isInTransaction: this.#isInMulti,
      canTurnReadOnly: this.#writes.needsPrimary(words),
    });
    if (/^(MULTI|EXEC|DISCARD|RESET)$/.test(name.name)) this.#isInMulti = name.role === 'begin';
    const exchange: Exchange = { call, arguments: count + remaining - 1 };
    this.#pending.push(exchange);
    return request(length, call);
  }

  callee(data: Buffer): Span | null {
    const long = this.#longReply;
    const value = scan(data, long.remaining);
    if (value === null) return null;
    const { length, remaining } = value;
    if (long.remaining > 0) {
      long.remaining = remaining;
      return reply(length, long.call, remaining === 0 ? long.status : undefined);
    }
    this.#longReply = { remaining };
    const start = data.toString('latin1', 0, 3);
    const pushed = this.#readPush(start.charAt(0), value);
    if (pushed !== null) return pushed;
    const exchange = this.#pending.shift();
    if (exchange === undefined) return other(length);
    const { call, error } = exchange;
    if (call.name === 'RESET') this.#subscriptions = { '': 0, p: 0, s: 0 };
    if (error !== undefined) return { ...reply(length, call, 'error'), replacement: error };
    const status = statusOf(start, call, value);
    this.#longReply = { remaining, call, status };
    return reply(length, call, remaining === 0 ? status : undefined);
  }

  /** Null for an ordinary reply. */
  #readPush(type: string, { length, words }: Scan): Span | null {
    const [kind = '', channel = '', total] = words;
    const [exchange, counts] = [this.#pending[0], this.#subscriptions];
    this.#hasPushes ||= type === '>';
    if (type !== (this.#hasPushes ? '>' : '*')) return null;
    const isUnsolicited = this.#hasPushes || counts[''] + counts.p + counts.s > 0;
    if (isUnsolicited && /^[ps]?message$/.test(kind))
      return request(
        length,
        createCall('redis', label('delivery', 'message', keyPattern(channel))),
      );
    const prefix = /^([ps]?)(?:un)?subscribe$/.exec(kind)?.[1] as keyof typeof counts | undefined;
    if (prefix === undefined) return this.#hasPushes ? other(length) : null;
    if (exchange?.call.name !== kind.toUpperCase()) return isUnsolicited ? other(length) : null;
    // The server reports the sum of channels and patterns.
    counts[prefix] = Number(total) - { '': counts.p, p: counts[''], s: 0 }[prefix];
    const isLast = exchange.arguments === 0 ? counts[prefix] === 0 : --exchange.arguments === 0;
    if (isLast) this.#pending.shift();
    return reply(length, exchange.call, isLast ? 'ok' : undefined);
  }
}

/** Returns the command that the server gets instead. */
function refuse(exchange: Exchange, error: string): Buffer {
  const isExec = exchange.call.role === 'commit';
  const prefix = isExec ? 'EXECABORT Transaction discarded because of: ' : '';
  exchange.error = Buffer.from(`-${prefix}${error}\r\n`);
  // Like a refused command, one without its argument makes the server abort an open transaction.
  return Buffer.from(isExec ? '*1\r\n$7\r\nDISCARD\r\n' : '*1\r\n$3\r\nGET\r\n');
}

function statusOf(start: string, { name }: Call, { count }: Scan): ReplyStatus {
  if (/^[-!]/.test(start)) return 'error';
  // Without entries, these still return the stream's name or a cursor.
  const isBare =
    count === 1 && /^(XREAD|XAUTOCLAIM|[HSZ]?SCAN)/.test(name) && !start.startsWith('+');
  return isBare || /^(_|[$*]-1|[*%~]0)/.test(start) ? 'empty' : 'ok';
}

/** Reads a new value, or the `rest` elements of a long one. Null until they, or a window, arrived. */
function scan(data: Buffer, rest: number): Scan | null {
  const words: string[] = [];
  let [length, remaining, count] = [0, rest || 1, 0];
  while (remaining > 0 && length < data.length) {
    const type = String.fromCharCode(data[length]!);
    if (!'+-:_#,($!=*~>%|'.includes(type)) giveUp('unknown type');
    const next = data.indexOf(0x0a, length) + 1;
    if (next === 0) break;
    const line = data.toString('latin1', length + 1, next - 2);
    const [isString, isAggregate] = ['$!='.includes(type), '*~>%|'.includes(type)];
    if ((isString || isAggregate) && !/^(-1|\d{1,10})$/.test(line)) giveUp('invalid length');
    const size = Number(line);
    length = isString && size >= 0 ? next + size + 2 : next;
    // Attributes come before the element that they describe.
    if (type !== '|') remaining--;
    if (isAggregate) remaining += Math.max(size, 0) * ('%|'.includes(type) ? 2 : 1);
    else if (length > data.length && data.length < WINDOW_BYTES) return null;
    else if (count++ < WORDS_MAX)
      words.push(isString ? data.toString('latin1', next, length - 2) : line);
  }
  if (length === 0 || (remaining > 0 && data.length < WINDOW_BYTES)) return null;
  return { length, remaining, words, count };
}

function scanInline(data: Buffer): Scan | null {
  if (!/[a-z\r\n]/i.test(data.toString('latin1', 0, 1))) giveUp('not a command');
  const length = data.indexOf(0x0a) + 1;
  const words = data.toString('latin1', 0, length).match(/\S+/g) ?? [];
  return length === 0 ? null : { length, remaining: 0, words, count: words.length };
}
