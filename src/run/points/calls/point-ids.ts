// Computes the ids of points. An id is a hash of the names of calls, so it changed where a table
// got a new name (see `CallRequest.formerName`). `--only` accepts the former id too.

import type { CallName } from '../../../faults/vocabulary/point.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import { pointId } from '../selection.ts';
import { callKey } from './call-names.ts';

/** Gives the parts of an id either as they are today, or as earlier versions had them. */
export interface Naming {
  call(call: CallName): CallName;
  id(id: string): string;
}

const CURRENT: Naming = { call: (call) => call, id: (id) => id };

export class PointIds {
  /** By `callKey`. */
  readonly #formerCalls = new Map<string, CallName>();
  readonly #formerIds = new Map<string, string>();
  readonly #former: Naming = {
    call: (call) => this.#formerCalls.get(callKey(call)) ?? call,
    id: (id) => this.#formerIds.get(id) ?? id,
  };

  /** `call` is the name that points use, which may be a pattern for several calls. */
  noteFormerName({ name, formerName }: HeldCall, call: CallName): void {
    if (formerName === undefined || !call.name.startsWith(name)) return;
    const former = { ...call, name: formerName + call.name.slice(name.length) };
    this.#formerCalls.set(callKey(call), former);
  }

  create(partsOf: (naming: Naming) => readonly unknown[]): string {
    const id = pointId(...partsOf(CURRENT));
    const formerId = this.#formerCalls.size === 0 ? id : pointId(...partsOf(this.#former));
    if (formerId !== id) this.#formerIds.set(id, formerId);
    return id;
  }

  /** The id of one variant of a point, such as an iteration. */
  derive(id: string, variant: string | number): string {
    return this.create((naming) => [naming.id(id), variant]);
  }

  formerIdOf(id: string): string | undefined {
    return this.#formerIds.get(id);
  }
}
