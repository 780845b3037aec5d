// A series of calls that belong together: those of one action, one background job or one start.

import type { JsonObject } from '../../../base/json.ts';
import type {
  CallName,
  CallPoint,
  PointFault,
  TracedCall,
} from '../../../faults/vocabulary/point.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import { callKey } from './call-names.ts';

const TRACE_MAX = 200;
const PATH_MAX = 200;
const REQUESTS_MAX = 200;

export type Traced = { -readonly [Field in keyof TracedCall]: TracedCall[Field] };

export interface Origin {
  readonly action?: string;
  readonly values?: JsonObject;
}

export class Strand {
  readonly phase: Exclude<CallPoint['phase'], 'session'>;
  readonly trace: Traced[] = [];
  readonly requests = new Set<string>();
  /** The `callKey` of each call that was last made between a `BEGIN` and its end. */
  readonly transactional = new Set<string>();
  origin: Origin;
  /** The calls that follow it are error handlers and retries. */
  fault: PointFault | null = null;
  /** When its latest call began or ended. */
  activeAt: number | null = null;
  /** Each call once, with the connection on which it is in progress. */
  readonly #path = new Map<string, { readonly call: CallName; open: number | null }>();
  /** By `callKey`, how often the path has each call. */
  readonly #counts = new Map<string, number>();
  readonly #visited = new Set<string>();

  constructor(phase: Strand['phase'], origin: Origin = {}) {
    this.phase = phase;
    this.origin = origin;
  }

  has(call: CallName): boolean {
    return this.#path.has(callKey(call));
  }

  countOf(call: CallName): number {
    return this.#counts.get(callKey(call)) ?? 0;
  }

  /** Records a point's id, and returns whether this strand has been there before. */
  revisits(id: string): boolean {
    return this.#visited.size === this.#visited.add(id).size;
  }

  /** Calls that the same service makes in parallel may come in any order, so they are left out. */
  pathTo({ from, connection }: HeldCall): readonly CallName[] {
    return [...this.#path.values()]
      .filter(({ call, open }) => open === null || open === connection || call.from !== from)
      .map(({ call }) => call);
  }

  /** Returns a function that marks the call as completed. */
  extend(call: CallName, connection: number): () => void {
    const key = callKey(call);
    this.#counts.set(key, this.#path.has(key) ? this.countOf(call) + 1 : 1);
    const step = { call, open: this.#path.delete(key) ? null : connection };
    this.#path.set(key, step);
    if (this.#path.size > PATH_MAX) this.#path.delete(this.#path.keys().next().value as string);
    return () => {
      step.open = null;
    };
  }

  /** Removes a call and all later ones from the path; without one, all calls. */
  rewind(call?: CallName): void {
    const keys = [...this.#path.keys()];
    const first = call === undefined ? 0 : keys.indexOf(callKey(call));
    for (const key of first < 0 ? [] : keys.slice(first)) this.#path.delete(key);
  }

  /** A long trace keeps the calls around its fault. */
  record(call: Traced): void {
    if (this.fault === null && this.trace.length >= TRACE_MAX / 2) this.trace.shift();
    if (this.trace.length < TRACE_MAX) this.trace.push(call);
  }

  noteRequests(ids: readonly string[]): void {
    if (this.requests.size < REQUESTS_MAX) for (const id of ids) this.requests.add(id);
  }
}
