// What is wrong with a mapping, before anything is started: first its form, then whether it says
// how each operation of a workload is asked.

import type { OperationShape, Workload } from '../../../workloads/workload.ts';
import type { Json } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import { sentenceList } from '../../base/text.ts';
import type { ClientProblem } from '../../clients/client-maker.ts';
import { requestTemplates } from '../../clients/http/request.ts';
import { parsePath } from '../../clients/json-path.ts';
import {
  copyRequestOf,
  type HttpMapping,
  type HttpRequest,
  METHODS,
  partsOf,
  requestsIn,
} from '../../clients/mapping/http-mapping.ts';
import { isOnePlaceholder, namesIn, rootOf } from '../../clients/template.ts';
import { keysOf, problemIn, withDottedPath } from '../../schema/problem.ts';
import { COPY_DIGEST, copyOperationOf, digestShape } from '../../system/copies.ts';
import { httpClientSchema } from './http-schema.ts';

/** A request of a workload that is looked at. */
interface Place {
  /** `register.cas`. */
  readonly where: string;
  readonly f: string;
}

/** Whatever workloads it is for. */
export function checkMapping(mapping: HttpMapping): ClientProblem | null {
  const problem = problemIn(mapping ?? null, httpClientSchema);
  if (problem !== null) {
    const { path, hint = 'see docs/reference/clients.md for an example' } = problem;
    return { field: keysOf(path).at(-1) ?? 'http', message: withDottedPath(problem), hint };
  }
  for (const [workload, requests] of requestsIn(mapping)) {
    for (const [f, request] of Object.entries(requests)) {
      const wrong =
        checkForm({ where: `${workload}.${f}`, f }, request) ??
        (request.copy && checkForm({ where: `${workload}.${f}.copy`, f: 'copy' }, request.copy));
      if (wrong) return wrong;
    }
  }
  const { copyDigest } = mapping;
  if (copyDigest === undefined) return null;
  const place = { where: COPY_DIGEST, f: COPY_DIGEST };
  return checkForm(place, copyDigest) ?? checkNames(place, digestShape, copyDigest);
}

function checkForm({ where, f }: Place, request: HttpRequest): ClientProblem | null {
  const methods = METHODS.filter((method) => request[method] !== undefined);
  if (methods.length !== 1) {
    const has = methods.length === 0 ? 'no method' : `${methods.length} methods`;
    const hint = `set exactly one of ${METHODS.join(', ')} to a path, such as get: /kv/{key}`;
    return { field: f, message: `${where} has ${has}`, hint };
  }
  if (request.body !== undefined && request.get !== undefined) {
    return {
      field: f,
      message: `${where}: a GET request cannot have a body`,
      hint: 'use post, or remove the body',
    };
  }
  const fields = failFields(request);
  const statuses = fields.flatMap(([name, value]) => (name === 'status' ? value : []));
  const odd = statuses.find((each) => typeof each !== 'number' || each < 200 || each > 599);
  if (odd !== undefined) {
    const message = `${where}: fail: expected a status from 200 to 599, got ${JSON.stringify(odd)}`;
    return { field: f, message, hint: 'for a field of the body, write its path, such as $.status' };
  }
  const refusals = fields.map(([name]) => name).filter((name) => name !== 'status');
  const wrong = [...pathsIn(request.value ?? '$'), ...refusals].find(
    (path) => parsePath(path.replaceAll(/[{}]/g, '')) === null,
  );
  if (wrong === undefined) return null;
  const hint = "write a path as $.value, $.items[0], $.items[*].id or $['a b']";
  return { field: f, message: `${where}: ${wrong} is not a valid JSON path`, hint };
}

function failFields({ fail = [] }: HttpRequest): readonly (readonly [string, Json])[] {
  return [fail].flat().flatMap((each) => Object.entries<Json>(Object(each)));
}

function pathsIn(template: Json): readonly string[] {
  if (typeof template === 'string') return template.startsWith('$') ? [template] : [];
  return typeof template === 'object' && template !== null
    ? Object.values(template).flatMap(pathsIn)
    : [];
}

