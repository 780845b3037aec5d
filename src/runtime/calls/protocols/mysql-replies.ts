// The grammars of MySQL's replies. A packet's meaning depends on those before it, so each grammar
// is a generator that receives the bodies of packets, and returns at the last one.

import type { ReplyStatus } from '../../abilities/points.ts';
import { readInteger } from './mysql-packets.ts';
import { WINDOW_BYTES } from './parser.ts';

export type ReplyReader = Generator<void, ReplyStatus, Buffer>;

export interface MysqlSession {
  /** CLIENT_DEPRECATE_EOF was negotiated. */
  omitsEof: boolean;
  /** The status flags of the latest reply. */
  flags: number;
  /** The server has requested a file, for LOAD DATA LOCAL. */
  isUploading: boolean;
}

const [OK, MORE_DATA, FILE_REQUEST, EOF, ERROR] = [0x00, 0x01, 0xfb, 0xfe, 0xff];
/** The errors that a missing TLS can cause: access denied, and secure transport required. */
const REFUSED_LOGINS: readonly number[] = [1045, 1698, 3159];
const FAST_AUTHENTICATION = 3;
const METADATA_FOLLOWS_AT = 12;
const [MORE_RESULTS, CURSOR_EXISTS] = [0x08, 0x40];

export function* readOnePacket(): ReplyReader {
  return (yield)[0] === ERROR ? 'error' : 'ok';
}

export function* readAuthentication(session: MysqlSession): ReplyReader {
  let body = yield;
  if (body.length === 2 && body[0] === MORE_DATA && body[1] === FAST_AUTHENTICATION) body = yield;
  if (body[0] === OK) session.flags = flagsOfOk(body);
  return body[0] === ERROR ? 'error' : 'ok';
}

/** Null if the packet does not end the authentication. */
export function loginStatus(body: Buffer): ReplyStatus | null {
  if (body[0] === OK) return 'ok';
  if (body[0] !== ERROR) return null;
  return REFUSED_LOGINS.includes(body.readUInt16LE(1)) ? 'error' : 'ok';
}

export function* readPrepared(
  session: MysqlSession,
  onPrepared: (id: number, parameters: number) => void,
): ReplyReader {
  const body = yield;
  if (body[0] === ERROR) return 'error';
  const [columns, parameters] = [body.readUInt16LE(5), body.readUInt16LE(7)];
  onPrepared(body.readUInt32LE(1), parameters);
  // MySQL 8 omits the definitions with `resultset_metadata = NONE`.
  if (body[METADATA_FOLLOWS_AT] === 0) return 'ok';
  for (const count of [parameters, columns])
    yield* skip(count > 0 && !session.omitsEof ? count + 1 : count);
  return 'ok';
}

/** With `changesRows`, a reply that reports no affected rows is `empty`. */
export function* readResults(session: MysqlSession, changesRows: boolean): ReplyReader {
  let status: ReplyStatus | null = null;
  do {
    const body = yield;
    if (body[0] === ERROR) return 'error';
    if (body[0] === FILE_REQUEST) {
      session.isUploading = true;
      return 'ok';
    }
    let result: ReplyStatus | null = null;
    if (body[0] === OK) {
      session.flags = flagsOfOk(body);
      if (body[1] !== 0) result = 'ok';
      else if (changesRows) result = 'empty';
    } else result = yield* readResultSet(session, body);
    if (result === 'error') return result;
    if (status !== 'ok') status = result ?? status;
  } while (session.flags & MORE_RESULTS);
  return status ?? 'ok';
}

export function* readRows(session: MysqlSession): ReplyReader {
  for (let status: ReplyStatus = 'empty'; ; status = 'ok') {
    const body = yield;
    if (body[0] === ERROR) return 'error';
    // A row also starts with this byte if its first value has 16 MiB, but then it fills the window.
    if (body[0] !== EOF || body.length >= WINDOW_BYTES - 4) continue;
    session.flags = session.omitsEof ? flagsOfOk(body) : body.readUInt16LE(3);
    return status;
  }
}

function* readResultSet(session: MysqlSession, header: Buffer): ReplyReader {
  const [columns, next] = readInteger(header, 0);
  // With metadata caching, one more byte says whether the column definitions follow.
  if (header[next] !== 0) yield* skip(columns);
  if (!session.omitsEof) {
    session.flags = (yield).readUInt16LE(3);
    if (session.flags & CURSOR_EXISTS) return 'ok';
  }
  const status = yield* readRows(session);
  // The rows of a cursor are fetched later.
  return status === 'empty' && session.flags & CURSOR_EXISTS ? 'ok' : status;
}

function* skip(count: number): Generator<void, void, Buffer> {
  for (let index = 0; index < count; index++) yield;
}

function flagsOfOk(body: Buffer): number {
  const [, afterRows] = readInteger(body, 1);
  return body.readUInt16LE(readInteger(body, afterRows)[1]);
}
