// Runs in a node's sandbox: finds the TCP ports on which the node accepts connections from others.

import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import type { Clock } from '../../base/clock.ts';
import { parseSocketRows, SOCKET_STATES } from './socket-rows.ts';

/** Each table of sockets, and the file that counts them. The second is absent without IPv6. */
const TABLES = [
  { rows: '/proc/net/tcp', count: '/proc/net/sockstat' },
  { rows: '/proc/net/tcp6', count: '/proc/net/sockstat6' },
];
/** About one row. The kernel lists listeners first, and scans no further than it is read. */
const READ_BYTES = 160;
const POLL_MS = 25;
/**
 * Reading a table can take milliseconds, because the kernel walks a hash table that the whole
 * machine shares. So the tables are read when the number of sockets has changed, with a rest of
 * `REST_FACTOR` times the last read, and once a second in case two changes cancelled out.
 */
const REST_FACTOR = 25;
const REST_NS_MAX = 200e6;
const UNREAD_NS_MAX = 1e9;
const LOOPBACK = /^(?:127\.|(?:0000:){7}0001$)/;

/** Reports the ports now and after each change. Returns a function that checks at once. */
export function watchListeningPorts(
  clock: Clock,
  report: (ports: readonly number[]) => void,
): () => void {
  const tables = TABLES.filter(({ rows }) => existsSync(rows));
  const counters = tables.map(({ count }) => openSocketCounter(count));
  const countAll = (): readonly number[] => counters.map((count) => count());
  let reported: string | null = null;
  let last = { counts: '', at: 0, restNs: 0 };
  const check = (): void => {
    const start = clock.now();
    const counts = countAll();
    const used = tables.filter((_, index) => counts[index] !== 0);
    const ports = parseListeningPorts(used.map(({ rows }) => readListeners(rows)).join('\n'));
    const at = clock.now();
    last = { counts: counts.join(), at, restNs: Math.min(REST_NS_MAX, (at - start) * REST_FACTOR) };
    if (ports.join() === reported) return;
    reported = ports.join();
    report(ports);
  };
  const poll = (): void => {
    const sinceNs = clock.now() - last.at;
    const isDue = sinceNs >= last.restNs && countAll().join() !== last.counts;
    if (isDue || sinceNs >= UNREAD_NS_MAX) check();
    clock.setTimer(POLL_MS, poll);
  };
  check();
  poll();
  return check;
}

/** The file stays open, because opening it costs ten times as much as reading it again. */
function openSocketCounter(path: string): () => number {
  const file = openSync(path, 'r');
  const buffer = Buffer.alloc(READ_BYTES);
  return () => {
    const text = buffer.toString('latin1', 0, readSync(file, buffer, 0, buffer.length, 0));
    return Number(/^TCP6?: inuse (\d+)/m.exec(text)?.[1]);
  };
}

/** The listening ports in rows of /proc/net/tcp or tcp6, sorted, without those on loopback. */
export function parseListeningPorts(rows: string): readonly number[] {
  const ports = parseSocketRows(rows)
    .filter(
      ({ state, localAddress }) =>
        state === SOCKET_STATES.listening && !LOOPBACK.test(localAddress),
    )
    .map(({ localPort }) => localPort);
  return [...new Set(ports)].sort((a, b) => a - b);
}

/** The start of a table, up to its first row that is not a listener. */
export function readListeners(path: string): string {
  const file = openSync(path, 'r');
  try {
    const buffer = Buffer.alloc(READ_BYTES);
    let text = '';
    for (let bytes = readSync(file, buffer); bytes > 0; bytes = readSync(file, buffer)) {
      text += buffer.toString('latin1', 0, bytes);
      if (/:[0-9A-F]{4} 0[^A] /.test(text.slice(-2 * READ_BYTES))) break;
    }
    return text;
  } finally {
    closeSync(file);
  }
}
