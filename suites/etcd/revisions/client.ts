// The client of the `revisions` workload.

import { attempt, type Call, fail, type Outcome } from 'ordeal';
import { base64, post, prefixed, put, rangeOf } from '../gateway.ts';
import type { MemberLinks } from '../transport.ts';
import { changeOf } from './directory.ts';
import {
  COMPACTED,
  FUTURE,
  GUARD_KEY,
  NOT_OFFERED,
  type ReadResult,
  type RevisionRequest,
  type Snapshot,
  type WatchResult,
  type WriteRequest,
  type WriteResult,
} from './operations.ts';
import { briefWatch, finalWatch } from './watch-client.ts';

type Result<T> = Promise<T | Outcome<T>>;
export type RevisionsClient = {
  write(directory: string, request: WriteRequest, call: Call): Result<WriteResult>;
  read(directory: string, request: RevisionRequest, call: Call): Result<ReadResult>;
  watch(directory: string, request: RevisionRequest, call: Call): Result<WatchResult>;
  'final-watch'(
    directory: string,
    request: Required<RevisionRequest>,
    call: Call,
  ): Result<WatchResult>;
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
        const request = { ...rangeOf(links, directory), revision: at, serializable };
        const { header, kvs = [] } = await post(links, 'kv/range', request, signal);
        return { revision: Number(header.revision), snapshot: kvs.map((kv) => changeOf(kv)) };
      }),
    watch: (directory, request, call) => attempt(() => briefWatch(links, directory, request, call)),
    'final-watch': (directory, request, call) =>
      attempt(() => finalWatch(links, directory, request, call)),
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
  const path = prefixed(links, directory);
  const entries = Object.entries(changes);
  const steps = [
    { request_range: rangeOf(links, directory) },
    ...entries.map(([key, value]) =>
      value === null
        ? { request_delete_range: { key: base64(`${path}/${key}`) } }
        : { request_put: put(`${path}/${key}`, value) },
    ),
  ];
  const request =
    at === undefined
      ? { success: steps }
      : {
          compare: links.options?.['txn-reads'] === 'any' ? [] : isRetained(path, at),
          success: [...steps, { request_range: { ...rangeOf(links, directory), revision: at } }],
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
