// What of log-broker can be set.

import type { SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS } from '../kv/settings.ts';
import { REPLICA_OPTIONS } from '../raft/replica/settings.ts';

export const LOG_BROKER_OPTIONS: readonly SystemOption[] = [
  ...REPLICA_OPTIONS,
  ...KV_OPTIONS,
  {
    name: 'retained',
    summary: 'messages kept per log after every group has consumed them',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 1, maximum: 50 },
  },
  {
    name: 'memberMs',
    summary: 'session timeout of group members',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 300, maximum: 3_000 },
  },
];
