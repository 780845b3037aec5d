// The bundled systems by name.

import type { System } from '../src/system/system.ts';
import { checkpointPipeline } from './checkpoint-pipeline/index.ts';
import { fileStore } from './file-store/index.ts';
import { gossip } from './gossip/index.ts';
import { jobRunner } from './job-runner/index.ts';
import { loadBalancer } from './load-balancer/index.ts';
import { lockServer } from './lock-server/index.ts';
import { logBroker } from './log-broker/index.ts';
import { logSearch } from './log-search/index.ts';
import { lookasideCache } from './lookaside-cache/index.ts';
import { paxosKv } from './paxos-kv/index.ts';
import { primaryBackup } from './primary-backup/index.ts';
import { quorumRegister } from './quorum-register/index.ts';
import { raftKv } from './raft-kv/index.ts';
import { redlock } from './redlock/index.ts';
import { regionalKv } from './regional-kv/index.ts';
import { ringKv } from './ring-kv/index.ts';
import { sagaOutbox } from './saga-outbox/index.ts';
import { shardedCounter } from './sharded-counter/index.ts';
import { snapshotBank } from './snapshot-bank/index.ts';
import { threePhaseCommit } from './three-phase-commit/index.ts';
import { twoPhaseCommit } from './two-phase-commit/index.ts';
import { zabKv } from './zab-kv/index.ts';

const ALL: readonly System[] = [
  raftKv,
  twoPhaseCommit,
  lockServer,
  quorumRegister,
  primaryBackup,
  snapshotBank,
  checkpointPipeline,
  gossip,
  paxosKv,
  zabKv,
  regionalKv,
  redlock,
  shardedCounter,
  threePhaseCommit,
  sagaOutbox,
  ringKv,
  loadBalancer,
  logBroker,
  lookasideCache,
  logSearch,
  jobRunner,
  fileStore,
];

/** In the order in which they are listed. */
export const systems: ReadonlyMap<string, System> = new Map(
  ALL.map((system) => [system.name, system]),
);

/** The system called `name`; undefined where there is none. */
export function findSystem(name: string): System | undefined {
  return systems.get(name);
}
