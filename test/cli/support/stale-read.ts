// The flags of a simulated run of raft-kv that fails with a stale read.

export const FAILING = [
  '--runtime',
  'sim',
  '--bug',
  'stale-read',
  '--world',
  'calm',
  '--seed',
  '1',
];
