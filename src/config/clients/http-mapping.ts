// How the operations of workloads are asked over HTTP, as data: `http:` in `ordeal.yaml`, and what
// `httpClient` is given.

import type { WorkloadClients } from '../../../workloads/client-types.ts';
import type { Json, JsonObject } from '../../base/json.ts';

/**
 * By workload and operation: the request. Names in braces are put in: `{key}`, `{value}`, parts of
 * a value by their names, `{process}`, and `{options.NAME}`.
 */
export type HttpMapping = HttpSettings & HttpOperations;

/** Requests for the workloads that come with Ordeal; yours go beside them. */
export type HttpOperations = {
  readonly [Name in keyof WorkloadClients]?: {
    readonly [F in keyof WorkloadClients[Name]]?: HttpRequest;
  };
};

/** What all requests have in common. */
export interface HttpSettings {
  /** The name of a port; the first one where it is absent. */
  readonly port?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Statuses with which a request certainly did nothing. */
  readonly definite?: number | readonly number[];
}

/** One operation: a method with its path, and how its answer is read. */
export interface HttpRequest {
  readonly get?: string;
  readonly put?: string;
  readonly post?: string;
  readonly patch?: string;
  readonly delete?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text is sent as it is, all else as JSON. */
  readonly body?: Json;
  /**
   * Where the result is in the answer: `$.value`, `$.items[*].id`, or an object of such paths; all
   * of the answer where it is absent.
   */
  readonly value?: Json;
  /** What is found is a text with JSON in it: `"5"` is 5. */
  readonly parse?: boolean;
  /** When there is nothing: statuses, or `missing`, where `value` leads nowhere. */
  readonly absent?: number | 'missing' | readonly (number | 'missing')[];
  /** When it was refused: statuses, or what the answer then holds: `{ $.succeeded: false }`. */
  readonly fail?: number | JsonObject | readonly (number | JsonObject)[];
}

export const METHODS = ['get', 'put', 'post', 'patch', 'delete'] as const;
export const SETTINGS: readonly string[] = ['port', 'headers', 'definite'];

/** The method and the path of a request that was found to be right. */
export function targetOf(request: HttpRequest): { readonly method: string; readonly path: string } {
  const method = METHODS.find((each) => request[each] !== undefined) ?? 'get';
  return { method: method.toUpperCase(), path: request[method] ?? '/' };
}

/** By workload and operation, without what they have in common. */
export function requestsIn(
  mapping: HttpMapping,
): ReadonlyMap<string, Readonly<Record<string, HttpRequest>>> {
  const workloads = Object.entries(Object(mapping)).filter(([name]) => !SETTINGS.includes(name));
  return new Map(workloads as [string, Readonly<Record<string, HttpRequest>>][]);
}

/**
 * The names of the parts that a value has, by what is said of it: `from` and `to` where that begins
 * with `[from, to]`.
 */
export function partsOf(takes: string | null): readonly string[] {
  const [, names] = /^`[[{]([\w, ]+)[\]}]`/.exec(takes ?? '') ?? [];
  return names?.split(', ') ?? [];
}
