// Before the first fault: reads each observation, performs each action until it is acknowledged,
// and waits for the effects. A mistaken config is reported in seconds, not after the whole run.

import { type EffectCondition, OBSERVE, REHEARSAL, type Rule } from '../../checkers/rules/rule.ts';
import type { Action, RuleLog } from '../../checkers/rules/rule-log.ts';
import { sumOf, textOf } from '../../checkers/rules/sum.ts';
import { type Json, objectIn } from '../../src/base/json.ts';
import { clip, count } from '../../src/base/text.ts';
import type { Generator } from '../../src/generator/generator.ts';
import { nothing } from '../../src/generator/nothing.ts';
import { phases } from '../../src/generator/phases.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import { type Errand, finalErrands } from '../final-reads.ts';
import type { Probes, Rehearsal } from '../probes.ts';
import type { ActionLoad } from './actions.ts';
import { awaitedAction, progressIn } from './background.ts';
import { burst, RIVALS } from './burst.ts';
import { recorded } from './final-observations.ts';
import { SLOW_BURST_MS, widestBurst } from './latency.ts';
import { likelyCause, mayPass } from './likely-cause.ts';
import { consumersOf, turnsOf } from './renewals.ts';
import { isSum } from './symptoms.ts';

/**
 * How long a request is repeated that the application rejects as wrong. That is usually a mistake in
 * the config, which a longer wait would only report later.
 */
const REJECTED_MS = 3_000;
const PAUSE_NS = 50e6;
const OBSERVATION_PAUSE_NS = 250e6;
/** Each observation has already worked once, during the setup. */
const OBSERVATION_ATTEMPTS = 5;
/** Later attempts are single requests, in case concurrency itself makes the action fail. */
const BURSTS_MAX = 3;

export interface RehearsalParts {
  readonly actions: readonly ActionLoad[];
  readonly rules: readonly Rule[];
  readonly log: RuleLog;
  /** The longest time limit that an observation has of its own. */
  readonly observationMs: number;
  readonly request: Probes['request'];
  /** Receives the rules whose observation showed an effect. */
  readonly proven: Set<string>;
}

export function rehearsal(parts: RehearsalParts, limitMs: number, concurrency: number): Rehearsal {
  const { actions, rules, log } = parts;
  const awaited = rules.filter((rule) => awaitedAction(rule) !== null);
  const renewals = actions.filter(({ name }) => consumersOf(actions, name).length > 0);
  const sums = rules.filter(isSum);
  const mistakes: string[] = [];
  const generator = phases(
    finalErrands(rules.map(observeOnce)),
    ...(sums.length === 0 ? [] : renewals).map(({ name }) =>
      burst([parts.request(name)], () =>
        finalErrands(sums.map((rule) => compareSum(rule, name, log, mistakes))),
      ),
    ),
    performAll(parts, limitMs, Math.min(RIVALS, concurrency)),
    finalErrands(
      rules.map((rule) => (awaited.includes(rule) ? awaitEffect(rule, parts) : observeOnce(rule))),
    ),
  );
  return {
    generator: recorded(generator, log),
    limitMs:
      2 *
        (limitMs +
          actions.reduce((sum, { timeoutMs }) => sum + timeoutMs, 0) +
          parts.observationMs) +
      renewals.length * Math.max(0, ...sums.map(({ withinMs }) => withinMs)) +
      Math.max(0, ...awaited.map(({ withinMs }) => withinMs)),
    problems() {
      const missing = unacknowledged(actions, log);
      const causes = missing.filter(
        ({ renewal }) => !missing.some(({ name }) => name === renewal?.action),
      );
      return [...mistakes, ...causes.map((action) => problemOf(action, log.actions(action.name)))];
    },
  };
}

function observeOnce({ name }: Rule): Errand {
  const errand: Errand = {
    op: { f: OBSERVE, key: name, value: REHEARSAL },
    attemptsMax: OBSERVATION_ATTEMPTS,
    pauseNs: OBSERVATION_PAUSE_NS,
    after: ({ type }) => (type === 'ok' ? null : errand),
  };
  return errand;
}

/** A sum that a renewal changes must list that renewal. Otherwise a correct system would violate it. */
function compareSum(rule: Rule, renewal: string, log: RuleLog, mistakes: string[]): Errand {
  const { name, condition, withinMs } = rule;
  const before = log.observed(name).observations.at(-1);
  // The effect of a listed renewal may still be arriving.
  const isListed =
    condition.kind === 'change' &&
    condition.terms.some(({ action }) => log.actions(action).length > 0);
  if (before === undefined || isListed) return observeOnce(rule);
  const errand: Errand = {
    ...observeOnce(rule),
    attemptsMax: Number.POSITIVE_INFINITY,
    after({ type, time, value }) {
      const change = type === 'ok' ? sumOf(value as readonly Json[]) - sumOf(before.rows) : 0n;
      if (change === 0n) return null;
      if (rule.everyMs === null && time - before.time < withinMs * 1e6) return errand;
      mistakes.push(
        `the renewal ${renewal} changed the sum of the check ${name} by ${textOf(change)}; if that is intended, list it in sum, as ${renewal} or ${renewal}.VALUE`,
      );
      return null;
    },
  };
  return errand;
}