/** Whether these are the requests of a workload: none is missing, and each knows its names. */
export function checkRequests(
  { name, operations }: Workload,
  requests: Readonly<Record<string, HttpRequest>> | undefined,
): ClientProblem | null {
  if (requests === undefined) {
    const hint = `add its operations (${Object.keys(operations).join(', ')}), or remove it from workloads`;
    return { field: 'http', message: `the mapping has no requests for workload ${name}`, hint };
  }
  const strange = Object.keys(requests).find((f) => operations[f] === undefined);
  if (strange !== undefined) {
    const hint = hintFor(strange, Object.keys(operations));
    return { field: strange, message: `${name} has no operation '${strange}'`, hint };
  }
  for (const [f, shape] of Object.entries(operations)) {
    const request = requests[f];
    if (request === undefined && shape.optional === true) continue;
    const where = `${name}.${f}`;
    if (request === undefined) {
      const hint = `add this operation, which ${shape.summary}`;
      return { field: name, message: `the mapping has no ${where}`, hint };
    }
    const problem = checkNames({ where, f }, shape, request);
    if (problem !== null) return problem;
    const copy = copyRequestOf(request);
    if (copy === undefined) continue;
    if (f !== copyOperationOf(operations)) {
      const hint = `move copy to the workload's read, or use ${COPY_DIGEST}`;
      return { field: 'copy', message: `${where} cannot read a node's copy`, hint };
    }
    const wrong = checkNames({ where: `${where}.copy`, f: 'copy' }, shape, copy);
    if (wrong !== null) return wrong;
  }
  return null;
}

/** A shared header may use the parts of any operation, or a placeholder of another workload's requests. */
export function checkSharedHeaders(
  mapping: HttpMapping,
  { operations }: Workload,
): ClientProblem | null {
  const known = [
    ...['key', 'value', 'process', 'options'],
    ...Object.values(operations).flatMap(({ takes }) => partsOf(takes)),
  ];
  const elsewhere = namesIn([...requestsIn(mapping).values()].flatMap(Object.values));
  const field = namesIn(mapping.headers ?? {}).find(
    (name) => ![...known, ...elsewhere].includes(rootOf(name)),
  );
  if (field === undefined) return null;
  const hint = `valid values: ${[...new Set(known)].map(braced).join(', ')}; write a variable as \${NAME}`;
  return { field, message: `headers: unknown placeholder {${field}}`, hint };
}

function checkNames(
  { where, f }: Place,
  { key, takes }: OperationShape,
  request: HttpRequest,
): ClientProblem | null {
  const parts = partsOf(takes);
  const known = [
    ...(key ? ['key'] : []),
    ...(takes === null ? [] : ['value', ...parts]),
    ...['process', 'options'],
  ];
  const used = namesIn([requestTemplates(request), request.value ?? null]);
  // Braces within a longer text may be part of the server's message.
  const compared = failFields(request).flatMap(([, value]) =>
    typeof value === 'string' && isOnePlaceholder(value) ? namesIn(value) : [],
  );
  const strange = [...used, ...compared].find((name) => !known.includes(rootOf(name)));
  if (strange !== undefined) {
    const message = `${where}: unknown placeholder {${strange}}`;
    return { field: f, message, hint: `valid values: ${known.map(braced).join(', ')}` };
  }
  // What is asked for has to reach the server, or all keys are one.
  const needed = key ? ['key'] : [];
  const missing = needed.find((name) => !used.includes(name));
  if (missing !== undefined) {
    const message = `${where} does not send {${missing}}`;
    return { field: f, message, hint: 'add it to the path, headers or body' };
  }
  if (takes === null || used.some((name) => ['value', ...parts].includes(rootOf(name))))
    return null;
  const hint = `add ${sentenceList(['value', ...parts].map(braced))} to the path or body; the argument is ${takes}`;
  return { field: f, message: `${where} does not send its argument`, hint };
}

const braced = (name: string): string => (name === 'options' ? '{options.NAME}' : `{${name}}`);
