// Logs as Kafka has them: whoever sends gets the offset of its message, whoever polls goes through
// a log from where it is. Counterpart: jepsen.tests.kafka, for one message in each send.
//
// What sends and polls say of a key is put together into one log, message by offset. Offsets may
// have gaps that nobody ever sees; a message is skipped only where somebody else has seen it there.

import { canonicalJson, type Json, type JsonObject } from '../src/base/json.ts';
import type { History, Op, Process } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { findSkippedByAll, type Placed, type Say, type Way, wayAfter } from './kafka-groups.ts';
import { type OpNames, opNames } from './op-names.ts';

interface Sent {
  readonly invoked: Op;
  completed: Op | null;
}

interface Log {
  readonly key: string;
  readonly sends: Map<string, Sent>;
  /** By offset the first message that was seen there. */
  readonly places: Map<number, Placed>;
  /** By offset the next one where a message was seen: between the two there may be millions. */
  readonly following: Map<number, number>;
  /** The highest offset that anybody has told of; -1: none. */
  end: number;
  /** By message its first place. */
  readonly messages: Map<string, Placed>;
  readonly polled: Set<string>;
  /** The conflicting pairs of offset and message that were reported. Later polls repeat them. */
  readonly conflicts: Set<string>;
  /** The place of the last message that a poll has shown. */
  last: Placed | null;
}

/** One after the other, of one process. */
interface Consumer {
  /** By key: the last message that it has polled since it was assigned. */
  readonly at: Map<string, Placed>;
  readonly way: Way;
}

/**
 * Checks Kafka-style logs. Operations:
 * - `send` appends a message to a key and returns its offset.
 * - `assign` takes `{keys, from}`, to read from the committed offsets or from the start. It
 * returns `{[key]: committed offset or null}`.
 * - `subscribe` shares keys with all other subscribers.
 * - `poll` returns `{[key]: [[offset, message] …]}` and commits the previous poll's result.
 *
 * Statistics: the number of messages sent and polled.
 */
export const kafkaChecker: Checker = {
  name: 'kafka',
  promise:
    'a log keeps every acknowledged message exactly once, and consumers see all of them in order',
  check: (history) => checkLogs(history, opNames(history), { checksGroups: true }),
};

/** `checksGroups`: subscribers together must not skip a message. */
export function checkLogs(
  history: History,
  nameOf: OpNames,
  { checksGroups }: { readonly checksGroups: boolean },
): CheckResult {
  const logs = new Map<string, Log>();
  const anomalies: Anomaly[] = [];
  const say: Say = (kind, key, summary, ...ops) => {
    const indices = [...new Set(ops.map(({ index }) => index))].sort((a, b) => a - b);
    anomalies.push({ kind, key, summary, ops: indices });
  };
  const malformed = readLogs(history, logs, say, nameOf);
  if (malformed !== null) {
    const statistics = { [MALFORMED_OPERATION]: malformed.index };
    const reason = `operation ${malformed.index}: ${malformed.f} returned a malformed value`;
    return { verdict: 'unknown', reason, statistics };
  }
  const all = [...logs.values()];
  for (const { places, following } of all) {
    const offsets = [...places.keys()].sort((a, b) => a - b);
    for (const [index, offset] of offsets.slice(1).entries()) {
      following.set(offsets[index] as number, offset);
    }
  }
  followConsumers(history, logs, say, nameOf);
  for (const log of all) findLost(log, say, nameOf);
  if (checksGroups) findSkippedByAll(history, (key) => logOf(logs, key).places, say, nameOf);
  const statistics = {
    sent: all.reduce((sum, { sends }) => sum + sends.size, 0),
    polled: all.reduce((sum, { polled }) => sum + polled.size, 0),
  };
  if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
  if (statistics.polled > 0) return { verdict: 'valid', statistics };
  return { verdict: 'unknown', reason: 'no poll returned a message', statistics };
}

function logOf(logs: Map<string, Log>, key: string): Log {
  const known = logs.get(key);
  if (known !== undefined) return known;
  const log: Log = {
    key,
    ...{ sends: new Map(), places: new Map(), following: new Map(), messages: new Map() },
    ...{ polled: new Set(), conflicts: new Set(), last: null, end: -1 },
  };
  logs.set(key, log);
  return log;
}

