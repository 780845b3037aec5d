// The role of a ZooKeeper server, from `srvr`: the only four-letter word that is always allowed.

import { addAbortSignal } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { Links, StatusAnswer } from 'ordeal';
import { openSocket } from './session.ts';

export async function status(links: Links, signal: AbortSignal): Promise<StatusAnswer> {
  const socket = addAbortSignal(signal, openSocket(links));
  socket.write('srvr');
  return parseStatus(await text(socket));
}

export function parseStatus(reply: string): StatusAnswer {
  if (/not currently serving|^Mode: read-only/m.test(reply)) return { role: 'looking' };
  const [, mode] = /^Mode: (leader|follower|observer|standalone)/m.exec(reply) ?? [];
  // A TLS port closes a plain connection. This code makes Ordeal check for that.
  if (mode === undefined)
    throw Object.assign(new Error('the reply to srvr has no mode'), { code: 'ECONNRESET' });
  const [, version = ''] = /version: ([\d.]+)/.exec(reply) ?? [];
  return { role: mode === 'standalone' ? 'leader' : mode, details: { version } };
}

/** `prepare` detects several ensembles. Here, a second leader may be a proxy in front of the first. */
export function whyNotReady(statuses: readonly (StatusAnswer | null)[]): string | null {
  const { length } = statuses.filter((each) => each === null || each.role === 'looking');
  return length === 0 ? null : `${length} of ${statuses.length} servers have not joined a quorum`;
}
