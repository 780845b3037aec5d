// Reads PostgreSQL's messages, and writes those that make a request fail.

import { giveUp, INJECTED, type Label, NO_BYTES } from './parser.ts';
import type { Statement } from './sql.ts';

export interface Message {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  /** As much as has arrived. */
  readonly body: Buffer;
}

export function readMessage(data: Buffer, start: number): Message | null {
  if (data.length < start + 5) return null;
  const end = start + 1 + data.readInt32BE(start + 1);
  if (end < start + 5) giveUp('invalid length');
  return {
    type: String.fromCharCode(data[start]!),
    start,
    end,
    body: data.subarray(start + 5, end),
  };
}

/**
 * Replaces only the execution of one statement, with one that the server refuses. The server thus
 * prepares what the client expects, aborts the transaction and skips the remaining statements.
 */
export function failingRequest(
  batch: Buffer,
  message: Message,
  { start, role }: Statement,
): Buffer {
  return Buffer.concat([
    batch.subarray(0, message.start),
    message.type === 'Q'
      ? encode('Q', `${message.body.toString('latin1', 0, start)}SELECT '${INJECTED}'::int\0`)
      : encode('E', `${INJECTED}\0\0\0\0\0`),
    batch.subarray(message.end),
    role === 'commit' ? encode('Q', 'ROLLBACK\0') : NO_BYTES,
  ]);
}

/** The error that the client sees in place of that refusal. */
export function errorResponse({ role }: Label): Buffer {
  const [code, text] = ERRORS[role] ?? ['57014', 'canceling statement due to statement timeout'];
  return encode('E', `SERROR\0VERROR\0C${code}\0M${text}\0D${INJECTED}\0\0`);
}

const ERRORS: Readonly<Partial<Record<Label['role'], readonly [code: string, text: string]>>> = {
  write: ['40P01', 'deadlock detected'],
  commit: ['40001', 'could not serialize access due to read/write dependencies among transactions'],
};

function encode(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`, 'latin1');
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}
