// Reads the hash of a member's key-value store at one revision.

import type { IncomingHttpHeaders } from 'node:http2';
import { withSession } from './grpc-sessions.ts';
import { isTokenRefusal, type Token, tokenFor } from './tokens.ts';
import type { MemberLinks } from './transport.ts';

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
  links: MemberLinks,
  current: number,
  signal: AbortSignal,
): Promise<StoreHash | null> {
  const revision = current - (current % REVISION_STEP);
  if (!(revision > 0)) return null;
  const fields = await hashKv(links, revision, signal).catch(() => null);
  const hash = fields?.get(Tag.hash);
  const compacted = BigInt.asIntN(64, fields?.get(Tag.compactRevision) ?? 0n);
  if (hash === undefined || compacted > 0n) return null;
  return { hashRevision: String(revision), hash: String(hash) };
}

/** Uses gRPC, because the HTTP gateway of etcd 3.4 has the same path for Hash and HashKV. */
export async function hashKv(
  links: MemberLinks,
  revision: number,
  signal: AbortSignal,
): Promise<ReadonlyMap<number, bigint>> {
  signal.throwIfAborted();
  // A login needs a quorum, and must not delay the status of a member without one.
  const token = await new Promise<Token>((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    tokenFor(links).then(resolve, reject);
  });
  return withSession(links, async (session) => {
    const request = session.request(
      {
        ':method': 'POST',
        ':path': '/etcdserverpb.Maintenance/HashKV',
        'content-type': 'application/grpc',
        te: 'trailers',
        ...(token.value && { token: token.value }),
      },
      { signal },
    );
    const headers: IncomingHttpHeaders = {};
    for (const event of ['response', 'trailers'])
      request.on(event, (more) => Object.assign(headers, more));
    const message = [Tag.revision, ...varint(revision)];
    request.end(Buffer.from([0, 0, 0, 0, message.length, ...message]));
    const response = Buffer.concat(await request.toArray());
    const grpc = Number(headers['grpc-status']);
    if (grpc > 0) {
      const error = Object.assign(new Error(String(headers['grpc-message'])), { grpc });
      if (isTokenRefusal(error)) token.discard();
      throw error;
    }
    const isWhole = response.readUInt32BE(1) === response.length - PREFIX_BYTES;
    return isWhole ? integerFields(response.subarray(PREFIX_BYTES)) : new Map();
  });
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
