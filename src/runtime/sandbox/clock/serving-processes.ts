// Finds the processes that are the server itself, as opposed to its start script or health check.

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { parseSocketRows, SOCKET_STATES } from '../socket-rows.ts';

const TABLES = ['tcp', 'tcp6', 'udp', 'udp6'];
const INODE_COLUMN = 9;

/**
 * Those with a socket on a port on which one of them listens. If none listens, as in a queue worker,
 * those with any network socket, unless `mustListen`. All `pids` share one network.
 */
export function servingProcesses(pids: readonly number[], mustListen = false): readonly number[] {
  const lines = TABLES.flatMap((table) =>
    unlessGone(() => readFileSync(`/proc/${pids[0]}/net/${table}`, 'latin1').split('\n')),
  );
  const rows = new Map(
    lines.map((line) => [`socket:[${line.trim().split(/ +/)[INODE_COLUMN]}]`, line]),
  );
  const sockets = pids.flatMap((pid) =>
    openFiles(pid)
      .flatMap((file) => parseSocketRows(rows.get(file) ?? ''))
      .map((row) => ({ pid, ...row })),
  );
  const listening = sockets.filter(({ state }) => state === SOCKET_STATES.listening);
  const ports = new Set(listening.map(({ localPort }) => localPort));
  const serving = sockets.filter(
    ({ localPort }) => (ports.size === 0 && !mustListen) || ports.has(localPort),
  );
  return [...new Set(serving.map(({ pid }) => pid))];
}

function openFiles(pid: number): readonly string[] {
  return unlessGone(() => readdirSync(`/proc/${pid}/fd`)).flatMap((fd) =>
    unlessGone(() => [readlinkSync(`/proc/${pid}/fd/${fd}`)]),
  );
}

function unlessGone(read: () => readonly string[]): readonly string[] {
  try {
    return read();
  } catch {
    return [];
  }
}
