// Joins the suite's own servers into a replica set. The driver never initiates a user's set.

import { setTimeout as delay } from 'node:timers/promises';
import type { Db, MongoServerError } from 'mongodb';
import type { HookLinks } from 'ordeal';
import { connect } from './connection.ts';
import { COLLECTION, DATABASE } from './documents.ts';

export const REPLICA_SET = 'ordeal';

/** MongoDB's defaults have this ratio: a heartbeat every 2 s, and an election after 10 s. */
const HEARTBEATS_PER_TIMEOUT = 5;
const POLL_MS = 200;

export async function initiate(cluster: HookLinks, signal: AbortSignal): Promise<void> {
  const hosts = (await cluster.exec(['printenv', 'MEMBERS'])).trim().split(',');
  const electionTimeoutMillis = Number(cluster.options['election-timeout']);
  const heartbeatIntervalMillis = Math.round(electionTimeoutMillis / HEARTBEATS_PER_TIMEOUT);
  const client = await connect(cluster);
  try {
    const admin = client.db('admin');
    const replSetInitiate = {
      _id: REPLICA_SET,
      members: hosts.map((host, _id) => ({ _id, host })),
      settings: { electionTimeoutMillis, heartbeatIntervalMillis },
    };
    await admin.command({ replSetInitiate }, { signal }).catch((error: MongoServerError) => {
      // A setup that a crash has interrupted may run again.
      if (error.codeName !== 'AlreadyInitialized') throw error;
    });
    await becomePrimary(admin, signal);
    await client.db(DATABASE).command({ create: COLLECTION }, { signal });
  } finally {
    await client.close();
  }
}

/** Without this, the first election would start only after the election timeout. */
async function becomePrimary(admin: Db, signal: AbortSignal): Promise<void> {
  while ((await admin.command({ hello: 1 }, { signal }))['isWritablePrimary'] !== true) {
    await admin.command({ replSetStepUp: 1 }, { signal }).catch((error: MongoServerError) => {
      // The election fails until a majority of members have received the configuration.
      if (error.name !== 'MongoServerError') throw error;
    });
    await delay(POLL_MS, undefined, { signal });
  }
}
