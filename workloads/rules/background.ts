// Watches whether an application's workers make progress after a fault. An API that acknowledges
// jobs has not recovered while nothing processes them.

import { countIds, idOfAction } from '../../checkers/rules/ids.ts';
import {
  type EffectCondition,
  OBSERVE,
  OBSERVE_PROGRESS,
  type Rule,
} from '../../checkers/rules/rule.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import { type Json, objectIn } from '../../src/base/json.ts';
import { requestIdsIn } from '../../src/base/request-ids.ts';
import { clip, count } from '../../src/base/text.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import type { Op } from '../../src/history/types.ts';
import type { BackgroundWatch, Stall } from '../probes.ts';

/** A query that shows a request this soon does not wait for its rows to age. */
const PROMPT_NS = 1e9;

/** The result of `OBSERVE_PROGRESS`. All rows after every fault would bloat the history. */
export type Progress = { readonly rows: number; readonly found: readonly string[] };

export function progressIn(rows: readonly Json[], ids: readonly string[]): Progress {
  const present = countIds(rows, new Set(ids));
  return { rows: rows.length, found: ids.filter((id) => present.has(id)) };
}

/** The action whose every acknowledged request must appear among the rule's rows, if any. */
export function awaitedAction({ condition }: Rule): string | null {
  const isAwaited = condition.kind === 'exactlyOnce' || condition.kind === 'atLeastOnce';
  return isAwaited ? condition.action : null;
}

/** `proven` holds the rules whose observation has shown an effect in this run. */
export function backgroundWatches(
  rules: readonly Rule[],
  actions: readonly string[],
  proven: Set<string>,
): readonly BackgroundWatch[] {
  return rules.flatMap((rule): BackgroundWatch[] => {
    const action = awaitedAction(rule);
    if (action !== null) return [new EffectWatch(rule, action, proven)];
    return isBacklog(rule) ? [new BacklogWatch(rule, actions)] : [];
  });
}

function isBacklog({ condition, everyMs }: Rule): boolean {
  return condition.kind === 'noRows' && everyMs === null;
}

/** Whether a backlog may consist only of old rows, so that an empty one is no proof of progress. */
export function mayLag(rule: Rule, log: RuleLog): boolean {
  if (!isBacklog(rule)) return false;
  const sentAt = new Map(log.allActions().map(({ id, invocation }) => [id, invocation.time]));
  const firstAt = [...sentAt.values()].reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const seeded = log.baseline(rule.name)?.rows.length ?? Number.POSITIVE_INFINITY;
  return !log.observed(rule.name).observations.some(({ rows, time }) => {
    const causes = requestIdsIn(JSON.stringify(rows)).flatMap((id) => sentAt.get(id) ?? []);
    if (rows.length > seeded) causes.push(firstAt);
    return causes.some((at) => time - at < PROMPT_NS);
  });
}

abstract class RuleWatch {
  readonly check: string;
  readonly withinMs: number;
  readonly lateMs: number | undefined;
  progressAt: number | null = null;
  /** The latest successful observation, and the latest error. */
  protected observed: readonly [Op, Op] | null = null;
  protected error = 'it was not made';

  constructor({ name, withinMs, lateMs }: Rule) {
    this.check = name;
    this.withinMs = withinMs;
    this.lateMs = lateMs;
  }

  /** Records an observation, and returns whether it succeeded. */
  protected note(invocation: Op, completion: Op): boolean {
    if (completion.type === 'ok') this.observed = [invocation, completion];
    else this.error = completion.error?.text ?? completion.type;
    return completion.type === 'ok';
  }

  /** `stall`, provided that an observation succeeded after `since`. */
  protected ifObserved(since: number, stall: Stall): Stall {
    if (this.observed === null || this.observed[0].time < since) {
      const text = `the observation of ${this.check} failed: ${this.error}`;
      return { text, isCertain: false, ops: [], unobserved: this.check };
    }
    return { ...stall, ops: [...stall.ops, ...this.observed.map(({ index }) => index)] };
  }
}

/** Progress: the id of a new request appears. */
class EffectWatch extends RuleWatch implements BackgroundWatch {
  readonly needsRequests = true;
  readonly #action: string;
  readonly #by: string | undefined;
  readonly #proven: Set<string>;
  readonly #acknowledged = new Map<string, readonly [Op, Op]>();
  /** The first id, and the newest one at each probe, because single requests may be lost. */
  readonly #sought = new Set<string>();
  #newest: string | null = null;
  #rows: number | null = null;
  #grewAt = Number.NEGATIVE_INFINITY;

