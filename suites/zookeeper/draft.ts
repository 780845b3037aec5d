// What `ordeal init` writes for ZooKeeper.

import type { ServerDraft, ServiceView } from 'ordeal';

/** Covers the start of a JVM on a busy machine. */
const MARGIN_MS = 30_000;
/** An isolated server repeats its vote less and less often, up to this interval. */
const VOTE_INTERVAL_MS = 60_000;

export function draft(members: readonly ServiceView[]): ServerDraft {
  const text = members.map(({ settings }) => settings).join('\n');
  const setting = (name: string, imageDefault: number): number =>
    Number(new RegExp(`${name}\\s*=\\s*(\\d+)`, 'i').exec(text)?.[1] ?? imageDefault);
  // Followers wait `syncLimit` for a lost leader. The first election may fail after `initLimit`.
  // The defaults are the highest of the common images.
  const ticks = setting('sync_?limit', 5) + setting('init_?limit', 10);
  const failoverMs = setting('tick_?time', 2_000) * ticks + MARGIN_MS;
  const seconds = (ms: number): string => `${Math.ceil(ms / 1_000)}s`;
  const isEnsemble = members.reduce((sum, { replicas }) => sum + replicas, 0) > 1;
  return {
    fields: [
      {
        comment: 'ZooKeeper serves while a majority is connected. The limits follow from tickTime.',
        values: {
          ...(isEnsemble && { progress: 'majority', failoverWithin: seconds(failoverMs) }),
          recoverWithin: seconds(failoverMs + VOTE_INTERVAL_MS),
        },
      },
      {
        comment: 'The first start syncs neither myid nor the first snapshot.',
        values: { disks: { syncFirstStart: true } },
      },
    ],
    notes: [
      'For snapshot scenarios, add -Dzookeeper.snapCount=50 -Dzookeeper.forceSnapshotSync=true to JVMFLAGS.',
      ...(members.some(({ ports }) => ports.includes(8080))
        ? []
        : [
            "A finding can name forceSync only if the servers expose the AdminServer's port, 8080.",
          ]),
    ],
  };
}
