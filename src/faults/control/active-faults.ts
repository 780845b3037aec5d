// The faults that are active, and the desired state of the cluster that follows from them.

import type { Hit, PlannedFault, ResolvedFault } from '../../runtime/faults.ts';
import type { Disturbance } from '../disturbance.ts';
import type { Measurement } from '../measurement.ts';
import type { Place, Places } from '../turns.ts';
import type { Asks } from '../vocabulary/asks.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';

/** A fault that is on. */
export interface Carried {
  readonly fault: PlannedFault;
  readonly nemesis: Nemesis;
  readonly resolved: ResolvedFault;
  readonly hit: Hit;
  readonly measurement: Measurement;
  readonly injectedAt: number;
  /** What it asks of the cluster at the moment. */
  asks: Asks;
  /** Ends what it changes by itself, if anything. */
  rhythm: AbortController | null;
  /** Where it acts. */
  readonly places: ReadonlySet<Place>;
}

export class ActiveFaults {
  /** What is asked besides the plan. */
  held: Asks = {};
  readonly #disturbance: Disturbance;
  readonly #byId = new Map<string, Carried>();

  constructor(disturbance: Disturbance) {
    this.#disturbance = disturbance;
  }

  /** In the order of injection. */
  all(): readonly Carried[] {
    return [...this.#byId.values()];
  }

  get(id: string): Carried | undefined {
    return this.#byId.get(id);
  }

  has(id: string): boolean {
    return this.#byId.has(id);
  }

  add(carried: Carried): void {
    this.#byId.set(carried.fault.id, carried);
  }

  delete(id: string): void {
    this.#byId.delete(id);
  }

  /** What the faults of the plan that are on ask for, but for one of them. */
  asked(id: string | null = null): readonly Asks[] {
    return this.all().flatMap(({ fault, asks }) => (fault.id === id ? [] : [asks]));
  }

  /** Brings these places of the cluster to the desired state. */
  apply(places: Places): Promise<void> {
    return this.#disturbance.apply([...this.asked(), this.held], places);
  }
}
