// What of raft-kv can be set.

import type { SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS } from '../kv/settings.ts';
import { REPLICA_OPTIONS } from '../raft/replica/settings.ts';

export const RAFT_KV_OPTIONS: readonly SystemOption[] = [...REPLICA_OPTIONS, ...KV_OPTIONS];
