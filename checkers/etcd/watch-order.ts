// The guarantees of etcd's watch API that one watch shows by itself.

import type { EtcdChange } from '../../src/history/etcd-types.ts';

/**
 * Checks the responses of one etcd watch for repeated or reordered events, split revisions and early
 * progress notifications. Yields each anomaly's kind, and a text that follows "the watch".
 */
export function* etcdWatchOrder(
  responses: readonly {
    readonly events: readonly EtcdChange[];
    readonly progress: number | null;
  }[],
): Iterable<readonly [kind: string, text: string]> {
  const seen = new Set<string>();
  let [latest, notified] = [0, 0];
  for (const { events, progress } of responses) {
    const earlier = latest;
    for (const event of events) {
      const { revision } = event;
      const got = `delivered ${describe(event)}`;
      if (seen.has(got)) yield ['watch-duplicate', `${got} twice`];
      else if (revision < latest) yield ['watch-out-of-order', `${got} after revision ${latest}`];
      else if (revision <= notified)
        yield ['watch-progress', `${got} after progress to ${notified}`];
      else if (revision === earlier)
        yield ['watch-split-revision', `${got} in a separate response`];
      seen.add(got);
      latest = Math.max(latest, revision);
    }
    if (progress !== null && progress < latest) {
      yield ['watch-progress', `reported progress to ${progress} after revision ${latest}`];
    }
    notified = Math.max(notified, progress ?? 0);
  }
}

export function describe({ key, value, revision }: EtcdChange): string {
  const change = value === null ? 'the delete of' : `the put of ${JSON.stringify(value)} to`;
  return `${change} ${JSON.stringify(key)} at revision ${revision}`;
}
