// What a history says of lines that were logged, deleted and searched for.

import type { Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { operationsOf } from './operations.ts';

const NEVER = Number.POSITIVE_INFINITY;

export interface Line {
  readonly source: string;
  readonly began: Op;
  /** Null where it may not have been logged. */
  readonly ended: Op | null;
  /** The first event that may have deleted it. */
  deletedFrom: number;
  /** The first event after which it certainly was. */
  deletedBy: number;
  /** The first event by which somebody had found it. */
  foundBy: number;
}

/** By name. */
export type Lines = ReadonlyMap<string, Line>;

export interface Search {
  readonly key: string;
  readonly began: Op;
  readonly ended: Op;
  /** Names of lines. */
  readonly found: readonly string[];
}

export interface Searches {
  readonly lines: ReadonlyMap<string, Lines>;
  readonly searches: readonly Search[];
  /** When the last `log` or `delete` was over; nanoseconds. */
  readonly restNs: number;
}

/** By which event a line was there for certain. */
export const endOf = ({ ended }: Line): number => ended?.index ?? NEVER;

/** The operation whose value is malformed, where there is one. */
export function readSearches(history: History): Searches | Op {
  const byKey = new Map<string, Map<string, Line>>();
  let restNs = 0;
  const changes = operationsOf(history, (f) => f === 'log' || f === 'delete');
  for (const { began, ended } of changes) {
    const line = readLine(began.value ?? null);
    if (line === null) return began;
    restNs = Math.max(restNs, (ended ?? began).time);
    if (began.f !== 'log' || ended?.type === 'fail') continue;
    const { key = '' } = began;
    const lines = byKey.get(key) ?? new Map<string, Line>();
    byKey.set(key, lines);
    const isLogged = ended?.type === 'ok';
    lines.set(line.name, {
      ...{ source: line.source, began, ended: isLogged ? ended : null },
      ...{ deletedFrom: NEVER, deletedBy: NEVER, foundBy: NEVER },
    });
  }
  for (const { began, ended } of changes) {
    const name = readLine(began.value ?? null)?.name ?? '';
    const line = byKey.get(began.key ?? '')?.get(name);
    if (began.f !== 'delete' || ended?.type === 'fail' || line === undefined) continue;
    line.deletedFrom = Math.min(line.deletedFrom, began.index);
    if (ended?.type === 'ok') line.deletedBy = Math.min(line.deletedBy, ended.index);
  }
  const searches: Search[] = [];
  for (const { began, ended } of operationsOf(history, (f) => f === 'search')) {
    if (ended?.type !== 'ok') continue;
    const { key = '', value = null } = ended;
    const found = Array.isArray(value) ? value.map(nameOf) : [null];
    if (found.includes(null)) return ended;
    searches.push({ key, began, ended, found: found as readonly string[] });
    for (const name of found) {
      const line = byKey.get(key)?.get(name ?? '');
      if (line !== undefined) line.foundBy = Math.min(line.foundBy, ended.index);
    }
  }
  return { lines: byKey, searches, restNs };
}

function readLine(value: Json): { readonly name: string; readonly source: string } | null {
  const { source, id = null } = (value ?? {}) as { readonly source?: Json; readonly id?: Json };
  const name = nameOf([source ?? null, id]);
  return name === null ? null : { name, source: String(source) };
}

function nameOf(line: Json): string | null {
  if (!Array.isArray(line)) return null;
  const [source, id] = line;
  return typeof source === 'string' && typeof id === 'number' ? `${source} ${id}` : null;
}
