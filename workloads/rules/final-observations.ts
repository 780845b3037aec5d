// Observes each rule after recovery until its result is settled. Queues and retries may still be at
// work then, so a rule may take a while to hold, and a duplicate may arrive after it first held.

import { mayResolve } from '../../checkers/rules/lateness.ts';
import { OBSERVE_FINAL, type Rule } from '../../checkers/rules/rule.ts';
import { checkObservation, checkRule } from '../../checkers/rules/rule-checker.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import { objectIn } from '../../src/base/json.ts';
import type { Generator } from '../../src/generator/generator.ts';
import { sequence } from '../../src/generator/sequence.ts';
import { type Errand, finalErrands } from '../final-reads.ts';
import type { Patience } from '../probes.ts';

/** A rule must hold for this long before its observations end early. */
const SETTLED_NS = 2e9;
/** Each observation is stored with all its rows, so they are not made more often. */
const PAUSE_NS = 1e9;
const LATE_PAUSE_NS = 2e9;
/** A backlog that shrank this recently is still draining. */
const DRAINING_NS = 6e9;
/** An effect that is still missing after this long probably comes from a redelivered job. */
const REDELIVERY_NS = 15e9;
/** How long an observation that fails at the rule's deadline is still repeated. */
export const FAILING_GRACE_MS = 3_000;
/** The extra time for rows that a lagging rule shows at its deadline. It fits into the final phase. */
const RELAPSE_GRACE_MS = 10_000;

/**
 * `log` has the events so far, and gets those of these observations. The `lagging` rules are observed
 * for their whole `within`, so that the rows of a stalled worker become old enough to appear.
 */
export function finalObservations(
  rules: readonly Rule[],
  log: RuleLog,
  lagging: readonly Rule[] = [],
  patience?: Patience,
): Generator {
  const errands = rules.map((rule) => {
    const errand = untilSettled(rule, log, lagging.includes(rule));
    return patience === undefined ? errand : withPatience(errand, rule, log, patience);
  });
  const repeated: Generator = {
    next(context) {
      const outdated = outdatedRules(rules, log);
      return finalErrands(outdated.map((rule) => untilValid(rule, log, patience))).next(context);
    },
    update: () => repeated,
  };
  return recorded(sequence([finalErrands(errands), repeated]), log);
}

/** The job that delivered one rule's effect late may have broken the rules that held before. */
function outdatedRules(rules: readonly Rule[], log: RuleLog): readonly Rule[] {
  const late = rules.filter((rule) => {
    const { observations, finalSince = Number.POSITIVE_INFINITY } = log.observed(rule.name);
    const observation = observations.find(({ time }) => time >= finalSince + REDELIVERY_NS);
    if (observation === undefined) return false;
    return checkObservation(rule, log, observation).verdict === 'invalid' && holds(rule, log);
  });
  // A request that was in no part may have begun to take effect while another rule was awaited.
  const isOutdated = (rule: Rule): boolean =>
    (rule.condition.kind === 'allOrNothing' ? rules : late).some((other) => other !== rule);
  return rules.filter((rule) => isOutdated(rule) && holds(rule, log));
}

/** Late work may start further work, so the rule gets its `within` again. */
function untilValid(rule: Rule, log: RuleLog, patience?: Patience): Errand {
  let since: number | null = null;
  const errand: Errand = {
    ...observing(rule),
    after({ time }) {
      since ??= time;
      if (holds(rule, log) || time - since >= rule.withinMs * 1e6) return null;
      if (!patience?.isHurried()) return errand;
      return cutShort(rule, log, patience);
    },
  };
  return errand;
}

function observing({ name }: Rule): Omit<Errand, 'after'> {
  return {
    op: { f: OBSERVE_FINAL, key: name },
    attemptsMax: Number.POSITIVE_INFINITY,
    pauseNs: PAUSE_NS,
  };
}

function holds(rule: Rule, log: RuleLog): boolean {
  return checkRule(rule, log, []).verdict === 'valid';
}

function cutShort(rule: Rule, log: RuleLog, patience: Patience): null {
  if (rule.everyMs === null || !isViolated(rule, log)) patience.cutShort.add(rule.name);
  return null;
}

