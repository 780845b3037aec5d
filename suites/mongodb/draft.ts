// The guarantee, timeouts and notes that `ordeal init` writes for MongoDB.

import type { ServerDraft, ServiceView } from 'ordeal';
import { keyFileOf, services } from './services.ts';

type Services = readonly ServiceView[];
type Field = NonNullable<ServerDraft['fields']>[number];

const GUARANTEE: Field = {
  comment:
    "MongoDB's guarantee for transactions, which the workload list-append checks. Single documents are linearizable: check them with --workload append --consistency strict-serializable.",
  values: { consistency: 'snapshot-isolation' },
};

const WITH_TRANSACTIONS: Field = {
  comment: 'The gate checks that no write is lost, and that transactions are isolated.',
  values: { gateWorkloads: ['set', 'list-append'] },
};

const TIMEOUTS: Field = {
  comment:
    'An election starts after 10 s without a primary, and may be repeated. An abandoned transaction blocks its documents for up to 90 s.',
  values: { recoverWithin: '2m', load: { opTimeout: '5s' } },
};

const START: Field = {
  comment:
    'With startWithin, one failed start ends a gate. Without it, the gate replaces that cluster.',
  values: { startWithin: '3m' },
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

const ELECTION_ONLY: Field = {
  comment:
    'This set elects a new primary, which cannot acknowledge w: majority alone. Faults last up to three times failoverWithin, to outlast that election. With w: 1, set automaticFailover: true and failoverWithin: 90s.',
  values: { progress: 'all', automaticFailover: false, failoverWithin: '12s' },
};

const WITHOUT_ELECTION: Field = {
  comment: 'No other member can replace the primary.',
  values: { progress: 'all', automaticFailover: false },
};

const SNAPSHOTS =
  'MongoDB sends no snapshot to a lagging member, so the scenarios that need one are not reached.';
const SHARD_LOGIN =
  "Maintenance is off, because shards refuse the routers' login. To turn it on, create the same user on each shard.";
const UNACKNOWLEDGED =
  'A connection string has w=0, with which any write can be lost. Ordeal checks only acknowledged writes.';
const READ_PREFERENCE =
  /\bmongodb:\/\/\S*[?&]readPreference=(primaryPreferred|secondary|secondaryPreferred|nearest)\b/;

const FORMS = /\binitiate\s*\(|replSetInitiate|REPLICA_SET_MODE=|SHARDING_MODE=/;
const BY_HAND =
  'Nothing in the Compose file runs rs.initiate(), so the client has form: replica-sets, and initiates each new set itself.';
/** Only the test's own clusters have this user, so its password is not a secret. */
const FIRST_USER = { user: 'ordeal-admin', password: 'only-for-test-clusters' };
const ADVERTISED = /\bhost["']?\s*:\s*\\?["'](localhost|[\d.]+):\d+/g;

export function draft(members: Services, all: Services, startup?: string): ServerDraft {
  const isByHand =
    startup !== undefined &&
    !FORMS.test(startup) &&
    members.every((each) => services.describe?.(each).cluster !== undefined);
  const needsUser =
    isByHand &&
    members.some(keyFileOf) &&
    !startup.includes('createUser') &&
    all.every((each) => services.login?.(each, all).password === undefined);
  const own = promiseOf(members, all);
  const promises = [own, ...shardsIn(all).map((each) => promiseOf(each, all))];
  const hasArbiter = promises.includes(WITH_ARBITER) || promises.includes(ELECTION_ONLY);
  // `progress` and the write concern apply to all shards.
  const progress = own === WITH_FAILOVER && hasArbiter ? WITH_ARBITER : own;
  const has = (pattern: RegExp): boolean => members.some(({ settings }) => pattern.test(settings));
  const refusesLogin = has(/shardsvr/) && has(/keyFile|clusterAuthMode|REPLICA_SET_KEY/);
  // Before version 5, and with an arbiter, the server's default can be w: 1.
  const mayBeWeak = hasArbiter || members.some(({ tag }) => /^[34]\b/.test(tag));
  const text = all.map(({ settings, healthcheck }) => `${settings}\n${healthcheck}`).join('\n');
  const [, readPreference] = READ_PREFERENCE.exec(text) ?? [];
  const reads = readPreference ? `readPreference: ${readPreference}` : 'linearizable reads';
  const stated = writeConcernIn(text);
  const writeConcern = (stated === '0' ? '1' : stated) ?? (mayBeWeak ? 'default' : undefined);
  const used =
    writeConcern === 'default'
      ? "the server's default write concern"
      : `w: ${writeConcern ?? 'majority'}`;
  // Snapshot isolation needs commits on a majority, and transactions read only from the primary.
  const isIsolated = (writeConcern ?? 'majority') === 'majority' && readPreference === undefined;
  return {
    client: {
      ...(isByHand && { form: 'replica-sets' }),
      ...(needsUser && FIRST_USER),
      ...(writeConcern && { writeConcern }),
      ...(readPreference && { readPreference }),
      ...(refusesLogin && { maintenance: false }),
    },
    fields: [
      GUARANTEE,
      ...(isIsolated ? [WITH_TRANSACTIONS] : []),
      progress,
      TIMEOUTS,
      START,
      FIRST_START,
    ],
    notes: [
      ...(isByHand ? [BY_HAND] : []),
      ...foreignHosts(members, all, startup),
      `The client uses ${used} and ${reads}. If your application differs, set the client's writeConcern, readConcern and readPreference.`,
      ...(stated === '0' ? [UNACKNOWLEDGED] : []),
      SNAPSHOTS,
      ...(refusesLogin ? [SHARD_LOGIN] : []),
    ],
  };
}

function foreignHosts(members: Services, all: Services, startup = ''): readonly string[] {
  const hosts = [...startup.matchAll(ADVERTISED)].map(([, host = '']) => host);
  const foreign = hosts.find((host) => !all.some((each) => each.hosts.includes(host)));
  if (foreign === undefined || count(members) < 2) return [];
  return [
    `The set lists members at ${foreign}, where they cannot reach each other in a test. In rs.initiate(), write host.docker.internal with each member's published port, or its service name with its own port.`,
  ];
}

function shardsIn(all: Services): readonly Services[] {
  const members = all.filter(({ settings }) => settings.includes('shardsvr'));
  const setOf = (member: ServiceView): string | undefined => services.describe?.(member).cluster;
  const names = new Set(members.flatMap((each) => setOf(each) ?? []));
  return [...names].map((name) => members.filter((each) => setOf(each) === name));
}

function promiseOf(members: Services, all: Services): Field {
  const {
    voters = members,
    witnesses = [],
    automaticFailover,
  } = services.group?.(members, all) ?? {};
  const arbiters = voters.filter(
    (each) => witnesses.includes(each) || services.describe?.(each).kind === 'witness',
  );
  const keepsMajority = count(voters) - count(arbiters) - 1 > count(voters) / 2;
  if (keepsMajority && automaticFailover) return arbiters.length > 0 ? WITH_ARBITER : WITH_FAILOVER;
  return arbiters.length > 0 ? ELECTION_ONLY : WITHOUT_ELECTION;
}

/** The weakest `w` in the project's connection strings, or `default` if a script sets the server's. */
function writeConcernIn(text: string): string | undefined {
  const stated = text.matchAll(/\bmongodb:\/\/\S*[?&]w=(\d|majority)\b/g);
  const [weakest] = [...stated].map(([, w]) => w).sort();
  return weakest ?? (text.includes('setDefaultRWConcern') ? 'default' : undefined);
}

function count(members: Services): number {
  return members.reduce((sum, { replicas }) => sum + replicas, 0);
}
