// The histories of dbcop, in its two forms. As JSON, sessions of transactions of events, by
// themselves or as `data` of an object that says how they were made:
//   [[{"events": [{"Write": {"variable": 0, "version": 1}}], "committed": true}], …]
// And as `history.bincode`, as older versions and AWDIT have it, in which numbers are 8 bytes,
// little-endian, and every list and text begins with its length:
//   5 numbers  text  start  end  sessions of transactions of events
//   an event: is a write: 1  variable: 8  value: 8  succeeded: 1;  after the events: committed: 1

import { LIMITS } from '../../base/input/limits.ts';
import { decodeText } from '../../base/input/read-file.ts';
import type { Json } from '../../base/json.ts';
import { parseJsonLine } from '../jsonl.ts';
import { isObject } from '../op-shape.ts';
import { badInput, quoted } from '../place.ts';
import type { EventSink } from './event.ts';
import { ExactNumbers } from './exact-numbers.ts';
import { SessionTransactions } from './session-transactions.ts';

interface DbcopEvent {
  readonly isWrite: boolean;
  readonly key: Json;
  readonly value: Json;
}

type Take = (session: number, events: readonly DbcopEvent[], isCommitted: boolean) => void;

const PARAMETERS_BYTES = 40;
/** The start of a list of sessions, also after a tool has sorted the keys. */
const SESSIONS = /^(?:\{\s*"data"\s*:\s*)?\[\s*\[\s*\{\s*"(?:events|committed)"\s*:/;

export function isDbcop(head: Buffer): boolean {
  const text = head.toString('latin1', 0, 4096).trimStart();
  if (/^\{\s*"params"\s*:/.test(text) || SESSIONS.test(text)) return true;
  return dateAfterText(head) !== null;
}

/** Hands on every transaction, and gives their number. */
export function readDbcop(bytes: Buffer, file: string, sink: EventSink): number {
  const transactions = new SessionTransactions(sink);
  let count = 0;
  const take: Take = (session, events, isCommitted) => {
    const txn = transactions.begin(session, isCommitted ? 'ok' : 'fail', ++count);
    for (const { isWrite, key, value } of events) {
      if (isWrite) transactions.add(txn, 'w', key, value);
      else transactions.add(txn, 'r', key, value ?? 0);
    }
  };
  const first = bytes.toString('latin1', 0, 64).trimStart()[0];
  if (first === '{' || first === '[') readJson(bytes, file, take);
  else readBincode(bytes, file, take);
  transactions.finish();
  return count;
}

function readJson(bytes: Buffer, file: string, take: Take): void {
  const text = decodeText(bytes, file, LIMITS.jsonHistory);
  const place = { file, line: 1 };
  const json = parseJsonLine(text, place);
  new ExactNumbers(['data']).check(json, text, place);
  const sessions = isObject(json) ? json['data'] : json;
  const wrong = (what: string, found: Json | undefined): Error =>
    badInput(place, `expected ${what}, found ${quoted(found)}`);
  if (!Array.isArray(sessions)) throw wrong('a list of sessions', sessions);
  for (const [session, transactions] of sessions.entries()) {
    if (!Array.isArray(transactions)) throw wrong('a list of transactions', transactions);
    for (const transaction of transactions) {
      const events = isObject(transaction) ? transaction['events'] : undefined;
      if (!isObject(transaction) || !Array.isArray(events)) {
        throw wrong('a transaction with events', transaction);
      }
      const read = events.map((event) => eventOfJson(event) ?? wrong('a Read or a Write', event));
      const mistake = read.find((each): each is Error => each instanceof Error);
      if (mistake !== undefined) throw mistake;
      take(session, read as readonly DbcopEvent[], transaction['committed'] !== false);
    }
  }
}

function eventOfJson(event: Json): DbcopEvent | null {
  if (!isObject(event)) return null;
  const isWrite = event['Write'] !== undefined;
  const body = event[isWrite ? 'Write' : 'Read'];
  if (!isObject(body) || body['variable'] === undefined) return null;
  return { isWrite, key: body['variable'], value: body['version'] ?? null };
}

/** The place of the first date, if `bytes` begin as a `history.bincode` does. */
function dateAfterText(bytes: Buffer): number | null {
  if (bytes.length < PARAMETERS_BYTES + 8) return null;
  const place = PARAMETERS_BYTES + 8 + Number(bytes.readBigUInt64LE(PARAMETERS_BYTES));
  return /^\d{4}-\d\d-\d\dT/.test(bytes.toString('latin1', place + 8, place + 19)) ? place : null;
}

function readBincode(bytes: Buffer, file: string, take: Take): void {
  let at = dateAfterText(bytes) ?? bytes.length;
  const number = (): number => {
    const value = Number(bytes.readBigUInt64LE(at));
    at += 8;
    return value;
  };
  const isTrue = (): boolean => bytes.readUInt8(at++) === 1;
  const event = (): DbcopEvent & { readonly isDone: boolean } => {
    const [isWrite, key, value] = [isTrue(), number(), number()];
    return { isWrite, key, value, isDone: isTrue() };
  };
  try {
    // When it began, and when it ended.
    for (let text = 0; text < 2; text++) {
      const length = number();
      at += length;
    }
    for (let session = 0, sessions = number(); session < sessions; session++) {
      for (let left = number(); left > 0; left--) {
        // The length may be corrupt, so it must not size an array.
        const events: ReturnType<typeof event>[] = [];
        for (let unread = number(); unread > 0; unread--) events.push(event());
        const isCommitted = isTrue();
        // What an event of a committed transaction failed to do, it did not do.
        take(session, isCommitted ? events.filter(({ isDone }) => isDone) : events, isCommitted);
      }
    }
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    throw badInput({ file, line: 1 }, 'the history is corrupt or truncated', undefined, cause);
  }
}
