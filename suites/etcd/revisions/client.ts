// The client of the `revisions` workload.

import { setTimeout as sleep } from 'node:timers/promises';
import { attempt, type Call, fail, type Outcome } from 'ordeal';
import { base64, type Pair, post, put, stream, valueIn } from '../gateway.ts';
import type { MemberLinks } from '../transport.ts';
import {
  type Change,
  COMPACTED,
  FUTURE,
  GUARD_KEY,
  NOT_OFFERED,
  type ReadResult,
  type RevisionRequest,
  type Snapshot,
  type WatchResponse,
  type WatchResult,
  type WriteRequest,
  type WriteResult,
} from './operations.ts';

/** etcd sends past events every 100 ms, so a watch of this length also receives new ones. */
const WATCH_MS = 250;
/** Several requests arrive while the watch catches up, and several afterwards. */
const PROGRESS_EVERY_MS = 40;
/** A member creates a watch without consulting the others, so it needs only one round trip. */
const CREATED_WITHIN_MS = 250;

type Result<T> = Promise<T | Outcome<T>>;
export type RevisionsClient = {
  write(directory: string, request: WriteRequest, call: Call): Result<WriteResult>;
  read(directory: string, request: RevisionRequest, call: Call): Result<ReadResult>;
  watch(directory: string, request: RevisionRequest, call: Call): Result<WatchResult>;
  compact(directory: string, request: RevisionRequest, call: Call): Result<void>;
};

export function revisionsClient(links: MemberLinks): RevisionsClient {
  const compacts = links.options?.['compaction'] === 'on';
  const serializable = links.options?.['reads'] === 'serializable';
  // With small batches, the removal of old revisions can outlast the operation's time limit.
  const physical = !links.options?.['compaction-batch'];
  return {
    write(directory, request, { signal }) {
      // The guard key does not show the compactions of other clients, and a transaction that reads
      // a compacted revision can corrupt the cluster (etcd#18667).
      const allowed = compacts ? request : { changes: request.changes };
      return withRefusals(() => write(links, directory, allowed, signal));
    },
    read: (directory, { at }, { signal }) =>
      withRefusals(async () => {
        const request = { ...rangeOf(directory), revision: at, serializable };
        const { header, kvs = [] } = await post(links, 'kv/range', request, signal);
        return { revision: Number(header.revision), snapshot: kvs.map((kv) => changeOf(kv)) };
      }),
    watch: (directory, request, call) =>
      attempt(() =>
        // A proxy, such as that of a sweep of calls, may forward a request only when it is complete.
        watch(links, directory, request, call, 'open').catch(() =>
          watch(links, directory, request, call, 'complete'),
        ),
      ),
    async compact(_directory, { at }, { signal }) {
      if (!compacts) return fail(NOT_OFFERED, 'the option compaction is off');
      return withRefusals(async () => {
        await post(links, 'kv/compaction', { revision: at, physical }, signal);
      });
    },
  };
}

async function write(
  links: MemberLinks,
  directory: string,
  { changes, at }: WriteRequest,
  signal: AbortSignal,
): Promise<WriteResult> {
  const entries = Object.entries(changes);
  const steps = [
    { request_range: rangeOf(directory) },
    ...entries.map(([key, value]) =>
      value === null
        ? { request_delete_range: { key: base64(`${directory}/${key}`) } }
        : { request_put: put(`${directory}/${key}`, value) },
    ),
  ];
  const request =
    at === undefined
      ? { success: steps }
      : {
          compare: links.options?.['txn-reads'] === 'any' ? [] : isRetained(directory, at),
          success: [...steps, { request_range: { ...rangeOf(directory), revision: at } }],
          failure: steps,
        };
  const { header, responses = [] } = await post(links, 'kv/txn', request, signal);
  const snapshotOf = (step: number): Snapshot =>
    (responses[step]?.response_range?.kvs ?? []).map((kv) => changeOf(kv));
  const applied = entries.filter(
    ([, value], index) =>
      value !== null || Number(responses[index + 1]?.response_delete_range?.deleted) > 0,
  );
  return {
    revision: Number(header.revision),
    changes: Object.fromEntries(applied),
    before: snapshotOf(0),
    ...(responses.length > steps.length && { snapshot: snapshotOf(steps.length) }),
  };
}

function isRetained(directory: string, revision: number): readonly object[] {
  const guard = { key: base64(`${directory}/${GUARD_KEY}`), target: 'MOD' };
  return [
    { ...guard, result: 'GREATER', mod_revision: 0 },
    { ...guard, result: 'LESS', mod_revision: revision + 1 },
  ];
}

async function watch(
  links: MemberLinks,
  directory: string,
  { at }: RevisionRequest,
  { signal }: Call,
  body: 'open' | 'complete',
): Promise<WatchResult> {
  const request = { create_request: { ...rangeOf(directory), start_revision: at } };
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
      if (update.created) {
        from = at ?? revision + 1;
        void sleep(WATCH_MS).then(() => end.abort());
      } else responses.push({ events, progress: events.length > 0 ? null : revision });
    }
  } catch (error) {
    // The guarantees also hold for the responses before a broken connection.
    if (from === undefined) throw error;
  } finally {
    end.abort();
  }
  if (from === undefined) throw new Error('etcd did not create the watch');
  return { from, responses, ...(compacted > 0 && { compacted }) };
}

async function withRefusals<T>(request: () => Promise<T>): Result<T> {
  try {
    return await attempt(request);
  } catch (error) {
    const { message } = error as Error;
    if (/required revision has been compacted/.test(message)) return fail(COMPACTED, message);
    if (/required revision is a future revision/.test(message)) return fail(FUTURE, message);
    throw error;
  }
}

/** '0' is the character after '/'. */
function rangeOf(directory: string): object {
  return { key: base64(`${directory}/`), range_end: base64(`${directory}0`) };
}

function changeOf(pair: Pair, type = 'PUT'): Change {
  const path = Buffer.from(pair.key, 'base64').toString();
  return {
    key: path.slice(path.indexOf('/') + 1),
    value: type === 'DELETE' ? null : valueIn<number>(pair),
    revision: Number(pair.mod_revision),
  };
}
