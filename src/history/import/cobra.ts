// The logs of Cobra: a folder with a file for each client. Numbers are 8 bytes, big-endian; what
// was aborted is not in them.
//
//   S transaction   C transaction   W write key value   R transaction write key value
//
// What was read is told by the number of its write, and the initial state by three of its own.

import { createReadStream, existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readHead } from '../../base/input/read-file.ts';
import { badInput } from '../place.ts';
import type { EventSink } from './event.ts';
import { SessionTransactions } from './session-transactions.ts';

/** Stands before the log of each client where several come as one stream. */
const NEXT_CLIENT = 'N';
const INITIAL: ReadonlySet<bigint> = new Set([0n, 0xbebeebeen, 0xdeadbeefn]);
/** How many numbers follow each letter. */
const NUMBERS: Readonly<Record<string, number>> = { S: 1, C: 1, W: 3, R: 4 };

/** The first letter with its number, and the second one. */
const HEAD_BYTES = 10;

/** Whether `path` is a folder in which every log is one of Cobra's. */
export function isLogFolder(path: string): boolean {
  if (!existsSync(path) || !statSync(path).isDirectory()) return false;
  const logs = logsIn(path);
  return logs.length > 0 && logs.every((log) => isCobra(readHead(join(path, log), HEAD_BYTES)));
}

/** The logs of a folder as one stream. */
export async function* logChunks(folder: string): AsyncGenerator<Buffer> {
  for (const log of logsIn(folder)) {
    yield Buffer.from(NEXT_CLIENT);
    yield* createReadStream(join(folder, log));
  }
}

function logsIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.log'))
    .sort();
}

export function isCobra(head: Buffer): boolean {
  const start = head[0] === NEXT_CLIENT.charCodeAt(0) ? 1 : 0;
  const [first, second] = [head[start], head[start + 9]].map((byte) =>
    String.fromCharCode(byte ?? 0),
  );
  return first === 'S' && second !== undefined && Object.hasOwn(NUMBERS, second);
}

/** Hands on every transaction, and gives their number. */
export async function readCobra(
  chunks: AsyncIterable<Buffer>,
  file: string,
  sink: EventSink,
): Promise<number> {
  const transactions = new SessionTransactions(sink);
  let session = 0;
  let txn: number | null = null;
  let count = 0;
  const corrupt = (): Error => {
    const id = txn === null ? count + 1 : count;
    return badInput({ file, line: id }, `transaction ${id} is corrupt or truncated`);
  };
  /** Returns the start of a record that the next chunk continues. */
  const readRecords = (bytes: Buffer): Buffer => {
    for (let at = 0; at < bytes.length;) {
      const letter = String.fromCharCode(bytes[at++] as number);
      if (letter === NEXT_CLIENT && txn === null) {
        session++;
        continue;
      }
      const length = 8 * (NUMBERS[letter] ?? 0);
      if (length === 0 || (letter === 'S') !== (txn === null)) throw corrupt();
      if (at + length > bytes.length) return bytes.subarray(at - 1);
      const number = (index: number): bigint => bytes.readBigUInt64BE(at + 8 * index);
      if (txn === null) txn = transactions.begin(session, 'ok', ++count);
      else if (letter === 'C') txn = null;
      else if (letter === 'W') transactions.add(txn, 'w', String(number(1)), String(number(0)));
      else {
        const write = number(1);
        transactions.add(txn, 'r', String(number(2)), INITIAL.has(write) ? 0 : String(write));
      }
      at += length;
    }
    return Buffer.alloc(0);
  };
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) rest = readRecords(Buffer.concat([rest, chunk]));
  if (rest.length > 0) throw corrupt();
  if (txn !== null) throw badInput({ file, line: count }, `transaction ${count} is unterminated`);
  transactions.finish();
  return count;
}
