// The options for the size of a compaction's commits.

import type { JsonObject, SystemOption } from 'ordeal';

export const compactionOptions: readonly SystemOption[] = [
  {
    name: 'compaction-batch',
    summary: 'changes per commit of a compaction; 0: etcd’s default; etcd 3.7 needs flags=stable',
    default: 0,
  },
  // A suite cannot ask `--image` or `--binary` for its version, and etcd 3.6 refuses both names at once.
  {
    name: 'flags',
    summary: 'the names of etcd’s flags: experimental until 3.6, and stable from 3.6 on',
    default: 'experimental',
    choices: ['experimental', 'stable'],
  },
];

export function compactionFlags(options: JsonObject): readonly string[] {
  const prefix = options['flags'] === 'stable' ? '' : 'experimental-';
  const batch = options['compaction-batch'];
  return batch ? [`--${prefix}compaction-batch-limit=${batch}`] : [];
}
