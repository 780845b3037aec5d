// A grow-only set that is read all along. Counterpart: jepsen.checker/set-full.
//
// An element is known once its add was acknowledged or some read showed it. It is lost if, after
// that, a read began that did not show it and none that began later did; stable if the last read
// that could show it did; stale if it was stable in the end but some read that began after it was
// known had missed it. The order of the events decides that: Jepsen's asks whether it took a
// millisecond, and so lets short staleness pass, and all of it where there are no times. Unlike
// Jepsen's, this checker notices duplicates (there the test can never be true) and elements that
// nobody tried to add.

import { canonicalJson, type Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { type FailedCalls, failedCalls } from './failed-calls.ts';
import { type OpNames, opNames } from './op-names.ts';

/** When an added element must become visible. */
export interface SetFullOptions {
  /** A known element must appear in every later read, not only eventually. */
  readonly linearizable: boolean;
}

interface Element {
  readonly value: string;
  /** Whether some add of it may have happened by now. */
  isPossible: boolean;
  /** The operation that made it known. */
  known: Op | undefined;
  /** Invocations of the latest read that showed it and of the latest that did not. */
  lastPresent: Op | undefined;
  lastAbsent: Op | undefined;
  /** The last read in which `noteRegularRead` found it. */
  foundIn: Op | undefined;
}

type Fate =
  | { readonly outcome: 'stable'; readonly latencyMs: number; readonly isStale: boolean }
  | { readonly outcome: 'lost'; readonly latencyMs: number }
  | { readonly outcome: 'never-read' };

/**
 * Checks every read of a set. Counterpart: jepsen.checker/set-full.
 *
 * Operations: `add` takes a value; `read` returns all values, at any time. Statistics: Jepsen's
 * counts, lists and latencies (milliseconds by quantile).
 */
export function setFullChecker(options: SetFullOptions): Checker {
  return {
    name: 'set-full',
    promise: 'once an element is acknowledged or read, later reads include it',
    check: diagnosable(
      (history) => checkSetFull(history, options),
      async (history, budget) => {
        const { proposeForSet } = await import('./diagnosis/sets/propose.ts');
        return proposeForSet(
          history,
          options.linearizable ? 'linearizable-set-full' : 'set-full',
          budget,
        );
      },
    ),
  };
}

function checkSetFull(history: History, { linearizable }: SetFullOptions): CheckResult {
  const failed = failedCalls(history, 'add');
  const scalars = new Map<Json, Element>();
  const elements = new Map<string, Element>();
  const reads = new Map<Op['process'], Op>();
  const duplicated = new Map<string, number>();
  /** By kind and element: later reads repeat a wrong element, so only the first is reported. */
  const anomalies = new Map<string, Anomaly>();
  for (const op of history) {
    if (op.f === 'add') noteAdd(elements, op, failed.has(op));
    if (op.f !== 'read') continue;
    if (op.type === 'invoke') reads.set(op.process, op);
    if (op.type !== 'ok') continue;
    const { value } = op;
    if (!Array.isArray(value)) {
      return {
        verdict: 'unknown',
        reason: `operation ${op.index}: a read of a set must return a list`,
        statistics: { [MALFORMED_OPERATION]: op.index },
      };
    }
    if (noteRegularRead(elements, scalars, reads.get(op.process) ?? op, op, value)) continue;
    noteRead(elements, reads.get(op.process) ?? op, op, value, duplicated, anomalies, failed);
  }
  return conclude(elements, duplicated, [...anomalies.values()], linearizable, opNames(history));
}

function noteAdd(elements: Map<string, Element>, op: Op, hasFailed: boolean): void {
  const value = canonicalJson(op.value ?? null);
  const element = elements.get(value);
  if (op.type === 'invoke' && element !== undefined) element.isPossible ||= !hasFailed;
  if (op.type === 'invoke' && element === undefined) {
    elements.set(value, {
      value,
      isPossible: !hasFailed,
      known: undefined,
      lastPresent: undefined,
      lastAbsent: undefined,
      foundIn: undefined,
    });
  }
  if (op.type === 'ok' && element !== undefined) element.known ??= op;
}

/**
 * A fast path for `noteRead`. Returns false, and notes nothing, if the read has a duplicate or an
 * unexpected element. `scalars` caches elements by value, which saves formatting them as text.
 */
function noteRegularRead(
  elements: ReadonlyMap<string, Element>,
  scalars: Map<Json, Element>,
  invocation: Op,
  op: Op,
  list: readonly Json[],
): boolean {
  for (const one of list) {
    const cached = scalars.get(one);
    const element = cached ?? elements.get(canonicalJson(one));
    if (element?.isPossible !== true || element.foundIn === op) return false;
    if (cached === undefined && typeof one !== 'object') scalars.set(one, element);
    element.foundIn = op;
  }
  for (const element of elements.values()) observe(element, element.foundIn === op, invocation, op);
  return true;
}

function noteRead(
  elements: Map<string, Element>,
  invocation: Op,
  op: Op,
  list: readonly Json[],
  duplicated: Map<string, number>,
  anomalies: Map<string, Anomaly>,
  failed: FailedCalls,
): void {
  const counts = new Map<string, number>();
  for (const one of list) {
    const value = canonicalJson(one);
    counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  const report = (kind: string, value: string, what: string): void => {
    const name = `${kind} ${value}`;
    if (anomalies.has(name)) return;
    anomalies.set(name, {
      kind,
      summary: `#${invocation.index} read ${value}${what}.`,
      ops: [op.index],
    });
  };
  for (const [value, count] of counts) {
    if (count > 1) {
      duplicated.set(value, Math.max(count, duplicated.get(value) ?? 0));
      report('duplicate-elements', value, ` ${count} times`);
    }
    if (elements.get(value)?.isPossible !== true) {
      report('unexpected-element', value, `, which was never added${failed.clause(value)}`);
    }
  }
  for (const element of elements.values()) {
    observe(element, counts.has(element.value), invocation, op);
  }
}

function observe(element: Element, isPresent: boolean, invocation: Op, op: Op): void {
  if (isPresent) {
    element.known ??= op;
    element.lastPresent = later(element.lastPresent, invocation);
  } else element.lastAbsent = later(element.lastAbsent, invocation);
}

function later(a: Op | undefined, b: Op): Op {
  return a === undefined || a.index < b.index ? b : a;
}

function fateOf({ known, lastPresent, lastAbsent }: Element): Fate {
  const present = lastPresent?.index ?? -1;
  const absent = lastAbsent?.index ?? -1;
  const sinceKnownMs = (op: Op | undefined) =>
    op === undefined ? 0 : Math.max(0, Math.trunc((op.time + 1 - (known?.time ?? 0)) / 1e6));
  if (present > absent) {
    const isStale = absent > (known?.index ?? Infinity);
    return { outcome: 'stable', latencyMs: sinceKnownMs(lastAbsent), isStale };
  }
  // A read that began before the element was known may simply have come too early.
  if (known !== undefined && absent > present && known.index < absent) {
    return { outcome: 'lost', latencyMs: sinceKnownMs(lastPresent) };
  }
  return { outcome: 'never-read' };
}

function conclude(
  elements: ReadonlyMap<string, Element>,
  duplicated: ReadonlyMap<string, number>,
  found: readonly Anomaly[],
  linearizable: boolean,
  nameOf: OpNames,
): CheckResult {
  const anomalies = [...found];
  const lists = { lost: [] as string[], stale: [] as string[], 'never-read': [] as string[] };
  const latencies = { stable: [] as number[], lost: [] as number[] };
  for (const element of elements.values()) {
    const fate = fateOf(element);
    if (fate.outcome === 'never-read') {
      lists['never-read'].push(element.value);
      continue;
    }
    latencies[fate.outcome].push(fate.latencyMs);
    if (fate.outcome === 'lost') {
      lists.lost.push(element.value);
      anomalies.push(describe('lost-element', element, ', nor did any later read', nameOf));
    } else if (fate.isStale) {
      lists.stale.push(element.value);
      if (linearizable) anomalies.push(describe('stale-read', element, '', nameOf));
    }
  }
  const statistics: Json = {
    'attempt-count': elements.size,
    'stable-count': latencies.stable.length,
    'lost-count': lists.lost.length,
    'stale-count': lists.stale.length,
    'never-read-count': lists['never-read'].length,
    'duplicated-count': duplicated.size,
    duplicated: Object.fromEntries(duplicated),
    lost: parse(lists.lost),
    stale: parse(lists.stale),
    'never-read': parse(lists['never-read']),
    ...quantiles('stable-latencies', latencies.stable),
    ...quantiles('lost-latencies', latencies.lost),
  };
  if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
  if (latencies.stable.length === 0) {
    return { verdict: 'unknown', reason: 'no read returned an added element', statistics };
  }
  return { verdict: 'valid', statistics };
}

function describe(
  kind: string,
  { value, known, lastAbsent }: Element,
  clause: string,
  nameOf: OpNames,
): Anomaly {
  const ops = [known?.index ?? 0, lastAbsent?.index ?? 0].sort((a, b) => a - b);
  const place = lastAbsent?.node === undefined ? '' : ` on ${lastAbsent.node}`;
  return {
    kind,
    summary:
      `${value} was present when ${nameOf(known?.index ?? 0)} returned, but ` +
      `${nameOf(lastAbsent?.index ?? 0)}${place}, which began later, did not return it${clause}.`,
    ops,
  };
}

function parse(values: readonly string[]): Json[] {
  return values.map((value) => JSON.parse(value) as Json);
}

function quantiles(name: string, values: readonly number[]): { readonly [name: string]: Json } {
  if (values.length === 0) return {};
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number) =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]!;
  return { [name]: Object.fromEntries([0, 0.5, 0.95, 0.99, 1].map((share) => [share, at(share)])) };
}
