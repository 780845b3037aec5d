// The rows of an `allOrNothing` observation. Each is a pair of a label and a row of one part, so that
// a history stores them like any other list.

import type { Json } from '../../src/base/json.ts';
import { countIds, idOf, idsInside } from './ids.ts';
import type { AtomicCondition } from './rule.ts';

/** `prepared`: the part's database holds a prepared transaction whose name contains the id. */
export type PartOutcome = 'applied' | 'compensated' | 'prepared' | 'missing';

export type RequestState = 'complete' | 'partial' | 'absent';

/** A part's own rows have its name as their label. No name contains a colon. */
export function labelOf(part: string, list: 'compensation' | 'prepared'): string {
  return `${part}:${list}`;
}

const PREPARED = labelOf('', 'prepared');

export class PartRows {
  /** A row that cannot be an id. */
  readonly odd: { readonly label: string; readonly row: Json } | undefined;
  /** By the name of each prepared transaction, the first part that has it. */
  readonly prepared = new Map<string, string>();
  readonly #rows = new Map<string, Json[]>();
  /** By label, the ids of requests among its rows. */
  readonly #ids = new Map<string, ReadonlySet<string>>();

  constructor(pairs: readonly Json[], known: { has(id: string): boolean }) {
    for (const pair of pairs) {
      // The history of another condition under the same name has no pairs.
      const [label, row = null] = Array.isArray(pair) ? pair : ['the observation', { row: pair }];
      if (typeof row === 'object' && row !== null) this.odd ??= { label: String(label), row };
      const rows = this.#rows.get(String(label)) ?? [];
      if (rows.push(row) === 1) this.#rows.set(String(label), rows);
    }
    for (const [label, rows] of this.#rows) {
      const isPrepared = label.endsWith(PREPARED);
      const names = isPrepared ? rows.map(String) : [];
      for (const name of names)
        if (!this.prepared.has(name)) this.prepared.set(name, label.slice(0, -PREPARED.length));
      const ids = isPrepared ? names.flatMap(idsInside) : [...countIds(rows, known).keys()];
      this.#ids.set(label, new Set(ids.filter((id) => known.has(id))));
    }
  }

  /** Every row that is not null, as an id. */
  get values(): ReadonlySet<string> {
    const rows = [...this.#rows.values()].flat();
    return new Set(rows.filter((row) => row !== null).map(idOf));
  }

  has(label: string, id: string): boolean {
    return this.#ids.get(label)?.has(id) === true;
  }

  hasKnownId(label: string): boolean {
    return (this.#ids.get(label)?.size ?? 0) > 0;
  }

  exampleOf(label: string): Json | undefined {
    return this.#rows.get(label)?.at(-1);
  }

  /** Whether the part's compensation has rows, of which none names a request. */
  hasForeignCompensation(part: string): boolean {
    const label = labelOf(part, 'compensation');
    return this.#rows.has(label) && !this.hasKnownId(label);
  }

  /** A compensation may delete the row of its effect, or precede a request that never arrived. */
  outcomeOf(part: string, id: string): PartOutcome {
    if (this.has(labelOf(part, 'compensation'), id)) return 'compensated';
    if (this.has(part, id)) return 'applied';
    return this.has(labelOf(part, 'prepared'), id) ? 'prepared' : 'missing';
  }

  stateOf({ parts }: AtomicCondition, id: string): RequestState {
    let applied = 0;
    for (const { name } of parts) if (this.outcomeOf(name, id) === 'applied') applied++;
    return applied === parts.length ? 'complete' : applied === 0 ? 'absent' : 'partial';
  }
}
