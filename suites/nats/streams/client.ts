// The client of the `streams` workload. Every error reply is indeterminate: all servers receive an
// API request, so one of them can refuse it while another performs it.

import type { NatsConnection, PubAck } from 'nats';
import { attempt, type Call, fail, info, type Links, ok } from 'ordeal';
import { hasNoResponders } from '../connect.ts';
import { ErrorCode, readFromAnyReplica, readFromLeader, request } from './api.ts';
import { audit } from './audit.ts';
import { scan } from './scan.ts';
import { NOT_FOUND, type Publication } from './types.ts';

/** The number of different paddings; see `Replica`. */
const LENGTHS = 97;
/** A stream without a leader does not reply, and its deletion waits for the next scan. */
const SCAN_REQUEST_MS = 2_000;

export function streamsClient(
  links: Links,
  connected: () => Promise<NatsConnection>,
): Record<string, (...words: never[]) => unknown> {
  const { options, nodes } = links;
  const read = options['reads'] === 'leader' ? readFromLeader : readFromAnyReplica;
  const write = async (send: (connection: NatsConnection) => Promise<unknown>) => {
    const connection = await connected().catch(() => null);
    if (connection === null) return fail('unreachable');
    return attempt(() => send(connection), { definite: hasNoResponders });
  };
  return {
    create: (name: string, incarnation: number, call: Call) =>
      write(async (connection) => {
        const config = {
          name,
          description: String(incarnation),
          subjects: [`${name}.${incarnation}`],
          num_replicas: Math.min(Number(options['replicas']), nodes.length),
          storage: options['storage'],
          allow_direct: true,
        };
        await request(connection, `$JS.API.STREAM.CREATE.${name}`, config, call);
      }),
    delete: (name: string, { timeoutMs }: Call) =>
      write(async (connection) => {
        const settings = { timeoutMs, absent: ErrorCode.noStream };
        const reply = await request(connection, `$JS.API.STREAM.DELETE.${name}`, null, settings);
        return reply === null ? info(NOT_FOUND) : ok();
      }),
    publish: (name: string, publication: Publication, call: Call) =>
      write(async (connection) => {
        const { incarnation, element } = publication;
        const body = { ...publication, padding: '.'.repeat(element % LENGTHS) };
        const reply = await request<PubAck>(connection, `${name}.${incarnation}`, body, call);
        return { ...publication, sequence: (reply as PubAck).seq };
      }),
    read: async (name: string, sequence: number, { timeoutMs }: Call) =>
      read(await connected(), name, sequence, timeoutMs),
    async scan(name: string, incarnation: number, { signal }: Call) {
      const connection = await connected();
      const subject = `${name}.${incarnation}`;
      return scan(
        (from) => readFromLeader(connection, name, from, SCAN_REQUEST_MS, subject),
        signal,
      );
    },
    audit: async (names: readonly string[], { signal }: Call) =>
      audit(links, await connected(), names, signal),
  };
}
