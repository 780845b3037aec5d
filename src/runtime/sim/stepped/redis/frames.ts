// The messages between the simulator and the library that is preloaded into Redis.

import { macrosOf, type Preload } from '../preload/library.ts';

/** A frame is a kind, an argument and a length, each of 32 bits, followed by the bytes. */
export const Frame = {
  /** To Redis, before each other frame: the monotonic clock, as 64 bits of nanoseconds. */
  time: 0,
  /** To Redis: only time has passed. */
  tick: 1,
  /** The argument of these three is the connection. */
  open: 2,
  data: 3,
  close: 4,
  /** To Redis. The argument is the signal's number. */
  signal: 5,
  log: 6,
  /** From Redis: it tried to resolve this address. */
  outside: 7,
  /** From Redis, last in each step. The argument is the milliseconds until its next timer. */
  idle: 8,
  /** From Redis, for a connection: a `SOCKET_OPTION` and its value, each of 32 bits. */
  option: 9,
} as const;

/** Well below the buffer of a Unix socket. */
export const FRAME_BYTES_MAX = 32_768;
export const MONOTONIC_START_NS = 1_000_000_000;
/** Relative to the data directory, because the length of a socket's path is limited. */
export const SOCKET_PATH = '../redis.sock';

export const REDIS_PRELOAD: Preload = {
  file: 'redis.c',
  macros: { ...macrosOf('FRAME', Frame), FRAME_BYTES_MAX, MONOTONIC_START_NS, SOCKET_PATH },
};
