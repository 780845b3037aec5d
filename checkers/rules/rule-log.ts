// The actions and observations of a history, collected event by event. The checker reads a whole
// history into it; the workload follows the running one, to know when to stop observing.

import type { JsonObject } from '../../src/base/json.ts';
import type { Op } from '../../src/history/types.ts';
import { idOfAction } from './ids.ts';
import { ChainedObservation } from './observation-chain.ts';
import {
  type EffectCondition,
  OBSERVE,
  OBSERVE_FINAL,
  OBSERVE_PROGRESS,
  type Observation,
  type ObservationEvent,
  REHEARSAL,
} from './rule.ts';

export interface Action {
  readonly id: string;
  readonly invocation: Op;
  /** Null while it is in progress. */
  completion: Op | null;
}

/** Whether its effect must be visible in the observation. */
export function isAcknowledged({ completion }: Action, { invoked }: Observation): boolean {
  return completion?.type === 'ok' && completion.index < invoked;
}

export interface Observed {
  /** Those that succeeded, in order. */
  readonly observations: ChainedObservation[];
  /** Those that failed, but recorded the pages that they had read. */
  readonly partial: ObservationEvent[];
  /** Whether a successful observation had a row. */
  hasRows?: true;
  /** The index of the first observation whose rows cannot be rebuilt. */
  damagedAt?: number;
  /** The completion of the last final observation, successful or not. */
  final: Op | null;
  /** When the first final observation completed, in nanoseconds. */
  finalSince?: number;
}

/** Of each action, while the older requests can be read again. */
const RECENT_MAX = 2_000;

export class RuleLog {
  #actions = new Map<string, Action[]>();
  readonly #observed = new Map<string, Observed>();
  #open = new Map<Op['process'], Action>();
  #readHistory: (() => Iterable<Op>) | null = null;
  #hasForgotten = false;
  #lastIndex = -1;
  /** The index of the first action's invocation. */
  firstAction = Number.POSITIVE_INFINITY;

  /** Keeps the memory of a long run flat: old actions are forgotten until a caller needs them all. */
  useHistory(read: () => Iterable<Op>): void {
    this.#readHistory = read;
  }

  push(op: Op): void {
    this.#lastIndex = op.index;
    if (op.process === 'nemesis' || op.f === OBSERVE_PROGRESS) return;
    const isObservation = op.f === OBSERVE || op.f === OBSERVE_FINAL;
    if (op.type === 'invoke') {
      const id = String((op.value as JsonObject | undefined)?.['id']);
      const action = { id, invocation: op, completion: null };
      this.#open.set(op.process, action);
      if (isObservation) return;
      this.firstAction = Math.min(this.firstAction, op.index);
      this.#add(action);
      return;
    }
    const open = this.#open.get(op.process);
    if (open === undefined) return;
    this.#open.delete(op.process);
    open.completion = op;
    if (!isObservation) return;
    const observed = this.observed(op.key ?? '');
    const isFinal = op.f === OBSERVE_FINAL;
    if (isFinal) {
      observed.final = op;
      observed.finalSince ??= op.time;
    }
    const event: ObservationEvent = {
      invoked: open.invocation.index,
      completed: op.index,
      time: op.time,
      notes: op.notes ?? {},
      phase: isFinal ? 'final' : open.invocation.value === REHEARSAL ? 'rehearsal' : 'main',
    };
    if (Array.isArray(op.notes?.pages)) observed.partial.push(event);
    if (op.type !== 'ok') return;
    const observation = ChainedObservation.after(observed.observations.at(-1), event, op.value);
    if (observation === null) {
      observed.damagedAt ??= op.index;
      return;
    }
    observed.observations.push(observation);
    if (observation.size > 0) observed.hasRows = true;
  }

  #add(action: Action): void {
    const { f } = action.invocation;
    let actions = this.#actions.get(f) ?? [];
    if (this.#readHistory !== null && actions.length >= RECENT_MAX) {
      const latest = this.lastAcknowledged(f);
      actions = actions.filter((each) => each === latest || each.completion === null);
      this.#hasForgotten = true;
    }
    actions.push(action);
    this.#actions.set(f, actions);
  }

  #restore(): void {
    if (!this.#hasForgotten || this.#readHistory === null) return;
    const whole = new RuleLog();
    for (const op of this.#readHistory()) if (op.index <= this.#lastIndex) whole.push(op);
    this.#actions = whole.#actions;
    this.#open = whole.#open;
    this.#readHistory = null;
  }

  actions(name: string): readonly Action[] {
    this.#restore();
    return this.#actions.get(name) ?? [];
  }

  lastAcknowledged(name: string): Action | undefined {
    return this.#actions.get(name)?.findLast(({ completion }) => completion?.type === 'ok');
  }

  /** The actions of a condition, each with the id by which rows name it. */
  identified({ action, by }: Pick<EffectCondition, 'action' | 'by'>): readonly Action[] {
    if (by === undefined) return this.actions(action);
    return this.actions(action).flatMap((each) => {
      const id = idOfAction(each.invocation, each.completion, by);
      return id === null ? [] : { ...each, id };
    });
  }

  allActions(): readonly Action[] {
    this.#restore();
    return [...this.#actions.values()].flat();
  }

  /** The rule's observation before the first action, if it succeeded. */
  baseline(rule: string): Observation | null {
    const [first] = this.observed(rule).observations;
    return first !== undefined && first.completed < this.firstAction ? first : null;
  }

  /** The time from the rule's first final observation to its last. */
  watchedMs(rule: string): number {
    const { final, finalSince = 0 } = this.observed(rule);
    return final === null ? 0 : (final.time - finalSince) / 1e6;
  }

  observed(rule: string): Observed {
    const observed = this.#observed.get(rule) ?? { observations: [], partial: [], final: null };
    this.#observed.set(rule, observed);
    return observed;
  }
}
