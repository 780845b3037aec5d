// Compares the members' key-value stores by their hashes at one revision, as etcd's robustness tests
// do. This finds a member that has diverged even if no client reads the keys that differ.

import { connect } from 'node:http2';
import type { Invariant, LookAtStatuses } from 'ordeal';

/** Busy members are rarely at the same revision, so each hashes its latest multiple of this. */
const REVISION_STEP = 50;
/** A gRPC message starts with a compression flag and its length. */
const PREFIX_BYTES = 5;
/** The protobuf tags of HashKVRequest and HashKVResponse. */
const Tag = { revision: 0x08, hash: 0x10, compactRevision: 0x18 } as const;
const LENGTH_DELIMITED = 2;

/** Strings, because the numbers in a status are plotted as metrics. */
export type StoreHash = { readonly hashRevision: string; readonly hash: string };

/**
 * Null if the member did not answer in time, or has been compacted: the hash of a compacted store
 * also depends on the compaction and on etcd's version.
 */
export async function storeHash(
  url: string,
  current: number,
  signal: AbortSignal,
): Promise<StoreHash | null> {
  const revision = current - (current % REVISION_STEP);
  if (!(revision > 0)) return null;
  const fields = await hashKv(url, revision, signal).catch(() => null);
  const hash = fields?.get(Tag.hash);
  const compacted = BigInt.asIntN(64, fields?.get(Tag.compactRevision) ?? 0n);
  if (hash === undefined || compacted > 0n) return null;
  return { hashRevision: String(revision), hash: String(hash) };
}

export const equalHashes: Invariant = {
  name: 'equal-hashes',
  promise: 'Members have the same key-value history up to any revision that they share.',
  source: "etcd's robustness tests, client/kvhash.go",
  ofStatuses: (): LookAtStatuses => (statuses) => {
    const first = new Map<string, { readonly node: string; readonly hash: string }>();
    for (const [node, status] of statuses) {
      const { hashRevision, hash } = status?.details ?? {};
      if (typeof hashRevision !== 'string' || typeof hash !== 'string') continue;
      const other = first.get(hashRevision) ?? { node, hash };
      first.set(hashRevision, other);
      if (other.hash === hash) continue;
      return {
        summary: `${other.node} and ${node} have different key-value hashes at revision ${hashRevision}`,
        nodes: [other.node, node],
        values: { revision: hashRevision, [other.node]: other.hash, [node]: hash },
      };
    }
    return null;
  },
};

/** Uses gRPC, because the HTTP gateway of etcd 3.4 has the same path for Hash and HashKV. */
async function hashKv(
  url: string,
  revision: number,
  signal: AbortSignal,
): Promise<ReadonlyMap<number, bigint>> {
  // The request reports the errors of its session.
  const session = connect(url).on('error', () => undefined);
  try {
    const request = session.request(
      {
        ':method': 'POST',
        ':path': '/etcdserverpb.Maintenance/HashKV',
        'content-type': 'application/grpc',
        te: 'trailers',
      },
      { signal },
    );
    const message = [Tag.revision, ...varint(revision)];
    request.end(Buffer.from([0, 0, 0, 0, message.length, ...message]));
    const response = Buffer.concat(await request.toArray());
    const isWhole = response.readUInt32BE(1) === response.length - PREFIX_BYTES;
    return isWhole ? integerFields(response.subarray(PREFIX_BYTES)) : new Map();
  } finally {
    session.destroy();
  }
}

function varint(value: number): readonly number[] {
  return value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];
}

/** The integers of a protobuf message by tag. Skips nested messages. */
function integerFields(message: Buffer): ReadonlyMap<number, bigint> {
  const fields = new Map<number, bigint>();
  let offset = 0;
  const next = (): bigint => {
    const byte = message.readUInt8(offset++);
    return byte < 128 ? BigInt(byte) : BigInt(byte - 128) + 128n * next();
  };
  while (offset < message.length) {
    const [tag, value] = [Number(next()), next()];
    if (tag % 8 === LENGTH_DELIMITED) offset += Number(value);
    else fields.set(tag, value);
  }
  return fields;
}
