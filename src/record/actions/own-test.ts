// Finds the requests of a target's own test. A recording does not show where a test begins or ends.

import type { Call, Slot } from './call.ts';
import { type Draft, obstacleOf, originOf, sequenceOf } from './draft.ts';
import { isLogin, userOf } from './purpose.ts';
import { isSecret } from './words.ts';

/** Covers a test of 30 requests beside 15 parallel ones, and bounds the time in a long recording. */
const SEARCHED_CALLS = 500;
/** Each trial sends the reads at least twice, so their number, size and preparation are limited. */
const READS = { countMax: 4, lengthMax: 200_000, stepsMax: 3 };

/**
 * The earlier writes that the sequence lacks. The later the request whose values a write shares with
 * the target, the sooner it comes: the same order, then the same account, then any other test.
 */
export function earlierWrites(draft: Draft, writes: readonly Call[]): readonly Call[] {
  const own = sequenceOf(draft, [draft.target]);
  return writes
    .filter((call) => call.index < draft.target.index && !own.includes(call))
    .slice(-SEARCHED_CALLS)
    .map((call) => ({
      call,
      shared: sequenceOf(draft, [call]).findLast((each) => own.includes(each))?.index ?? -1,
    }))
    .sort((a, b) => b.shared - a.shared || b.call.index - a.call.index)
    .map(({ call }) => call);
}

/** Adds as many of `calls` as steps can send. */
export function keeping(draft: Draft, calls: readonly Call[]): Draft {
  const kept = [...draft.kept];
  for (const call of calls)
    if (!kept.includes(call) && !obstacleOf({ ...draft, kept: [...kept, call] })) kept.push(call);
  return { ...draft, kept };
}

/** Adds the reads that follow the target, and the earlier requests whose values they need. */
export function withReads(
  draft: Draft,
  calls: readonly Call[],
  isRead: (call: Call) => boolean,
  stepsMax = READS.stepsMax,
): Draft {
  const { target } = draft;
  const own = sequenceOf(draft);
  const later = calls.slice(target.index + 1, target.index + SEARCHED_CALLS);
  const nextWrite = later.find((call) => call.isWrite && call.succeeded && !isRead(call));
  const supplierOf = (slot: Slot, call: Call): Call | [] => {
    const origin = originOf(slot, call, draft);
    if (origin === undefined || origin.call === call) return [];
    // The name that the target chooses is known before it, and a jar supplies its cookies.
    if (origin.call === target && (origin.kind !== 'issued' || slot.place === 'cookie')) return [];
    const sources =
      origin.kind === 'issued'
        ? slot.sources?.filter(({ nouns }) => nouns.at(-1) === origin.nouns.at(-1))
        : [];
    return (sources?.find((each) => each.call !== target && own.includes(each.call)) ?? origin)
      .call;
  };
  const values = new Set(
    own.flatMap(({ slots }) => slots.filter(isAddress).map(({ text }) => text)),
  );
  const isNext = (call: Call): boolean => call.index < (nextWrite?.index ?? calls.length);
  const isClose = (call: Call): boolean =>
    isNext(call) ||
    target.path.startsWith(call.path + call.operation) ||
    call.slots.some((slot) => isAddress(slot) && values.has(slot.text));
  const candidates = later.filter((call) => showsData(call) && isRead(call));
  const reads = new Map<string, Call>();
  let { kept } = draft;
  for (const call of new Set([...candidates.filter(isClose), ...candidates])) {
    const suppliers = call.slots.flatMap((slot) => supplierOf(slot, call));
    const key = String([
      call.exchange.target,
      call.exchange.body,
      suppliers.map(({ index }) => index),
    ]);
    if (reads.has(key) || suppliers.some(({ index }) => index >= target.index)) continue;
    const longer = { ...draft, kept: [...kept, ...suppliers] };
    const isPrepared = suppliers.some(createsData) && suppliers.every((each) => own.includes(each));
    const fits = isClose(call) && sequenceOf(longer).length <= own.length + stepsMax;
    if (!(isPrepared || fits) || obstacleOf(longer)) continue;
    kept = longer.kept;
    if (reads.set(key, call).size === READS.countMax) break;
  }
  return { ...draft, kept, reads: [...reads.values()] };
}

/** All tests may share the login of a seeded account. */
function createsData(call: Call): boolean {
  return isLogin(call) ? userOf(call)?.origin !== undefined : call.isWrite;
}

function isAddress(slot: Slot): boolean {
  return (
    (slot.isParameter || slot.origin !== undefined) && slot.place !== 'basic' && !isSecret(slot)
  );
}

/** After a deletion, a test expects status 404. Assets have no recorded body. */
function showsData({ obstacle, exchange: { status, responseBody } }: Call): boolean {
  const hasBody = status < 300 && responseBody !== '' && responseBody.length < READS.lengthMax;
  return obstacle === undefined && (hasBody || status === 404 || status === 410);
}