/** All actions take turns, also those that work, because one may depend on another. */
function performAll(parts: RehearsalParts, limitMs: number, rivals: number): Generator {
  const { actions, log } = parts;
  const turns = turnsOf(
    actions,
    actions.map(({ name }) => name),
  );
  let start: number | null = null;
  const isOver = (turn: number, time: number): boolean => {
    start ??= time;
    const missing = unacknowledged(actions, log);
    const hasHope = missing.every(({ name }) =>
      mayPass(log.actions(name).at(-1)?.completion ?? null, missing.length < actions.length),
    );
    const isLate = time - start >= (hasHope ? limitMs : REJECTED_MS) * 1e6;
    return missing.length === 0 || (isLate && turn + 1 >= 2 * turns.length);
  };
  const turnAt = (turn: number, from: number): Generator =>
    burst(
      requestsOf(turns[turn % turns.length] as string, parts, rivals),
      ({ type, time }) =>
        isOver(turn, time)
          ? repeatSlowActions(parts, rivals)
          : turnAt(turn + 1, type === 'ok' ? 0 : time + PAUSE_NS),
      from,
    );
  return turnAt(0, 0);
}

/**
 * The default load is derived from the latest bursts. First requests also pay for logins and cold
 * caches, so an action that seemed slow is measured again.
 */
function repeatSlowActions({ actions, log, request }: RehearsalParts, rivals: number): Generator {
  if (rivals === 1 || unacknowledged(actions, log).length > 0) return nothing;
  const slow = actions
    .map(({ name }) => name)
    .filter((name) => (widestBurst(log.actions(name))?.durationMs ?? 0) > SLOW_BURST_MS);
  const repeat = ([f, ...rest]: readonly string[]): Generator => {
    if (f === undefined) return nothing;
    const length = consumersOf(actions, f).length > 0 ? 1 : rivals;
    return burst(
      Array.from({ length }, () => request(f)),
      () => repeat(rest),
    );
  };
  return repeat([...new Set(turnsOf(actions, slow))]);
}

/**
 * An action's first success may take the only seat, so several clients compete for it. A value may
 * name the resource or the buyer, so the requests come in pairs with equal values.
 */
function requestsOf(
  f: string,
  { actions, log, request }: RehearsalParts,
  rivals: number,
): readonly OpTemplate[] {
  const competes =
    unacknowledged(actions, log).some(({ name }) => name === f) &&
    consumersOf(actions, f).length === 0 &&
    log.actions(f).length < BURSTS_MAX * rivals;
  const ops = [request(f)];
  while (competes && ops.length < rivals)
    ops.push(request(f, ops.length % 2 === 1 ? objectIn(ops.at(-1)?.value) : {}));
  return ops;
}

/** The run continues without an effect, because a worker may wait for a full batch. */
function awaitEffect(rule: Rule, { actions, log, proven }: RehearsalParts): Errand {
  let start: number | null = null;
  const errand: Errand = {
    op: { f: OBSERVE, key: rule.name, value: REHEARSAL },
    attemptsMax: Number.POSITIVE_INFINITY,
    pauseNs: OBSERVATION_PAUSE_NS,
    after({ type, time, value }) {
      start ??= time;
      const ids = log.identified(rule.condition as EffectCondition).map(({ id }) => id);
      const rows = type === 'ok' ? (value as readonly Json[]) : [];
      if (progressIn(rows, ids).found.length > 0) proven.add(rule.name);
      const isOver = time - start >= rule.withinMs * 1e6 || unacknowledged(actions, log).length > 0;
      return proven.has(rule.name) || isOver ? null : errand;
    },
  };
  return errand;
}

function unacknowledged(actions: readonly ActionLoad[], log: RuleLog): readonly ActionLoad[] {
  return actions.filter(
    ({ name }) => !log.actions(name).some(({ completion }) => completion?.type === 'ok'),
  );
}

function problemOf({ name, request, place }: ActionLoad, attempts: readonly Action[]): string {
  const last = attempts.at(-1);
  if (last?.completion == null) return `the rehearsal ran out of time before the action ${name}`;
  const { invocation, completion } = last;
  return [
    `the action ${name} was not acknowledged in ${count(attempts.length, 'attempt')} before the first fault`,
    `Request: ${request} with ${clip(JSON.stringify(invocation.value), 160)} as its values (${place})`,
    `Response: ${completion.error?.text.trim() || completion.error?.code}`,
    `Likely cause: ${likelyCause(completion)}`,
  ].join('. ');
}
