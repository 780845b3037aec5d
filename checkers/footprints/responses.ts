// Decides whether a response reports a success to its client.

import type { Response } from './reading.ts';

const ERROR_FIELD = /\.(errors?|userErrors)\b/;

/** Some servers send this after a handler has given up. No client can recognise it as an error. */
export function isEmptySuccess({ status, format }: Response, usual: Response): boolean {
  return status === 200 && format === 'empty' && (usual.status !== 200 || usual.format !== 'empty');
}

/** A page or a redirect may carry an error message, and 202 promises nothing yet. */
export function isAcknowledged(response: Response, usual: Response): boolean {
  const { isOk, status, format, fields } = response;
  if (isEmptySuccess(response, usual)) return true;
  if (!isOk || status !== usual.status) return false;
  if (status === null || status === 201 || status === 204) return true;
  return (
    status === 200 &&
    format !== 'text' &&
    (usual.fields.length > 0 || fields.length === 0) &&
    usual.fields.every((name) => fields.includes(name)) &&
    fields.every((name) => usual.fields.includes(name) || !ERROR_FIELD.test(name))
  );
}
