// A recorded request, split into values whose origins can be traced.

import type { Json } from '../../base/json.ts';
import type { RequestStep, ValueSelector } from '../../config/steps/definition.ts';
import type { Exchange, SeenWrite } from '../exchange.ts';

/** One value in a request. */
export interface Slot {
  readonly place: 'path' | 'query' | 'body' | 'header' | 'basic' | 'cookie';
  /** The field's name in kebab case. For a path segment, it is the previous segment. */
  readonly key: string;
  /** The name of the enclosing field. */
  readonly parent?: string;
  readonly text: string;
  readonly isNumber?: boolean;
  /** Whether a path segment is a value, and not part of the route. */
  isParameter?: boolean;
  origin?: Issued | Chosen | undefined;
  /** The responses that have this value, the most likely origin first. */
  sources?: readonly Issued[];
}

/** A value from the response to `call`. */
export interface Issued {
  readonly kind: 'issued';
  readonly call: Call;
  readonly key: string;
  readonly text: string;
  readonly selector: ValueSelector;
  /** The kinds of resource that the value may identify. */
  readonly nouns: readonly string[];
  /** Whether `call` created that resource. */
  readonly isCreated: boolean;
  /** Another place in the response that the test may have meant: a `number` beside an equal `id`. */
  rival?: Issued;
  readonly isNumber?: boolean;
}

/** A value that the client first sent in `call`. A `reference` may also name existing data. */
export interface Chosen {
  readonly kind: 'name' | 'reference' | 'password';
  readonly call: Call;
  readonly slot: Slot;
  /** The chosen name with which this one ends: `shop.test` for `www.shop.test` or `ann@shop.test`. */
  readonly domain?: Chosen | undefined;
  /** The word may select one of several handlers. Only a fresh name that succeeds disproves that. */
  readonly mayBeHandler?: boolean;
}

/** Writes the templates of a step. */
export interface Writer {
  /** `encode` applies to literal text only. */
  value(slot: Slot, encode?: (text: string) => string): string | number;
  literal(text: string): string;
  flag(value: boolean): boolean;
}

export type Template<Result> = (writer: Writer) => Result;

export interface Call {
  readonly index: number;
  readonly exchange: Exchange;
  /** The method, or its `_method` override. */
  readonly verb: string;
  readonly path: string;
  /** The GraphQL field or JSON-RPC method, or an empty string. */
  readonly operation: string;
  /** The value that selects one of the path's handlers, or an empty string. */
  readonly handler: string;
  readonly isWrite: boolean;
  readonly succeeded: boolean;
  readonly slots: readonly Slot[];
  readonly template: Template<RequestStep>;
  /** Why no step can send this request. */
  readonly obstacle: string | undefined;
}

export function parseJson(text: string): Json | undefined {
  if (!/^\s*[[{"\d]/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function segmentsOf(call: Call): readonly Slot[] {
  return call.slots.filter(({ place }) => place === 'path');
}

export function writesOf({ exchange }: Call): readonly SeenWrite[] {
  return [...(exchange.writes?.values() ?? [])];
}

/** The tables that the call wrote. Beside other requests, they are those that it may have written. */
export function tablesOf(call: Call): readonly string[] {
  const all = writesOf(call).filter(({ isOutside }) => !isOutside);
  const sole = all.filter(({ isSole }) => isSole);
  return (sole.length > 0 ? sole : all).map(({ name }) => tableOf(name));
}

/** Takes the name of a statement or of a table. */
export function tableOf(name: string): string {
  return name.toLowerCase().replace(/.*[ .]/, '');
}

export function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
