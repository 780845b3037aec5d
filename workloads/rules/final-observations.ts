// Observes each rule after recovery until its result is settled. Queues and retries may still be at
// work then, so a rule may take a while to hold, and a duplicate may arrive after it first held.

import { OBSERVE_FINAL, type Rule } from '../../checkers/rules/rule.ts';
import { checkObservation } from '../../checkers/rules/rule-checker.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import type { Generator } from '../../src/generator/generator.ts';
import { type Errand, finalErrands } from '../final-reads.ts';

/** A rule must hold for this long before its observations end early. */
const SETTLED_NS = 2e9;
/** Each observation is stored with all its rows, so they are not made more often. */
const PAUSE_NS = 1e9;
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
): Generator {
  const errands = rules.map((rule) => untilSettled(rule, log, lagging.includes(rule)));
  return recorded(finalErrands(errands), log);
}

function untilSettled(rule: Rule, log: RuleLog, mayLag: boolean): Errand {
  const { withinMs, watchMs = 0 } = rule;
  let holdsSince: number | null = null;
  let wasSettled = false;
  const errand: Errand = {
    op: { f: OBSERVE_FINAL, key: rule.name },
    attemptsMax: Number.POSITIVE_INFINITY,
    pauseNs: PAUSE_NS,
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