/** What a poll returned, key by key; null where it is no answer. */
function polledIn(value: Json | undefined, by: Op): ReadonlyMap<string, readonly Placed[]> | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  const polled = new Map<string, readonly Placed[]>();
  for (const [key, pairs] of Object.entries(value as JsonObject)) {
    if (!Array.isArray(pairs)) return null;
    const placed: Placed[] = [];
    for (const pair of pairs) {
      const [offset, message = null] = Array.isArray(pair) ? (pair as readonly Json[]) : [];
      if (typeof offset !== 'number') return null;
      placed.push({ offset, message: canonicalJson(message), by });
    }
    polled.set(key, placed);
  }
  return polled;
}

/** Returns an operation that is malformed, or null. */
function readLogs(history: History, logs: Map<string, Log>, say: Say, nameOf: OpNames): Op | null {
  const sending = new Map<Process, Sent>();
  for (const op of history) {
    const { f, type, process, key = '', value = null } = op;
    if (f === 'send') {
      if (type === 'invoke') {
        const sent: Sent = { invoked: op, completed: null };
        sending.set(process, sent);
        logOf(logs, key).sends.set(canonicalJson(value), sent);
        continue;
      }
      const sent = sending.get(process);
      if (sent === undefined) continue;
      sent.completed = op;
      if (type !== 'ok') continue;
      if (typeof value !== 'number') return op;
      const message = canonicalJson(sent.invoked.value ?? null);
      place(logOf(logs, key), { offset: value, message, by: op }, say, nameOf);
    }
    if (f !== 'poll' || type !== 'ok') continue;
    const polled = polledIn(value, op);
    if (polled === null) return op;
    for (const [name, messages] of polled) {
      const log = logOf(logs, name);
      for (const message of messages) {
        place(log, message, say, nameOf);
        log.polled.add(message.message);
        if (message.offset > (log.last?.offset ?? -1)) log.last = message;
      }
    }
  }
  return null;
}

function place(log: Log, placed: Placed, say: Say, nameOf: OpNames): void {
  const { offset, message, by } = placed;
  log.end = Math.max(log.end, offset);
  const there = log.places.get(offset);
  const first = log.messages.get(message);
  if ((there && there.message !== message) || (first && first.offset !== offset)) {
    const pair = `${offset} ${message}`;
    if (log.conflicts.has(pair)) return;
    log.conflicts.add(pair);
  }
  if (there === undefined) log.places.set(offset, placed);
  else if (there.message !== message) {
    const summary = `At offset ${offset} of ${log.key}, ${nameOf(there.by.index)} found ${there.message} but ${nameOf(by.index)} found ${message}.`;
    say('inconsistent-offsets', log.key, summary, there.by, by);
  }
  if (first === undefined) log.messages.set(message, placed);
  else if (first.offset !== offset) {
    const summary = `${message} is in ${log.key} twice: ${nameOf(first.by.index)} found it at offset ${first.offset}, and ${nameOf(by.index)} at ${offset}.`;
    say('duplicate', log.key, summary, first.by, by);
  }
}

/** What each process sees on its way through the logs, and what its own sends come to. */
function followConsumers(
  history: History,
  logs: ReadonlyMap<string, Log>,
  say: Say,
  nameOf: OpNames,
): void {
  const consumers = new Map<Process, Consumer>();
  const sent = new Map<string, Placed>();
  for (const op of history) {
    const { f, type, process, key = '', value = null } = op;
    // Whether a consumer went on with an answer that came too late, nobody knows.
    const way = wayAfter(consumers.get(process)?.way ?? 'alone', op);
    if (f !== 'send' && (type === 'fail' || type === 'info')) {
      consumers.set(process, { at: new Map(), way });
    }
    if (type !== 'ok') continue;
    if (f === 'send') {
      const offset = value as number;
      const before = sent.get(`${process} ${key}`);
      if (before !== undefined && offset <= before.offset) {
        const summary = `Client ${process} sent to ${key} at offset ${before.offset}, and then at offset ${offset}.`;
        say('nonmonotonic-send', key, summary, before.by, op);
      }
      sent.set(`${process} ${key}`, { offset, message: '', by: op });
    } else if (f === 'assign' && Array.isArray(value)) {
      consumers.set(process, { at: keptPositions(consumers.get(process), value), way });
    } else if (f === 'assign' || f === 'subscribe') {
      consumers.set(process, { at: new Map(), way });
      if (f === 'assign') checkCommitted(op, logs, say, nameOf);
    } else if (f === 'poll') {
      const consumer = consumers.get(process) ?? { at: new Map(), way };
      consumers.set(process, consumer);
      // What another one has gone through in between is for that one.
      if (way !== 'alone') consumer.at.clear();
      for (const [name, messages] of polledIn(value, op) ?? []) {
        const log = logs.get(name) as Log;
        for (const message of messages) step(consumer, log, message, say, nameOf);
      }
    }
  }
}

