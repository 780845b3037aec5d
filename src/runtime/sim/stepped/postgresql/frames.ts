// The messages between the simulator and the library that is preloaded into PostgreSQL. A frame has
// a kind, two numbers and a body. Times are in microseconds.

import { macrosOf, type Preload } from '../preload/library.ts';

export const FRAME = {
  // From a process:
  /** Its virtual pid. The first frame on each control connection. */
  hello: 1,
  /** The end of a turn, with the time of the next timer, or -1. */
  wait: 2,
  /** The child's pid, and whether the child serves the last accepted connection. */
  forked: 3,
  /** The target's pid and a signal number. */
  kill: 4,
  /** The body is for the client. */
  send: 5,
  log: 6,
  /** The body names an action that cannot be simulated. */
  refused: 7,
  /** A `SOCKET_OPTION` of the client's connection, and its value. */
  option: 15,
  // To a process:
  /** The start of a turn, with the monotonic and the wall clock. */
  run: 8,
  seed: 9,
  /** A signal number. */
  signal: 10,
  /** The pid of a child that has ended. */
  reap: 11,
  /** The port of a new client. The body is its IPv4 address. */
  accept: 12,
  /** The body is from the client. */
  receive: 13,
  /** The client has closed the connection. */
  end: 14,
} as const;

export const POSTMASTER_PID = 100;
/** The environment variable with the path of the simulator's Unix socket. */
export const CONTROL_VARIABLE = 'ORDEAL_CONTROL';

export const POSTGRESQL_PRELOAD: Preload = {
  file: 'postgresql.c',
  macros: { ...macrosOf('FRAME', FRAME), POSTMASTER_PID, CONTROL_VARIABLE },
};

export interface Frame {
  readonly kind: number;
  readonly first: number;
  readonly second: number;
  readonly body: Buffer;
}

const HEADER_BYTES = 24;

export function encodeFrame(kind: number, first = 0, second = 0, body?: Uint8Array): Buffer {
  const frame = Buffer.alloc(HEADER_BYTES + (body?.length ?? 0));
  frame.writeInt32LE(kind, 0);
  frame.writeInt32LE(frame.length - HEADER_BYTES, 4);
  frame.writeDoubleLE(first, 8);
  frame.writeDoubleLE(second, 16);
  if (body !== undefined) frame.set(body, HEADER_BYTES);
  return frame;
}

/** Returns a function that takes the chunks of a stream, and calls `onFrame` for complete frames. */
export function decodeFrames(onFrame: (frame: Frame) => void): (chunk: Buffer) => void {
  let rest: Buffer = Buffer.alloc(0);
  return (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    while (rest.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + rest.readInt32LE(4);
      if (rest.length < end) return;
      onFrame({
        kind: rest.readInt32LE(0),
        first: rest.readDoubleLE(8),
        second: rest.readDoubleLE(16),
        body: rest.subarray(HEADER_BYTES, end),
      });
      rest = rest.subarray(end);
    }
  };
}
