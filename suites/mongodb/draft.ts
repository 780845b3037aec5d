// The guarantee, timeouts and notes that `ordeal init` writes for MongoDB.

import type { ServerDraft, ServiceView } from 'ordeal';
import { services } from './services.ts';

type Services = readonly ServiceView[];
type Field = NonNullable<ServerDraft['fields']>[number];

const GUARANTEE: Field = {
  comment:
    "MongoDB's guarantee for transactions, which --workload list-append checks. Single documents are linearizable: check them with --workload append --consistency strict-serializable.",
  values: { consistency: 'snapshot-isolation' },
};

const TIMEOUTS: Field = {
  comment:
    'An election starts after 10 s without a primary, and may be repeated. An abandoned transaction blocks its documents for up to 90 s.',
  values: { recoverWithin: '2m', startWithin: '3m', load: { opTimeout: '5s' } },
};

const FIRST_START: Field = {
  comment: 'Power losses spare the files that the entry point writes at the first start.',
  values: { disks: { syncFirstStart: true } },
};

const WITH_FAILOVER: Field = {
  comment: 'A majority of the members elects a primary, and acknowledges its writes.',
  values: { progress: 'majority', failoverWithin: '90s' },
};

const WITH_ARBITER: Field = {
  comment: 'A majority that includes an arbiter may be unable to acknowledge writes.',
  values: { progress: 'all', failoverWithin: '90s' },
};

const WITHOUT_FAILOVER: Field = {
  comment: 'Without its first primary, this set cannot acknowledge writes with w: majority.',
  values: { progress: 'all', automaticFailover: false },
};

const SNAPSHOTS =
  'MongoDB sends no snapshot to a lagging member, so the scenarios that need one are not reached.';
const ARBITER =
  "With an arbiter, MongoDB's default write concern can be w: 1. If your application sets none, add writeConcern: default to the client.";
const SHARD_LOGIN =
  "Maintenance is off, because shards refuse the routers' login. To turn it on, create the same user on each shard.";

export function draft(members: Services, all: Services): ServerDraft {
  const {
    voters = members,
    witnesses = [],
    automaticFailover,
  } = services.group?.(members, all) ?? {};
  const arbiters = voters.filter(
    (each) => witnesses.includes(each) || services.describe?.(each).kind === 'witness',
  );
  const keepsMajority = count(voters) - count(arbiters) - 1 > count(voters) / 2;
  const failover = arbiters.length > 0 ? WITH_ARBITER : WITH_FAILOVER;
  const has = (pattern: RegExp): boolean => members.some(({ settings }) => pattern.test(settings));
  const refusesLogin = has(/shardsvr/) && has(/keyFile|clusterAuthMode|REPLICA_SET_KEY/);
  return {
    ...(refusesLogin && { client: { maintenance: false } }),
    fields: [
      GUARANTEE,
      keepsMajority && automaticFailover !== false ? failover : WITHOUT_FAILOVER,
      TIMEOUTS,
      FIRST_START,
    ],
    notes: [SNAPSHOTS, arbiters.length > 0 ? ARBITER : [], refusesLogin ? SHARD_LOGIN : []].flat(),
  };
}

function count(members: Services): number {
  return members.reduce((sum, { replicas }) => sum + replicas, 0);
}
