// The watches of the `revisions` workload.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Call } from 'ordeal';
import { post, rangeOf, stream } from '../gateway.ts';
import type { MemberLinks } from '../transport.ts';
import { changeOf } from './directory.ts';
import type { RevisionRequest, WatchResponse, WatchResult } from './operations.ts';

/** etcd sends past events every 100 ms, so a watch of this length also receives new ones. */
const WATCH_MS = 250;
/** Several requests arrive while the watch catches up, and several afterwards. */
const PROGRESS_EVERY_MS = 40;
/** A member creates a watch without consulting the others, so it needs only one round trip. */
const CREATED_WITHIN_MS = 250;

interface Watch extends RevisionRequest {
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Whether it lasts until it has caught up, instead of `WATCH_MS`. */
  readonly isFinal: boolean;
}

export function briefWatch(
  links: MemberLinks,
  directory: string,
  request: RevisionRequest,
  { signal }: Call,
): Promise<WatchResult> {
  return watch(links, { ...request, directory, signal, isFinal: false });
}

/** Rejects only if the member does not serve a linearizable read, which shows that it has recovered. */
export async function finalWatch(
  links: MemberLinks,
  directory: string,
  { at }: Required<RevisionRequest>,
  call: Call,
): Promise<WatchResult> {
  // Both steps must end before the operation times out, which would discard the result.
  await post(links, 'kv/range', rangeOf(links, directory), partOf(call, 1 / 3));
  const signal = partOf(call, 1 / 2);
  const result = await watch(links, { at, directory, signal, isFinal: true }).catch(
    (): WatchResult => ({ from: at, responses: [], stalled: true }),
  );
  // A run compares the final results of all members, so they must not depend on timing.
  const kept = result.stalled && result.responses.findLast(({ progress }) => progress !== null);
  const responses = result.responses.filter((each) => each.progress === null || each === kept);
  return { ...result, responses };
}

/** Aborts after this share of the operation's time limit. */
function partOf({ signal, timeoutMs }: Call, share: number): AbortSignal {
  const end = new AbortController();
  const abort = (): void => end.abort(new Error('the member did not respond in time'));
  void sleep(timeoutMs * share, undefined, { signal, ref: false }).then(abort, abort);
  return end.signal;
}

/** A proxy, such as that of a sweep of calls, may forward a request only when it is complete. */
function watch(links: MemberLinks, request: Watch): Promise<WatchResult> {
  return receive(links, request, 'open').catch(() => receive(links, request, 'complete'));
}

async function receive(
  links: MemberLinks,
  { directory, at, signal, isFinal }: Watch,
  body: 'open' | 'complete',
): Promise<WatchResult> {
  const request = { create_request: { ...rangeOf(links, directory), start_revision: at } };
  const end = new AbortController();
  const limit = AbortSignal.any([signal, end.signal]);
  const responses: WatchResponse[] = [];
  let from: number | undefined;
  let compacted = 0;
  const progress = {
    body: { progress_request: {} },
    ...(body === 'open' && { everyMs: PROGRESS_EVERY_MS }),
  };
  if (body === 'open') void sleep(CREATED_WITHIN_MS).then(() => from === undefined && end.abort());
  try {
    for await (const update of stream(links, 'watch', request, limit, progress)) {
      compacted = Number(update.compact_revision ?? 0);
      // An error in the stream has no header.
      if (update.header === undefined || update.canceled || compacted > 0) break;
      const revision = Number(update.header.revision);
      const events = (update.events ?? []).map(({ kv, type }) => changeOf(kv, type));
      // A notification covers only the watches that etcd has announced. It withholds the events of a
      // new watch until then, but not the stream's notifications.
      if (from === undefined && !update.created && events.length === 0) continue;
      if (update.created) {
        from = at ?? revision + 1;
        if (!isFinal) void sleep(WATCH_MS).then(() => end.abort());
      } else responses.push({ events, progress: events.length > 0 ? null : revision });
      if (isFinal && hasCaughtUp(responses, body)) break;
    }
  } catch (error) {
    // The guarantees also hold for the responses before a broken connection.
    if (from === undefined) throw error;
  } finally {
    end.abort();
  }
  if (from === undefined) throw new Error('etcd did not create the watch');
  if (compacted > 0) return { from, responses, compacted };
  return { from, responses, ...(isFinal && !hasCaughtUp(responses, body) && { stalled: true }) };
}

/**
 * A notification after the past events shows that the watch is still being served. etcd ignores
 * progress requests while a watch is behind, so a complete request may get none.
 */
function hasCaughtUp(responses: readonly WatchResponse[], body: 'open' | 'complete'): boolean {
  const hasEvents = responses.some(({ events }) => events.length > 0);
  return hasEvents && (body === 'complete' || responses.at(-1)?.progress !== null);
}
