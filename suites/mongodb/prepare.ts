// Creates Ordeal's collection, spreads it over the shards, and tests the login's rights.

import type { MongoClient } from 'mongodb';
import type { Links } from 'ordeal';
import { withLogin } from './connection.ts';
import { COLLECTION, DATABASE, filterOf, SLOTS, valuesOf } from './documents.ts';
import { CODES, ignoring } from './errors.ts';
import { suits } from './routing.ts';
import { isRouter, surveyOf } from './status.ts';

/** A failover must not roll back the collection or the user. Ordeal tries again after the timeout. */
const writeConcern = { w: 'majority', wtimeout: 10_000 } as const;

export async function prepare(cluster: Links, signal: AbortSignal): Promise<void> {
  const servers = await surveyOf(cluster, signal);
  const entry =
    servers.find(({ hello }) => isRouter(hello)) ??
    servers.find(({ hello }) => suits(hello, 'primary', true));
  if (entry === undefined)
    throw new Error('expected a mongos, or a primary that is not part of a sharded cluster');
  const sets = servers.flatMap(({ hello }) => (hello.configsvr ? [] : (hello.setName ?? [])));
  await withLogin(entry.node, signal, async (client) => {
    const create = { create: COLLECTION, writeConcern };
    if (isRouter(entry.hello)) await spread(client, sets);
    else await client.db(DATABASE).command(create).catch(ignoring(CODES.namespaceExists));
    const values = valuesOf(client, { writeConcern });
    await values.updateOne(filterOf('setup'), { $inc: { value: 1 } }, { upsert: true });
    await values.findOne(filterOf('setup'));
  });
}

/** A small collection stays on the shards that existed at its creation, so all must be there. */
async function spread(client: MongoClient, sets: readonly string[]): Promise<void> {
  const admin = client.db('admin');
  const list = await admin.command({ listShards: 1 });
  const shards: readonly { _id: string; host: string }[] = list['shards'];
  const missing = sets.find((set) => !shards.some(({ host }) => host.startsWith(`${set}/`)));
  if (missing !== undefined)
    throw new Error(`the replica set ${missing} is not a shard; add it with sh.addShard()`);
  const name = `${DATABASE}.${COLLECTION}`;
  await admin.command({ enableSharding: DATABASE });
  await admin.command({ shardCollection: name, key: { slot: 'hashed' } });
  const { queryPlanner } = await valuesOf(client)
    .find({ slot: { $in: SLOTS } })
    .explain('queryPlanner');
  const used: number = queryPlanner.winningPlan.shards.length;
  if (used < Math.min(shards.length, SLOTS.length))
    throw new Error(
      `${name} is on ${used} of ${shards.length} shards; drop it, so that Ordeal can shard it again`,
    );
}
