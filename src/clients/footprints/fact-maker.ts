// Reduces rows and responses to facts. Values are replaced by numbers, so that none is stored.

import type { Facts, Response } from '../../../checkers/footprints/reading.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import { canonicalJson, type Json, type JsonObject } from '../../base/json.ts';
import { shortHash } from '../../base/short-hash.ts';
import type { RowChange } from '../changes/types.ts';
import { looksSecret } from '../steps/flow.ts';
import type { StepResult } from '../steps/step.ts';

/** A table with more changed rows gets no details. */
const DETAILED_ROWS_MAX = 20;
const FIELDS = { depthMax: 3, countMax: 60 };
const TIMESTAMP = /^\d{4}-\d\d-\d\d[ T]\d\d:/;
/** Unix times from 2020 to 2049, in seconds. */
const EPOCH = { minimum: 1.58e9, maximum: 2.5e9 };
/** Any authenticated request may set these, whatever it does. */
const ACTIVITY = /^last_?(log_?in|sign_?in|seen|used|activ|access|visit)/i;

export class FactMaker {
  readonly #numbers = new Map<string, number>();

  /** `id` is the request's, which is the same value in each request. */
  ofChanges(changes: readonly RowChange[], id: string): Facts {
    const facts: Record<string, number> = {};
    for (const [table, rows] of groupBy(changes, (each) => each.table)) {
      for (const fact of rows.flatMap((row) => this.#ofRow(table, row, id))) {
        if (rows.length <= DETAILED_ROWS_MAX || !fact.includes(' '))
          facts[fact] = (facts[fact] ?? 0) + 1;
      }
    }
    return facts;
  }

  #ofRow(table: string, { before, after }: RowChange, id: string): readonly string[] {
    if (after === null) return [`-${table}`];
    if (before !== null) return this.#ofUpdate(table, before, after, id);
    const details = Object.entries(after).flatMap(([column, value]) => [
      `+${table} ${plain(column)}=${this.#numberOf(value, id)}`,
      ...(isEmpty(value) ? [] : [`+${table} ${plain(column)} set`]),
    ]);
    return [`+${table}`, ...details];
  }

  #ofUpdate(table: string, before: JsonObject, after: JsonObject, id: string): readonly string[] {
    return Object.keys({ ...before, ...after }).flatMap((column) => {
      const [old, now] = [before[column] ?? null, after[column] ?? null];
      const hasOnlyAdvanced = isTime(now) && (isTime(old) || ACTIVITY.test(column));
      if (hasOnlyAdvanced || canonicalJson(old) === canonicalJson(now)) return [];
      const effect = `~${table}.${plain(column)}`;
      const step = looksSecret(column) ? Number.NaN : sizeOf(now) - sizeOf(old);
      const steps = step ? [`${effect} by ${Number(step.toFixed(6))}`] : [];
      return [effect, `${effect} to ${this.#numberOf(now, id)}`, ...steps];
    });
  }

  ofResult({ kind, reply }: StepResult, id: string): Response {
    const { text = '', body = null, http } = reply ?? {};
    const format = text.trim() === '' ? 'empty' : body === text ? 'text' : 'json';
    const fields = format === 'json' ? this.#fieldsOf(body, '$', 0, id) : [];
    return {
      isOk: kind === 'ok',
      status: http?.status ?? null,
      format,
      fields: fields.slice(0, FIELDS.countMax),
    };
  }

  #fieldsOf(value: Json, path: string, depth: number, id: string): readonly string[] {
    if (isEmpty(value)) return [];
    if (typeof value !== 'object') return [path, `${path}=${this.#numberOf(value, id)}`];
    if (Array.isArray(value) || depth === FIELDS.depthMax) return [path];
    // A key may itself be a token.
    return Object.entries(value as JsonObject).flatMap(([key, each]) =>
      this.#fieldsOf(each, `${path}.${/^[a-z_]{1,24}$/i.test(key) ? key : '*'}`, depth + 1, id),
    );
  }

  #numberOf(value: Json, id: string): string {
    const key = isTime(value) ? 'time' : shortHash(canonicalJson(value).replaceAll(id, '{id}'));
    if (!this.#numbers.has(key)) this.#numbers.set(key, this.#numbers.size);
    return `#${this.#numbers.get(key)}`;
  }
}

function plain(column: string): string {
  return column.replace(/[\s.=]/g, '_');
}

function isEmpty(value: Json): boolean {
  return !value || (Array.isArray(value) && value.length === 0);
}

function isTime(value: Json): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  const isEpoch = (unit: number): boolean =>
    Number(value) > EPOCH.minimum * unit && Number(value) < EPOCH.maximum * unit;
  return TIMESTAMP.test(String(value)) || [1, 1e3, 1e6, 1e9].some(isEpoch);
}

/** A number, or the length of a list. Drivers return decimals as text. */
function sizeOf(value: Json): number {
  if (Array.isArray(value)) return value.length;
  return /^-?\d{1,15}(\.\d+)?$/.test(String(value)) && !isTime(value) ? Number(value) : Number.NaN;
}
