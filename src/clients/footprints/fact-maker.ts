// Reduces rows and responses to facts. Values are replaced by numbers, so that none is stored.

import { moveFact, rounded } from '../../../checkers/footprints/facts.ts';
import type { Facts, Response, Steps } from '../../../checkers/footprints/reading.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import { canonicalJson, type Json, type JsonObject } from '../../base/json.ts';
import { shortHash } from '../../base/short-hash.ts';
import type { RowChange } from '../changes/types.ts';
import type { StepResult } from '../steps/step.ts';
import { isTime, stepOf } from './numbers.ts';

/** A table with more changed rows gets only the details that several rows share. */
const DETAILED_ROWS_MAX = 20;
const FIELDS = { depthMax: 3, countMax: 60 };
/** Any authenticated request may set these, whatever it does. */
const ACTIVITY = /^last_?(log_?in|sign_?in|seen|used|activ|access|visit)/i;

export class FactMaker {
  readonly #numbers = new Map<string, number>();
  readonly #rows = new Map<string, number>();

  /** `id` is the request's, which is the same value in each request. */
  ofChanges(changes: readonly RowChange[], id: string): Facts {
    const facts: Record<string, number> = {};
    for (const [table, rows] of groupBy(changes, (each) => each.table)) {
      const all = rows.flatMap((row) => this.#ofRow(table, row, id));
      for (const [fact, { length }] of groupBy(all, (each) => each)) {
        if (rows.length <= DETAILED_ROWS_MAX || length > 1 || !fact.includes(' '))
          facts[fact] = length;
      }
    }
    return facts;
  }

  stepsOf(changes: readonly RowChange[]): Steps {
    const steps: Record<string, Record<string, number>> = {};
    for (const { table, key, before, after } of changes) {
      if (before === null || after === null) continue;
      for (const column of Object.keys({ ...before, ...after })) {
        const step = rounded(stepOf(column, before[column] ?? null, after[column] ?? null));
        if (step === 0) continue;
        const effect = `~${table}.${plain(column)}`;
        const rows = steps[effect] ?? {};
        // Without a key, the old version identifies a row, at least within its episode.
        let name = `${table} ${key ?? canonicalJson(before)}`;
        while (this.#rowNumberOf(name) in rows) name += '+';
        rows[this.#rowNumberOf(name)] = step;
        steps[effect] = rows;
      }
    }
    return steps;
  }

  #rowNumberOf(name: string): string {
    if (!this.#rows.has(name)) this.#rows.set(name, this.#rows.size);
    return `#${this.#rows.get(name)}`;
  }

  #ofRow(table: string, { before, after }: RowChange, id: string): readonly string[] {
    if (after === null) return [`-${table}`];
    if (before !== null) return this.#ofUpdate(table, before, after, id);
    const details = Object.entries(after).flatMap(([column, value]) => [
      `+${table} ${plain(column)}=${this.numberOf(value, id)}`,
      ...(isEmpty(value) ? [] : [`+${table} ${plain(column)} set`]),
    ]);
    return [`+${table}`, ...details];
  }

  #ofUpdate(table: string, before: JsonObject, after: JsonObject, id: string): readonly string[] {
    return Object.keys({ ...before, ...after }).flatMap((column) => {
      const [old, now] = [before[column] ?? null, after[column] ?? null];
      const step = stepOf(column, old, now);
      const hasOnlyAdvanced = step === 0 && isTime(now) && (isTime(old) || ACTIVITY.test(column));
      if (hasOnlyAdvanced || canonicalJson(old) === canonicalJson(now)) return [];
      const effect = `~${table}.${plain(column)}`;
      const steps = step ? [moveFact(effect, step)] : [];
      return [effect, `${effect} to ${this.numberOf(now, id)}`, ...steps];
    });
  }

  ofResult({ kind, reply }: StepResult, id: string): Response {
    const { text = '', body = null, http } = reply ?? {};
    // A client notices a body that is cut off, so that is not an empty success.
    const format = http?.cut
      ? 'text'
      : text.trim() === ''
        ? 'empty'
        : body === text
          ? 'text'
          : 'json';
    const fields = format === 'json' ? this.#fieldsOf(body, '$', 0, id) : [];
    return {
      // A step's `ok` may tolerate an error, but a client would still retry it.
      isOk: kind === 'ok' && (http?.status ?? 0) < 400,
      status: http?.status ?? null,
      format,
      fields: fields.slice(0, FIELDS.countMax),
    };
  }

  #fieldsOf(value: Json, path: string, depth: number, id: string): readonly string[] {
    // Many applications report a success as `code: 0`.
    if (isEmpty(value)) return depth === 1 ? [`${path}=${this.numberOf(value, id)}`] : [];
    if (typeof value !== 'object') return [path, `${path}=${this.numberOf(value, id)}`];
    if (Array.isArray(value) || depth === FIELDS.depthMax) return [path];
    // A key may itself be a token.
    return Object.entries(value as JsonObject).flatMap(([key, each]) =>
      this.#fieldsOf(each, `${path}.${/^[a-z_]{1,24}$/i.test(key) ? key : '*'}`, depth + 1, id),
    );
  }

  numberOf(value: Json, id: string): string {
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
