// The admin API of MinIO, whose requests are signed like those of S3.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Links } from 'ordeal';
import { PREFIX } from './bucket.ts';
import { connect } from './connection.ts';
import { jsonOf, send } from './http.ts';

/** A heal of a few hundred small objects takes about a second. */
const HEAL_POLL_MS = 200;
/** Also verifies the checksums of the contents. */
const DEEP_SCAN = 2;

interface AdminRequest {
  readonly path: string;
  readonly query?: Record<string, string>;
  /** Absent for a GET request. */
  readonly body?: string;
}

interface ServerInfo {
  readonly servers: readonly { readonly minio_env_vars?: Readonly<Record<string, string>> }[];
}

/** Rebuilds the missing shards of Ordeal's objects, as `mc admin heal` does. */
export async function heal(node: Links, signal: AbortSignal): Promise<void> {
  const path = `heal/${node.options['bucket']}/${PREFIX}`;
  const body = JSON.stringify({ recursive: true, scanMode: DEEP_SCAN });
  const start = { path, query: { forceStart: 'true' }, body };
  const { clientToken } = await admin<{ clientToken: string }>(node, start, signal);
  for (;;) {
    const poll = { path, query: { clientToken }, body: '' };
    const { Summary, Detail } = await admin<Record<string, string>>(node, poll, signal);
    if (Summary === 'finished') return;
    if (Summary === 'stopped') throw new Error(`the heal stopped: ${Detail}`);
    await sleep(HEAL_POLL_MS, undefined, { signal });
  }
}

export async function minioAdvice(
  node: Links,
  signal: AbortSignal,
): Promise<Record<string, boolean>> {
  const { servers } = await admin<ServerInfo>(node, { path: 'info' }, signal);
  return {
    'minio-osync': servers.some(
      ({ minio_env_vars: values }) =>
        values && /^(|off|0|f|false|disabled)$/i.test(values['MINIO_FS_OSYNC'] ?? ''),
    ),
  };
}

async function admin<T>(
  node: Links,
  { path, query = {}, body }: AdminRequest,
  signal: AbortSignal,
): Promise<T> {
  const url = new URL(`${node.url('s3')}/minio/admin/v3/${path}?${new URLSearchParams(query)}`);
  const { protocol, hostname, host, pathname } = url;
  const method = body === undefined ? 'GET' : 'POST';
  const signer = await (await connect(node)).config.signer();
  const request = { method, protocol, hostname, path: pathname, query, headers: { host }, body };
  const { headers } = await signer.sign(request);
  return jsonOf(await send(url.href, { ...node.tls?.(), method, headers, signal }, body));
}
