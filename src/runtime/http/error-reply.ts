// The responses that an HTTP fault sends.

import { REPLACED_HEADER } from '../../base/replaced-response.ts';
import type { HttpError } from '../abilities/exchanges.ts';

const REASONS: Readonly<Record<HttpError['status'], string>> = {
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

export const CONTINUE: Buffer = Buffer.from('HTTP/1.1 100 Continue\r\n\r\n');

export function errorReply(
  { status, when }: HttpError,
  { isHead, closes }: { readonly isHead: boolean; readonly closes: boolean },
): Buffer {
  const body = JSON.stringify({ error: { message: `${REASONS[status]} (injected by Ordeal)` } });
  const lines = [
    `HTTP/1.1 ${status} ${REASONS[status]}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    ...(status === 429 ? ['Retry-After: 1'] : []),
    ...(when === 'after' ? [`${REPLACED_HEADER}: true`] : []),
    ...(closes ? ['Connection: close'] : []),
  ];
  return Buffer.from(`${lines.join('\r\n')}\r\n\r\n${isHead ? '' : body}`);
}
