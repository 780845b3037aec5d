// Names the requests of HTTP/1 and HTTP/2, and classifies their responses.

import { shortHash } from '../../../base/short-hash.ts';
import type { CallRole, ReplyStatus } from '../../abilities/points.ts';
import { findOperation } from './graphql.ts';
import { operationPattern, pathPattern } from './names.ts';
import { type Label, label } from './parser.ts';

export type HttpHeaders = ReadonlyMap<string, string>;

interface HttpRequest {
  readonly method: string;
  readonly target: string;
  readonly headers: HttpHeaders;
  /** As much as has arrived. */
  readonly body: Buffer;
}

/** One of several things that a single URL can do. */
interface Operation {
  readonly name: string;
  /** Distinguishes operations of one name. */
  readonly detail?: string;
  /** Absent if only the HTTP method indicates it. */
  readonly isRead?: boolean;
}

const READS: readonly string[] = ['GET', 'HEAD', 'OPTIONS', 'PROPFIND', 'QUERY'];
const AWS_READS = /^((Batch|Transact)?GetItems?|Query|Scan|(List|Describe)[A-Z]\w*)$/;
const RPC_PATH = /\/[a-z][\w.]*\/[a-z]\w*$/i;
const STREAM_TYPES = /event-stream|ndjson|jsonl|json-seq|stream\+json|x-mixed-replace/i;

export function describeRequest(request: HttpRequest): Label {
  const { method, target, headers } = request;
  if (isGrpc(headers) && RPC_PATH.exec(target)?.index === 0) return label('write', method, target);
  const operations = operationsOf(request);
  const isSafe = READS.includes(method);
  const mayRead = isSafe || (method === 'POST' && operations.length > 0);
  const isRead = mayRead && operations.every((each) => each.isRead ?? isSafe);
  const details = listOf(operations.flatMap(({ detail }) => detail ?? []));
  const names = listOf(operations.map(({ name }) => name));
  return {
    ...label(isRead ? 'read' : 'write', method, pathPattern(target), names),
    shape: details && shortHash(details),
  };
}

export function isGrpc(headers: HttpHeaders): boolean {
  return /^application\/grpc(?!-)/i.test(headers.get('content-type') ?? '');
}

/** Whether the body may never end. */
export function isStream(headers: HttpHeaders): boolean {
  return !headers.has('content-length') && STREAM_TYPES.test(headers.get('content-type') ?? '');
}

export function statusOf(code: number, role: CallRole | undefined): ReplyStatus {
  if (code >= 400) return 'error';
  return role === 'read' && (code === 204 || code === 304) ? 'empty' : 'ok';
}

function operationsOf({ target, headers, body }: HttpRequest): Operation[] {
  const type = headers.get('content-type') ?? '';
  const action = headers.get('x-amz-target')?.split('.').at(-1);
  if (action) return [{ name: operationPattern(action), isRead: AWS_READS.test(action) }];
  const isRpc = /grpc-web|connect\+/i.test(type) || headers.has('connect-protocol-version');
  const procedure = isRpc ? RPC_PATH.exec(target)?.[0] : undefined;
  if (procedure !== undefined) return [{ name: procedure.slice(1) }];
  const parameters = Object.fromEntries(new URLSearchParams(/\?.*/s.exec(target)?.[0]));
  const text = body.toString('latin1');
  const content = /^application\/graphql(;|$)/i.test(type)
    ? { ...parameters, query: text }
    : parseJson(text);
  const messages = [content ?? { ...parameters, extensions: parseJson(parameters.extensions) }];
  return messages
    .flat()
    .map(fieldsOf)
    .flatMap((message) => jsonRpcOperation(message) ?? graphqlOperation(message, target) ?? []);
}

function jsonRpcOperation({
  jsonrpc,
  method,
  params,
  id,
}: Record<string, unknown>): Operation | null {
  const isRpc = jsonrpc !== undefined || (Array.isArray(params) && id !== undefined);
  return isRpc && typeof method === 'string'
    ? { name: operationPattern(method), isRead: false }
    : null;
}

function graphqlOperation(message: Record<string, unknown>, target: string): Operation | null {
  const { query, operationName, extensions, documentId, doc_id, id } = message;
  const wanted = typeof operationName === 'string' ? operationName : '';
  const operation = typeof query === 'string' ? findOperation(query, wanted) : null;
  if (operation !== null) {
    const detail = listOf(operation.fields.map(operationPattern));
    const name = operation.name === '' ? detail : operationPattern(operation.name);
    return { name, detail, isRead: operation.type !== 'mutation' };
  }
  const hash = fieldsOf(fieldsOf(extensions).persistedQuery).sha256Hash;
  // At other URLs, fields with these names hold the application's values.
  if (hash === undefined && !/^[^?]*\/graphql\/?(\?|$)/i.test(target)) return null;
  if (wanted !== '') return { name: operationPattern(wanted) };
  const key = hash ?? documentId ?? doc_id ?? id;
  return key === undefined ? null : { name: 'persisted', detail: JSON.stringify(key) };
}

/** The size and order of a batch do not change its name. */
function listOf(names: readonly string[]): string {
  return [...new Set(names)].sort().join(',');
}

function fieldsOf(value: unknown): Record<string, unknown> {
  return typeof value === 'object' ? { ...value } : {};
}

function parseJson(text = ''): unknown {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
