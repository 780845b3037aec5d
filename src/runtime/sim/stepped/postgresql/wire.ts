// The few parts of PostgreSQL's wire protocol that the simulator needs. Clients' bytes pass through
// unchanged.

import type { Settings } from './settings.ts';
import type { Statement } from './sql-script.ts';

/** SSLRequest and GSSENCRequest, which may precede the startup message. */
const NEGOTIATION_BYTES = 8;
const STARTUP_BYTES_MAX = 10_000;

/** Everything that a trusted client sends to run a script. */
export function encodeSession({ user, database }: Settings, script: readonly Statement[]): Buffer {
  return Buffer.concat([
    message('', `\0\x03\0\0user\0${user}\0database\0${database}\0\0`),
    ...script.flatMap(({ sql, rows }) => [
      message('Q', `${sql}\0`),
      ...(rows === undefined ? [] : [message('d', rows), message('c', '')]),
    ]),
    message('X', ''),
  ]);
}

/** Whether the complete output of a session contains an ErrorResponse. */
export function hasError(output: Buffer): boolean {
  for (let at = 0; at + 5 <= output.length; at += 1 + output.readUInt32BE(at + 1)) {
    if (output.toString('latin1', at, at + 1) === 'E') return true;
  }
  return false;
}

/** Returns a function that takes a client's bytes, and reports a request for replication. */
export function watchForReplication(found: () => void): (bytes: Uint8Array) => void {
  let head: Buffer | null = Buffer.alloc(0);
  return (bytes) => {
    if (head === null) return;
    head = Buffer.concat([head, bytes]);
    while (head.length >= NEGOTIATION_BYTES && head.readUInt32BE() === NEGOTIATION_BYTES) {
      head = head.subarray(NEGOTIATION_BYTES);
    }
    if (head.length < 4 || head.length < Math.min(head.readUInt32BE(), STARTUP_BYTES_MAX)) return;
    const words = head.toString('latin1', 8, head.readUInt32BE()).split('\0');
    head = null;
    const value = words.find((_, index) => index % 2 === 1 && words[index - 1] === 'replication');
    if (value !== undefined && !/^(false|off|no|0)$/i.test(value)) found();
  };
}

function message(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeUInt32BE(bytes.length - type.length, type.length);
  return bytes;
}
