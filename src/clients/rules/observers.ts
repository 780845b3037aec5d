// The operations with which a client observes the rows of business rules.

import { OBSERVE, OBSERVE_FINAL, OBSERVE_PROGRESS } from '../../../checkers/rules/rule.ts';
import { type Progress, progressIn } from '../../../workloads/rules/background.ts';
import { messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import type { ClientLinks } from '../../config/definition.ts';
import type { ReadCheck } from '../../config/rules/read-checks.ts';
import { type Call, fail, type Outcome, ok } from '../../system/outcome.ts';
import type { IsEnough } from './observe.ts';
import type { Reading } from './rows.ts';
import type { RunState } from './run-state.ts';

/** A few rows show that there are some. */
const UNEXPECTED_ROWS_MAX = 20;

/** Observations do not use the client's connections, which faults may break. */
export function observers(
  checks: readonly ReadCheck[],
  state: RunState,
  { inspect, run }: ClientLinks,
): object {
  const checkOf = (name: string): ReadCheck =>
    checks.find(({ rule }) => rule.name === name) as ReadCheck;
  const read = async (
    name: string,
    { signal, timeoutMs }: Call,
    isEnough: IsEnough,
  ): Promise<Reading> => {
    state.start(timeoutMs, run.signal);
    const { session } = state.observer;
    const cluster = await inspect(signal);
    const links = { ...cluster, home: cluster.nodes[0] ?? cluster.home };
    const parts = {
      links,
      inspect,
      scope: state.scope,
      session,
      signal,
      timeoutMs,
      turn: state.nextTurn(name),
    };
    return checkOf(name)
      .observe(parts, isEnough)
      .catch((error: unknown) => {
        // It worked in its trial, so the system is at fault, and the run continues.
        throw new Error(messageOf(error));
      });
  };
  const observe = async (
    name: string,
    call: Call,
    isFinal = false,
  ): Promise<Outcome<readonly Json[]>> => {
    const { condition, everyMs } = checkOf(name).rule;
    const expectsNone = condition.kind === 'noRows';
    const isEnough: IsEnough = (found) => expectsNone && found.length > 0;
    const { rows, notes, incomplete, pages = [] } = await read(name, call, isEnough);
    if (incomplete === undefined || isEnough(rows)) {
      return {
        ...ok(expectsNone ? rows.slice(0, UNEXPECTED_ROWS_MAX) : rows),
        ...(notes && { notes }),
      };
    }
    // Part of a list can still show a row that must not exist.
    const forbidsRows = ['exactlyOnce', 'atMostOnce', 'notIfFailed'].includes(condition.kind);
    if (forbidsRows && rows.length > 0 && (isFinal || everyMs !== null))
      return { ...fail('client-error', incomplete), notes: { pages } };
    throw new Error(incomplete);
  };
  const lookFor = async (name: string, ids: readonly string[], call: Call): Promise<Progress> => {
    const isEnough: IsEnough = (some) => progressIn(some, ids).found.length > 0;
    const { rows, notes, incomplete = notes?.mayBePartial } = await read(name, call, isEnough);
    if (incomplete !== undefined && !isEnough(rows)) throw new Error(incomplete);
    return { ...progressIn(rows, ids), rows: notes?.total ?? rows.length };
  };
  const observeFinally: typeof observe = (name, call) => {
    state.enterFinalPhase();
    return observe(name, call, true);
  };
  return { [OBSERVE]: observe, [OBSERVE_FINAL]: observeFinally, [OBSERVE_PROGRESS]: lookFor };
}
