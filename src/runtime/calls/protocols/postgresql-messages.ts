// Reads PostgreSQL's messages, and writes those that make a request fail.

import { giveUp, INJECTED, NO_BYTES } from './parser.ts';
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

/** Possible in every state. The server then closes the connection. */
export const TERMINATED: Buffer = errorResponse(
  '57P01',
  'terminating connection due to administrator command',
  'FATAL',
);

export function transientError({ role, takesLocks }: Statement): Buffer {
  if (role === 'commit')
    return errorResponse(
      '40001',
      'could not serialize access due to read/write dependencies among transactions',
    );
  return takesLocks
    ? errorResponse('40P01', 'deadlock detected')
    : errorResponse('57014', 'canceling statement due to statement timeout');
}

export function readOnlyError({ name }: Statement): Buffer {
  const command = name.split(' ').filter((word) => /^(?!INTO|FROM)[A-Z]+$/.test(word));
  return errorResponse('25006', `cannot execute ${command.join(' ')} in a read-only transaction`);
}

function errorResponse(code: string, text: string, severity = 'ERROR'): Buffer {
  return encode('E', `S${severity}\0V${severity}\0C${code}\0M${text}\0D${INJECTED}\0\0`);
}

function encode(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`, 'latin1');
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}