/** Jepsen's `assign` returns its keys; the consumer keeps its position in those it already had. */
function keptPositions(consumer: Consumer | undefined, keys: readonly Json[]): Map<string, Placed> {
  if (consumer?.way !== 'alone') return new Map();
  const names = keys.map((key) => (typeof key === 'string' ? key : JSON.stringify(key)));
  return new Map([...consumer.at].filter(([key]) => names.includes(key)));
}

/** A consumer comes to its next message. */
function step(consumer: Consumer, log: Log, next: Placed, say: Say, nameOf: OpNames): void {
  const before = consumer.at.get(log.key);
  consumer.at.set(log.key, next);
  if (before === undefined) return;
  // Within one poll, or from one to the next.
  const kind = before.by === next.by ? 'int-' : '';
  const name = nameOf(next.by.index);
  if (next.offset <= before.offset) {
    const summary = `${name} moved backwards in ${log.key}, from offset ${before.offset} to ${next.offset}.`;
    say(`${kind}nonmonotonic-poll`, log.key, summary, before.by, next.by);
    return;
  }
  const offset = log.following.get(before.offset) as number;
  if (offset === next.offset) return;
  const skipped = log.places.get(offset) as Placed;
  const summary = `${name} advanced in ${log.key} from offset ${before.offset} to ${next.offset} and skipped ${skipped.message} at ${offset}.`;
  say(`${kind}poll-skip`, log.key, summary, skipped.by, before.by, next.by);
}

/** No offset beyond the end of a log can be committed. Many nodes report 0 for an unused key. */
function checkCommitted(op: Op, logs: ReadonlyMap<string, Log>, say: Say, nameOf: OpNames): void {
  for (const [key, offset] of Object.entries((op.value ?? {}) as JsonObject)) {
    const end = logs.get(key)?.end ?? -1;
    if (offset === null || Number(offset) <= Math.max(end, 0)) continue;
    const summary = `${nameOf(op.index)} reported that ${key} is committed up to offset ${String(offset)}, but the log ends at ${end}.`;
    say('commit-beyond', key, summary, op);
  }
}

/** What was taken and never came out, and what came out and was never taken. */
function findLost(log: Log, say: Say, nameOf: OpNames): void {
  const { key, sends, polled, messages, last } = log;
  for (const [message, { completed }] of sends) {
    if (completed?.type !== 'ok' || polled.has(message)) continue;
    const { offset } = messages.get(message) as Placed;
    const told = `${message} was sent to ${key} at offset ${offset}`;
    if (last !== null && last.offset > offset) {
      const summary = `${told} but never polled, although ${nameOf(last.by.index)} reached offset ${last.offset}.`;
      say('lost-write', key, summary, completed, last.by);
    } else say('unseen', key, `${told} but had not been polled by the end of the run.`, completed);
  }
  for (const message of polled) {
    const sent = sends.get(message);
    const { by } = messages.get(message) as Placed;
    if (sent === undefined) {
      say(
        'unwritten-read',
        key,
        `${nameOf(by.index)} polled ${message}, which was never sent.`,
        by,
      );
    } else if (sent.completed?.type === 'fail') {
      const summary = `${nameOf(by.index)} polled ${message}, although its send had failed.`;
      say('aborted-read', key, summary, sent.completed, by);
    }
  }
}
