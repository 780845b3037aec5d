// Sends every HTTP request that a config describes. Unlike `fetch`, it sends a `Host` header as
// written, limits the size of a response, and leaves redirects to the caller.

import { Agent, type IncomingMessage, request as requestHttp } from 'node:http';
import { messageOf } from '../../base/errors.ts';

export const REDIRECTS = [301, 302, 303, 307, 308];
export const REDIRECTS_MAX = 20;
export const BODY_BYTES_MAX = 64 << 20;
export const TOO_LARGE = `is larger than ${BODY_BYTES_MAX >> 20} MiB`;

/** Closes an idle connection before most servers do, so that no request races with their close. */
const agent = new Agent({ keepAlive: true, timeout: 4_000 });

export interface FilledRequest {
  readonly url: string;
  readonly method?: string;
  /** With names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer | undefined;
}

export interface HttpResponse {
  readonly url: string;
  readonly status: number;
  readonly ok: boolean;
  readonly headers: Headers;
  readonly text: string;
  /** Why `text` is only the start of the body. */
  readonly cut: 'broken' | 'too-large' | null;
}

/** Rejects if there is no status. */
export async function send(
  { url, method = 'GET', headers, body }: FilledRequest,
  signal: AbortSignal,
  bytesMax = BODY_BYTES_MAX,
): Promise<HttpResponse> {
  const isTls = url.startsWith('https:');
  const start = isTls ? (await import('node:https')).request : requestHttp;
  signal.throwIfAborted();
  const request = start(url, {
    method,
    ...(!isTls && { agent }),
    headers: {
      accept: '*/*',
      'user-agent': 'node',
      ...headers,
      ...(body !== undefined && { 'content-length': Buffer.byteLength(body) }),
    },
  });
  const abort = (): void => void request.destroy(new Error(messageOf(signal.reason)));
  signal.addEventListener('abort', abort);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request.on('response', resolve).on('error', reject);
      request.on('close', () => reject(new Error('the connection closed without a response')));
      request.end(typeof body === 'string' ? Buffer.from(body) : body);
    });
    const { statusCode: status = 0 } = response;
    const { text, cut } = await readBody(response, bytesMax);
    const ok = status >= 200 && status < 300;
    return { url, status, ok, headers: headersOf(response), text, cut };
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

/** A request without an effect or credentials, such as a health check. Follows redirects. */
export async function get(
  url: string,
  signal: AbortSignal,
  bytesMax?: number,
): Promise<HttpResponse> {
  let response = await send({ url }, signal, bytesMax);
  for (let redirects = 0; redirects < REDIRECTS_MAX; redirects++) {
    const location = response.headers.get('location');
    if (!REDIRECTS.includes(response.status) || location === null) break;
    response = await send({ url: new URL(location, response.url).href }, signal, bytesMax);
  }
  return response;
}

/** Throws if part of the body is missing. */
export function wholeText({ text, cut }: HttpResponse): string {
  if (cut === null) return text;
  throw new Error(`the response ${cut === 'broken' ? 'was cut off' : TOO_LARGE}`);
}

function headersOf({ headersDistinct }: IncomingMessage): Headers {
  return new Headers(
    Object.entries(headersDistinct).flatMap(([name, values = []]) =>
      values.map((value): [string, string] => [name, value]),
    ),
  );
}

async function readBody(
  response: IncomingMessage,
  bytesMax: number,
): Promise<Pick<HttpResponse, 'text' | 'cut'>> {
  const chunks: Buffer[] = [];
  const decode = (bytes: Buffer = Buffer.concat(chunks)): string =>
    bytes.toString().replace(/^\uFEFF/, '');
  try {
    let bytes = 0;
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > bytesMax) return { text: decode(), cut: 'too-large' };
    }
    const encoding = response.headers['content-encoding'] ?? '';
    if (bytes === 0 || !/^(gzip|deflate|br)$/.test(encoding)) return { text: decode(), cut: null };
    const { brotliDecompressSync, unzipSync } = await import('node:zlib');
    const unpack = encoding === 'br' ? brotliDecompressSync : unzipSync;
    return {
      text: decode(unpack(Buffer.concat(chunks), { maxOutputLength: bytesMax })),
      cut: null,
    };
  } catch (error) {
    const isLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    return { text: '', cut: isLarge ? 'too-large' : 'broken' };
  }
}
