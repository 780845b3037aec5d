// The config that `ordeal init` writes for etcd.

import type { ServerDraft, ServiceView } from 'ordeal';

const DEFAULT_ELECTION_MS = 1_000;
const DEFAULT_SNAPSHOT_COUNT = 100_000;
/** A round of an election takes up to two timeouts, and split votes need several rounds. */
const TIMEOUTS_PER_FAILOVER = 10;
/** With short timeouts, reconnecting takes longer than the election. */
const MINIMUM_FAILOVER_S = 20;
/** A lagging member misses about 60 writes. */
const SCENARIO_SNAPSHOT_COUNT = 50;

export function draft(members: readonly ServiceView[]): ServerDraft {
  const count = members.reduce((sum, { replicas }) => sum + replicas, 0);
  const largest = (name: string, fallback: number): number => {
    const pattern = new RegExp(`${name}[\\s=:"']+(\\d+)`, 'i');
    return Math.max(
      ...members.map(({ settings }) => Number(pattern.exec(settings)?.[1] ?? fallback)),
    );
  };
  const electionS = largest('election[-_]timeout', DEFAULT_ELECTION_MS) / 1_000;
  const failoverS = Math.max(MINIMUM_FAILOVER_S, Math.ceil(electionS * TIMEOUTS_PER_FAILOVER));
  const hasRareSnapshots =
    largest('snapshot[-_]count', DEFAULT_SNAPSHOT_COUNT) > SCENARIO_SNAPSHOT_COUNT;
  return {
    client: { prefix: 'ordeal/', ...(count > 1 && { members: count }) },
    fields: [
      {
        comment:
          'etcd is strictly serializable, which is the default check. The gate checks single keys and transactions.',
        values: {
          workloads: [
            'append',
            'register',
            'list-append',
            'set',
            'watch',
            'lock',
            'lease',
            'fenced-register',
          ],
          gateWorkloads: ['append', 'list-append'],
        },
      },
      {
        comment: 'A connected majority must elect a leader and serve.',
        values: {
          progress: 'majority',
          ...(count > 2 && { failoverWithin: `${failoverS}s` }),
          recoverWithin: `${3 * failoverS}s`,
        },
      },
      {
        comment:
          'A power loss must not erase the identity of a member that was created seconds ago.',
        values: { disks: { syncFirstStart: true } },
      },
    ],
    notes:
      count > 2 && hasRareSnapshots
        ? ['To reach the snapshot scenarios, start each etcd member with --snapshot-count=30.']
        : [],
  };
}
