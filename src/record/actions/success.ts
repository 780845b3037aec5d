// Decides whether a recorded request succeeded, and by which response its replay succeeds.

import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import type { ResponseMatch } from '../../config/steps/definition.ts';
import { pathPattern } from '../../runtime/calls/protocols/names.ts';
import type { Exchange } from '../exchange.ts';
import { type Call, parseJson } from './call.ts';
import { issuedBy } from './issued.ts';

const ERROR_FIELD = /^(error(Code)?|errors|\w+Errors)$/;

export function hasSucceeded(exchange: Exchange, isOperation: boolean): boolean {
  const { status, target, responseHeaders, responseBody } = exchange;
  if (isOperation && [parseJson(responseBody)].flat().some(hasErrors)) return false;
  if (status !== 302 && status !== 303) return status >= 200 && status < 300;
  const isToLogin = /(log|sign)[-_]?in\/?(\?|$)/i.test(responseHeaders.location ?? '');
  return !isToLogin || /(log|sign)[-_]?(out|up)|regist|password|users\/?$/i.test(target);
}

function hasErrors(response: Json | undefined): boolean {
  return [response, ...Object.values(objectIn(objectIn(response)['data']))]
    .flatMap((result) => Object.entries(objectIn(result)))
    .some(([name, value]) =>
      name === '__typename'
        ? /Error$/.test(String(value))
        : ERROR_FIELD.test(name) && [value].flat().some(Boolean),
    );
}

/** A redirect must lead to the recorded path, up to its first value. */
export function okOf(call: Call, sequence: readonly Call[]): ResponseMatch {
  const { status, responseHeaders, responseBody } = call.exchange;
  const { data } = objectIn(
    call.operation && call.isWrite && call.succeeded ? parseJson(responseBody) : null,
  );
  if (data) return { status, '$.errors[0]': { exists: false }, ...shapeOf(objectIn(data)) };
  if (status < 300 || responseHeaders.location === undefined) return status;
  const traced = sequence.flatMap(({ slots }) =>
    slots.filter(({ origin }) => origin !== undefined),
  );
  const values = ['{id}', ...[...traced, ...issuedBy(call)].map(({ text }) => text)];
  const segments = pathPattern(responseHeaders.location).split('/');
  const end = segments.findIndex((segment) => values.includes(segment));
  const location = (end < 0 ? segments : [...segments.slice(0, end), '']).join('/');
  return location.length > 1 ? { status, location } : status;
}

/** A mutation may report its refusal as data: another member of a union, or a list of errors. */
function shapeOf(data: JsonObject): JsonObject {
  const shape: Record<string, Json> = {};
  for (const [root, result] of Object.entries(data)) {
    const fields = Object.entries(objectIn(result));
    const first = fields.find(([name, value]) => value !== null && !ERROR_FIELD.test(name));
    if (result !== null) shape[`$.data.${root}${first ? `.${first[0]}` : ''}`] = { exists: true };
    for (const [name, value] of fields) {
      const path = `$.data.${root}.${name}`;
      if (/^(__typename|ok|success)$/.test(name)) shape[path] = value;
      else if (ERROR_FIELD.test(name)) shape[path] = value ?? { exists: false };
    }
  }
  return shape;
}
