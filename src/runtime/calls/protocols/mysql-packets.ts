// Reads and writes the fields of MySQL's packets.

import { INJECTED } from './parser.ts';

/** By type code. Values of other types start with their length. */
const VALUE_BYTES: Readonly<Record<number, number>> = {
  1: 1,
  2: 2,
  3: 4,
  4: 4,
  5: 8,
  6: 0,
  8: 8,
  9: 4,
  13: 2,
};
const EXECUTE_HEADER_BYTES = 10;

export const LOCK_WAIT_TIMEOUT: Buffer = errorPacket(
  1205,
  'HY000',
  'Lock wait timeout exceeded; try restarting transaction',
);
/** The result of KILL QUERY. A COMMIT that is interrupted in this way rolls back. */
export const INTERRUPTED: Buffer = errorPacket(1317, '70100', 'Query execution was interrupted');
export const READ_ONLY: Buffer = errorPacket(
  1290,
  'HY000',
  'The MySQL server is running with the --read-only option so it cannot execute this statement',
);

export function packet(sequence: number, ...parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.of(0, 0, 0, sequence), ...parts]);
  bytes.writeUIntLE(bytes.length - 4, 0, 3);
  return bytes;
}

/** Reads a length-encoded integer. */
export function readInteger(body: Buffer, at: number): [value: number, next: number] {
  const first = body.readUInt8(at);
  if (first < 0xfc) return [first, at + 1];
  const size = first === 0xfe ? 8 : first - 0xfa;
  return [body.readUIntLE(at + 1, Math.min(size, 6)), at + 1 + size];
}

/** The offset of the text in a COM_QUERY that has MySQL 8's query attributes. */
export function skipAttributes(body: Buffer): number {
  const [count, next] = readInteger(body, 1);
  const nulls = next + 1;
  if (count === 0) return nulls;
  const [types, values] = readTypes(body, nulls + Math.ceil(count / 8) + 1, count, true);
  return types.reduce((at, type, index) => {
    if (body.readUInt8(nulls + (index >> 3)) & (1 << (index % 8))) return at;
    const size = VALUE_BYTES[type];
    return size === undefined ? skipString(body, at) : at + size;
  }, values);
}

/** Locates the "new parameters bound" flag of a COM_STMT_EXECUTE, and the types after it, if any. */
export function findBinding(
  body: Buffer,
  parameters: number,
  hasAttributes: boolean,
): [start: number, end: number] {
  const [count, nulls] = hasAttributes
    ? readInteger(body, EXECUTE_HEADER_BYTES)
    : [parameters, EXECUTE_HEADER_BYTES];
  const flag = nulls + Math.ceil(count / 8);
  return [flag, readTypes(body, flag + 1, body[flag] === 1 ? count : 0, hasAttributes)[1]];
}

function readTypes(
  body: Buffer,
  start: number,
  count: number,
  hasNames: boolean,
): [types: number[], next: number] {
  const types: number[] = [];
  let at = start;
  while (types.length < count) {
    types.push(body.readUInt8(at));
    at = hasNames ? skipString(body, at + 2) : at + 2;
  }
  return [types, at];
}

function skipString(body: Buffer, at: number): number {
  const [length, start] = readInteger(body, at);
  return start + length;
}

function errorPacket(code: number, state: string, text: string): Buffer {
  return packet(
    1,
    Buffer.of(0xff, code & 0xff, code >> 8),
    Buffer.from(`#${state}${text} (${INJECTED})`),
  );
}
