// The role of a member. It needs no login, which a member without a quorum could not grant.

import type { Links, StatusAnswer } from 'ordeal';
import type { Reply } from './gateway.ts';
import { storeHash } from './hashes.ts';
import { isTokenRefusal } from './tokens.ts';
import { send, textOf } from './transport.ts';

/** Less than the time limit of a status, so that a slow hash does not make a node look down. */
const HASH_WITHIN_MS = 200;

export async function status(node: Links, signal: AbortSignal): Promise<StatusAnswer> {
  const hashDeadline = AbortSignal.timeout(HASH_WITHIN_MS);
  let reply: Reply;
  try {
    const response = await send(node, { path: '/v3/maintenance/status', body: {}, signal });
    reply = JSON.parse(await textOf(response));
  } catch (error) {
    if (isTokenRefusal(error)) return statusInMetrics(node, signal);
    throw error;
  }
  const { leader, header, version = '' } = reply;
  const hash =
    node.options['hashes'] === 'off'
      ? null
      : await storeHash(node.url('client'), Number(header.revision), hashDeadline);
  const role = leader === header.member_id ? 'leader' : 'follower';
  return { role, details: { version, ...hash } };
}

/** With authentication, etcd 3.6 gives its status only to root. */
async function statusInMetrics(node: Links, signal: AbortSignal): Promise<StatusAnswer> {
  const metrics = await textOf(await send(node, { path: '/metrics', signal }));
  const [, version = ''] = /^etcd_server_version\{server_version="(.*?)"/m.exec(metrics) ?? [];
  const role = /^etcd_server_is_leader 1$/m.test(metrics) ? 'leader' : 'follower';
  return { role, details: { version } };
}
