// What the operators of a replicated log are told by.

import type { Alert } from '../../../src/system/system.ts';

export const REPLICA_ALERTS: readonly Alert[] = [
  { name: 'node-down', rule: 'up < 1 for 1s' },
  { name: 'no-leader', rule: 'sum(leads) < 1 for 1s' },
  // Not `sum`: whoever is cut off falls behind while the others go on.
  { name: 'stalled', rule: 'rate(commit) < 1 for 2s' },
  // Lost messages are sent again: nothing stands still, and only who waits for an answer notices.
  { name: 'slow-answers', rule: 'quantile(0.99, answer_seconds) > 0.1 for 1s' },
  { name: 'slow-disk', rule: 'average(disk_sync_seconds) > 0.05' },
];
