// Watching a key: whoever watches is told of every write, each once, in one order that all agree
// on. No counterpart in jepsen.checker; the question is that of the watch tests of jepsen's etcd
// suite.
//
// Every answer says where it begins and where the next may go on. So all answers of a key together
// are one log, whoever asked, and each must repeat or continue it:
//
//   from the start  1 2 →A     from A  3 →B     from the start  1 3 →C     lost: 2
//
// The log must agree with the order of the writes in time: what was acknowledged before another was
// asked for comes before it.

import { canonicalJson, type Json, type JsonObject } from '../src/base/json.ts';
import type { Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { firstOfEachKind } from './first-of-each-kind.ts';
import { type OpNames, opNames } from './op-names.ts';

interface Write {
  readonly invoked: Op;
  completed: Op | null;
}

/** An event, and the answer that was the first to tell of it. */
interface Told {
  readonly value: string;
  readonly by: Op;
}

interface Log {
  readonly key: string;
  readonly writes: Map<string, Write>;
  readonly events: Told[];
  /** By a place that an answer named: how many events come before it. */
  readonly places: Map<string, number>;
  /** The first thing that is wrong with it; nothing after that can be trusted. */
  anomaly: Anomaly | null;
}

/**
 * Checks that watchers receive every write once and in order.
 *
 * Operations: `write` takes a unique value; `watch` takes a position (null for the start) and
 * returns `{events: [value…], next: place}`. Finds the first `lost-event`, `repeated-event`,
 * `reordered-event` or `unwritten-event` of each key. Statistics: the number of writes, and of
 * writes delivered to watchers.
 */
export const watchChecker: Checker = {
  name: 'watch',
  needsCompleteRun: false,
  promise: 'watchers of a key receive every write exactly once, in order',
  check(history): CheckResult {
    const logs = new Map<string, Log>();
    const nameOf = opNames(history);
    const open = new Map<Op['process'], Op>();
    for (const op of history) {
      if (op.f !== 'write' && op.f !== 'watch') continue;
      const log = logOf(logs, op.key ?? '');
      const invoked = op.type === 'invoke' ? op : open.get(op.process);
      if (invoked === undefined) continue;
      open.set(op.process, invoked);
      if (op.f === 'write') noteWrite(log, invoked, op);
      else if (op.type === 'ok' && log.anomaly === null) {
        const problem = noteAnswer(log, invoked, op, nameOf);
        if (problem === null) continue;
        const statistics = { [MALFORMED_OPERATION]: op.index };
        return { verdict: 'unknown', reason: `operation ${op.index}: ${problem}`, statistics };
      }
    }
    const all = [...logs.values()];
    const anomalies = all.flatMap((log) => log.anomaly ?? disorder(log));
    const events = all.reduce((sum, log) => sum + log.events.length, 0);
    const writes = all.reduce((sum, log) => sum + log.writes.size, 0);
    const statistics: Json = { writes, events };
    if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
    if (events > 0) return { verdict: 'valid', statistics };
    return { verdict: 'unknown', reason: 'no watcher received an event', statistics };
  },
};

function logOf(logs: Map<string, Log>, key: string): Log {
  const known = logs.get(key);
  if (known !== undefined) return known;
  const places = new Map([[canonicalJson(null), 0]]);
  const log: Log = { key, writes: new Map(), events: [], places, anomaly: null };
  logs.set(key, log);
  return log;
}

function noteWrite({ writes }: Log, invoked: Op, op: Op): void {
  const value = canonicalJson(invoked.value ?? null);
  if (op.type === 'invoke') writes.set(value, { invoked, completed: null });
  const write = writes.get(value);
  if (write !== undefined && (op.type === 'ok' || op.type === 'fail')) write.completed = op;
}

/** Holds an answer against the log, and continues that; a malformed one is a text that says so. */
function noteAnswer(log: Log, invoked: Op, op: Op, nameOf: OpNames): string | null {
  const { events, next } = (op.value ?? {}) as JsonObject;
  if (!Array.isArray(events) || next === undefined) return 'a watch must return {events, next}';
  const start = log.places.get(canonicalJson(invoked.value ?? null));
  if (start === undefined) return 'a watch must begin where another one ended, or at the start';
  const values = events.map((event) => canonicalJson(event));
  for (const [turn, value] of values.entries()) {
    const known = log.events[start + turn];
    if (known?.value === value) continue;
    log.anomaly = wrongEvent(log, values, start, turn, op, nameOf);
    if (log.anomaly !== null) return null;
    log.events.push({ value, by: op });
  }
  const end = start + values.length;
  const named = canonicalJson(next);
  const before = log.places.get(named) ?? end;
  log.places.set(named, end);
  if (before === end) return null;
  const [missed] = log.events.slice(Math.min(before, end)) as [Told];
  const summary = `Watchers of ${log.key} that resume from ${named} can miss ${missed.value}: of two responses that end there, only one contains it.`;
  log.anomaly = { kind: 'lost-event', key: log.key, summary, ops: inOrder(missed.by, op) };
  return null;
}

/** What is wrong with an event that is not the one that the log has there; null: it is new. */
function wrongEvent(
  { key, writes, events }: Log,
  told: readonly string[],
  start: number,
  turn: number,
  op: Op,
  nameOf: OpNames,
): Anomaly | null {
  const value = told[turn] as string;
  const place = start + turn;
  const say = (kind: string, summary: string, ...others: readonly Op[]): Anomaly => ({
    kind,
    key,
    summary,
    ops: inOrder(op, ...others),
  });
  if (!writes.has(value)) {
    const summary = `${nameOf(op.index)} received an event for ${value}, which was never written to ${key}.`;
    return say('unwritten-event', summary);
  }
  const before = events.slice(0, place).find((event) => event.value === value);
  if (before !== undefined) {
    const summary = `${nameOf(op.index)}, which watched ${key}, received ${value} again.`;
    return say('repeated-event', summary, before.by);
  }
  const known = events[place];
  if (known === undefined) return null;
  const isLate = events.slice(place).some((event) => event.value === value);
  const isSwapped = isLate && told.includes(known.value, turn);
  const summary = `${nameOf(op.index)}, which watched ${key}, received ${value} where ${nameOf(known.by.index)} had received ${known.value}.`;
  return say(isSwapped ? 'reordered-event' : 'lost-event', summary, known.by);
}

/** Where the log and the order of the writes in time disagree. */
function disorder({ key, writes, events }: Log): readonly Anomaly[] {
  const found: Anomaly[] = [];
  const isTold = new Set(events.map(({ value }) => value));
  /** Of the events so far, the one whose write began last. */
  let latest: { readonly value: string; readonly write: Write } | null = null;
  for (const { value, by } of events) {
    const write = writes.get(value) as Write;
    const { invoked, completed } = write;
    if (completed?.type === 'fail') {
      const summary = `A watcher of ${key} received ${value}, although that write had failed.`;
      found.push({ kind: 'unwritten-event', key, summary, ops: inOrder(completed, by) });
      continue;
    }
    if (latest !== null && completed !== null && completed.index < latest.write.invoked.index) {
      const summary = `A watcher of ${key} received ${latest.value} before ${value}, whose write completed before the write of ${latest.value} began.`;
      const ops = inOrder(completed, latest.write.invoked, by);
      found.push({ kind: 'reordered-event', key, summary, ops });
    }
    if (latest === null || invoked.index > latest.write.invoked.index) latest = { value, write };
  }
  for (const [value, { completed }] of writes) {
    if (latest === null || isTold.has(value) || completed?.type !== 'ok') continue;
    if (completed.index > latest.write.invoked.index) continue;
    const summary = `A watcher of ${key} received ${latest.value} but never ${value}, whose write completed before the write of ${latest.value} began.`;
    found.push({ kind: 'lost-event', key, summary, ops: inOrder(completed, latest.write.invoked) });
  }
  return firstOfEachKind(found);
}

function inOrder(...ops: readonly Op[]): readonly number[] {
  return [...new Set(ops.map(({ index }) => index))].sort((a, b) => a - b);
}