  constructor(rule: Rule, action: string, proven: Set<string>) {
    super(rule);
    this.#action = action;
    this.#by = (rule.condition as EffectCondition).by;
    this.#proven = proven;
  }

  completed(invocation: Op, completion: Op): void {
    const { f, key, type, time, value } = completion;
    if (f === this.#action && type === 'ok') {
      this.#newest = String(idOfAction(invocation, completion, this.#by));
      this.#acknowledged.set(this.#newest, [invocation, completion]);
      if (this.#sought.size === 0) this.#sought.add(this.#newest);
    }
    if (f !== OBSERVE_PROGRESS || key !== this.check || this.#firstOf(invocation) === null) return;
    if (!this.note(invocation, completion)) return;
    const { rows, found } = value as Progress;
    if (rows > (this.#rows ?? rows)) this.#grewAt = time;
    this.#rows = Math.max(rows, this.#rows ?? 0);
    if (!found.some((id) => this.#acknowledged.has(id))) return;
    this.progressAt ??= time;
    this.#proven.add(this.check);
  }

  /** The first request that a probe looks for. A shrunk run may have dropped all of them. */
  #firstOf({ value }: Op): readonly [Op, Op] | null {
    const id = (value as readonly string[]).find((each) => this.#acknowledged.has(each));
    return this.#acknowledged.get(id ?? '') ?? null;
  }

  probe(): OpTemplate | null {
    if (this.#newest === null) return null;
    this.#sought.add(this.#newest);
    return { f: OBSERVE_PROGRESS, key: this.check, value: [...this.#sought] };
  }

  stall(since: number): Stall {
    if (!this.#proven.has(this.check)) {
      const text = `the check ${this.check} saw no effect of any ${this.#action}, not even before the fault`;
      return this.ifObserved(since, { text, isCertain: false, ops: [] });
    }
    if (this.#grewAt >= since) {
      const text = `the check ${this.check} saw new rows, but none of a new request; the list may be incomplete, or a worker needs a longer within or a lower --rate`;
      return { text, isCertain: false, ops: [] };
    }
    const first = this.observed === null ? null : this.#firstOf(this.observed[0]);
    const requests = count(this.#acknowledged.size, `new ${this.#action} request`);
    return this.ifObserved(since, {
      text: `it acknowledged ${requests}, but the check ${this.check} saw no effect of them`,
      isCertain: first !== null && first[1].time < since,
      ops: (first ?? []).map(({ index }) => index),
    });
  }
}

/** Progress for `noRows: eventually`: after a new request, there are fewer rows or none. */
class BacklogWatch extends RuleWatch implements BackgroundWatch {
  readonly needsRequests = false;
  readonly #unacknowledged: Set<string>;
  readonly #requests = new Set<string>();
  #previous: readonly string[] = [];
  #hasChanged = false;

  constructor(rule: Rule, actions: readonly string[]) {
    super(rule);
    this.#unacknowledged = new Set(actions);
  }

  completed(invocation: Op, completion: Op): void {
    const { f, key, type, time, value } = completion;
    if (type === 'ok') this.#unacknowledged.delete(f);
    this.#requests.add(String(objectIn(invocation.value)['id']));
    if (f !== OBSERVE || key !== this.check || !this.note(invocation, completion)) return;
    const rows = (value as readonly Json[]).map((row) => JSON.stringify(row));
    // A row that only changes, such as a growing count, is no sign of progress.
    if (rows.length === 0 || rows.length < this.#previous.length) this.progressAt ??= time;
    this.#hasChanged ||= this.#previous.length > 0 && rows.join() !== this.#previous.join();
    this.#previous = rows;
  }

  probe(): OpTemplate | null {
    return this.#unacknowledged.size > 0 ? null : { f: OBSERVE, key: this.check };
  }

  stall(since: number): Stall {
    const text = `the rows of the check ${this.check} remained, such as ${clip(this.#previous[0] ?? '', 80)}`;
    const hasSpread =
      this.#hasChanged || requestIdsIn(this.#previous.join()).some((id) => this.#requests.has(id));
    return this.ifObserved(since, {
      text,
      isCertain: true,
      ops: [],
      ...(!hasSpread && { explainedBy: this.check }),
    });
  }
}
