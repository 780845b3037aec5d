// Requests outside the S3 API: health checks and the servers' admin interfaces.

import http, { type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';
import type { Links } from 'ordeal';

export interface Reply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** The client has TLS settings, but this node answered without TLS. */
  readonly lacksTls?: true;
}

export async function send(url: string, options: RequestOptions, body?: string): Promise<Reply> {
  const { request } = url.startsWith('https:') ? https : http;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { ...options, agent: false }, resolve)
      .on('error', reject)
      .end(body);
  });
  return {
    status: response.statusCode ?? 0,
    headers: response.headers,
    body: await text(response),
  };
}

/** A GET without a login. TLS often ends at the gateway, so the nodes behind it may lack TLS. */
export async function getPublic(node: Links, path: string, signal: AbortSignal): Promise<Reply> {
  const url = node.url('s3') + path;
  try {
    return await send(url, { ...node.tls?.(), signal });
  } catch (error) {
    if (!/wrong version number|packet length too long/.test(String(error))) throw error;
    return { ...(await send(url.replace(/^https:/, 'http:'), { signal })), lacksTls: true };
  }
}

export function errorOf({ status, body }: Reply): Error {
  const [, title = body] = /<title>(.*)<\/title>/.exec(body) ?? [];
  return new Error(`HTTP ${status}: ${title.trim()}`);
}

export function jsonOf<T>(reply: Reply): T {
  if (reply.status !== 200) throw errorOf(reply);
  return JSON.parse(reply.body);
}