function untilSettled(rule: Rule, log: RuleLog, mayLag: boolean): Errand {
  const { withinMs, watchMs = 0 } = rule;
  let holdsSince: number | null = null;
  let wasSettled = false;
  const errand: Errand = {
    ...observing(rule),
    after({ type, time }) {
      const watchedMs = log.watchedMs(rule.name);
      const lateMs = watchedMs - Math.max(withinMs, watchMs);
      const observation = log.observed(rule.name).observations.at(-1);
      if (type !== 'ok' || observation === undefined) {
        return lateMs < FAILING_GRACE_MS ? errand : null;
      }
      const { verdict } = checkObservation(rule, log, observation);
      // These rows may be new work, such as a scheduled job, instead of a stalled worker's.
      const isRelapse = mayLag && wasSettled && watchMs < withinMs && verdict === 'invalid';
      if (isRelapse && lateMs < Math.min(withinMs, RELAPSE_GRACE_MS)) return errand;
      // One violation is enough for a rule that must always hold.
      const mustHold = rule.everyMs !== null || watchedMs >= withinMs;
      if (lateMs >= 0 || (verdict === 'invalid' && mustHold)) return null;
      holdsSince = verdict === 'valid' ? (holdsSince ?? time) : null;
      const isSettled = holdsSince !== null && time - holdsSince >= SETTLED_NS;
      wasSettled ||= isSettled;
      return isSettled && !mayLag && watchedMs >= watchMs ? null : errand;
    },
  };
  return errand;
}

/** Ends the `usual` observations early in a hurried run, or continues them for a late effect. */
function withPatience(usual: Errand, rule: Rule, log: RuleLog, patience: Patience): Errand {
  const { name, lateMs = 0, watchMs = 0 } = rule;
  let isProlonged = false;
  let arrivedAt: number | null = null;
  const backlog = new Backlog(rule, log);
  const awaitLateEffect = (time: number): Errand | null => {
    const result = checkRule({ ...rule, watchMs: 0 }, log, []);
    if (!isProlonged && result.verdict !== 'invalid') return null;
    arrivedAt = result.verdict === 'valid' ? (arrivedAt ?? time) : null;
    if (arrivedAt !== null) {
      patience.noteLate(name, arrivedAt);
      if (time - arrivedAt >= SETTLED_NS && log.watchedMs(name) >= watchMs) return null;
      return patience.isHurried() ? cutShort(rule, log, patience) : errand;
    }
    const limitMs = lateMs + (result.verdict === 'unknown' ? FAILING_GRACE_MS : 0);
    if (patience.faultAt === null || time >= patience.faultAt + limitMs * 1e6)
      return backlog.isDraining(time) ? cutShort(rule, log, patience) : null;
    if (isViolated(rule, log) || patience.isHurried() || patience.isInvalid())
      return cutShort(rule, log, patience);
    patience.noteWait(name, lateMs);
    isProlonged = true;
    return errand;
  };
  const errand: Errand = {
    ...usual,
    get pauseNs() {
      return isProlonged ? LATE_PAUSE_NS : PAUSE_NS;
    },
    after(event) {
      if (lateMs > 0) backlog.measure();
      if (isProlonged || usual.after(event) === null)
        return lateMs > 0 ? awaitLateEffect(event.time) : null;
      // A rule that holds needs all its observations, because they may still show a violation.
      if (!patience.isHurried() || holds(rule, log)) return errand;
      // The first observation comes right after the last request.
      return log.watchedMs(name) === 0 ? errand : cutShort(rule, log, patience);
    },
  };
  return errand;
}

/** A worker that is slower than the load may still be catching up at the deadline. */
class Backlog {
  readonly #rule: Rule;
  readonly #log: RuleLog;
  #smallest: number | null = null;
  #shrankAt = Number.NEGATIVE_INFINITY;

  constructor(rule: Rule, log: RuleLog) {
    this.#rule = rule;
    this.#log = log;
  }

  measure(): void {
    const observation = this.#log.observed(this.#rule.name).observations.at(-1);
    if (observation === undefined) return;
    const counts = objectIn(checkObservation(this.#rule, this.#log, observation).statistics);
    const { kind } = this.#rule.condition;
    const size =
      kind === 'noRows'
        ? observation.size
        : kind === 'allOrNothing'
          ? Number(counts['partial']) + Number(counts['prepared'])
          : Number(counts['acknowledged']) - Number(counts['observedAcknowledged']);
    if (Number.isNaN(size)) return;
    if (size < (this.#smallest ?? size)) this.#shrankAt = observation.time;
    this.#smallest = Math.min(size, this.#smallest ?? size);
  }

  isDraining(time: number): boolean {
    return time - this.#shrankAt < DRAINING_NS;
  }
}

/** Whether the rule has failed in a way that no late effect can change. */
export function isViolated(rule: Rule, log: RuleLog): boolean {
  const result = checkRule(rule, log, []);
  if (result.verdict !== 'invalid') return false;
  const isOverdue = rule.lateMs === undefined && log.watchedMs(rule.name) >= rule.withinMs;
  return isOverdue || rule.everyMs !== null || !result.anomalies.every(mayResolve);
}

/** The same generator, whose events also go to `log`. */
export function recorded(generator: Generator, log: RuleLog): Generator {
  return {
    next(context) {
      const step = generator.next(context);
      return step.kind === 'done' ? step : { ...step, rest: recorded(step.rest, log) };
    },
    update(context, event) {
      log.push(event);
      return recorded(generator.update(context, event), log);
    },
  };
}
