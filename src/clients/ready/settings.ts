// The settings of each bundled client, available without loading its suite.

import type { JsonObject } from '../../base/json.ts';
import { tlsSchema } from '../tls/settings.ts';

/** The choices of each suite option that affects only the client. Null for a setting without any. */
export const clientSettings: Readonly<
  Record<string, Readonly<Record<string, readonly string[] | null>>>
> = {
  etcd: {
    reads: ['linearizable', 'serializable'],
    locks: ['fenced', 'trusted'],
    watches: ['direct', 'cached'],
    compaction: ['on', 'off'],
  },
  postgresql: {
    database: null,
    isolation: ['serializable', 'repeatable-read', 'read-committed'],
    reads: ['primary', 'standby'],
  },
  redis: {
    database: null,
    reads: ['primary', 'replica'],
    wait: null,
    sentinelUser: null,
    sentinelPassword: null,
  },
};

export const COMMON_SETTINGS: readonly string[] = ['user', 'password', 'tls', 'port'];

const text = (description: string): JsonObject => ({ type: 'string', minLength: 1, description });

function choice(name: string, summary: string): JsonObject {
  const lists = Object.entries(clientSettings).flatMap(([client, { [name]: choices }]) =>
    choices ? `${client}: ${choices.with(0, `${choices[0]} (default)`).join(', ')}` : [],
  );
  return text([summary, ...lists].join('; '));
}

export const readyClientSchema: JsonObject = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: text('a bundled client: etcd, postgresql or redis'),
    user: text('the user; default for PostgreSQL and Redis: inferred from the Compose file'),
    password: text("the user's password, which is hidden in logs and reports"),
    database: {
      type: ['string', 'integer'],
      description: 'the name of a PostgreSQL database, or the number of a Redis database',
    },
    port: {
      type: 'integer',
      minimum: 1,
      maximum: 65_535,
      description: 'the port that clients use, such as that of a gateway; default: the first port',
    },
    tls: tlsSchema,
    sentinelUser: text('the user of Redis sentinels that refuse the login of the servers'),
    sentinelPassword: text('the password of these sentinels'),
    reads: choice('reads', 'how reads are served'),
    isolation: choice('isolation', 'the isolation level of transactions'),
    locks: choice('locks', 'whether writes under a lock are fenced'),
    compaction: text(
      'etcd: whether the revisions workload compacts the history of all keys; off (default), on',
    ),
    watches: choice('watches', 'whether clients watch through a cache'),
    wait: {
      type: 'integer',
      minimum: 0,
      description: 'the Redis replicas that must confirm a write; default: 0',
    },
  },
};
