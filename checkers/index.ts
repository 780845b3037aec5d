// The registry of checkers: `ordeal list checkers`, the tables of the docs and the account of a
// failure come from it.

import { adyaG2Checker } from './adya-g2.ts';
import { agreementChecker } from './agreement.ts';
import { atomicCommitChecker } from './atomic-commit.ts';
import { AVAILABILITY, availabilityPromise } from './availability.ts';
import { balanceChecker } from './balance.ts';
import { bankChecker } from './bank.ts';
import { causalRegisterChecker } from './causal-register.ts';
import { causalReverseChecker } from './causal-reverse.ts';
import type { Checker } from './checker.ts';
import { convergenceChecker } from './convergence.ts';
import { counterChecker } from './counter.ts';
import { atLeastOnceChecker, deliveryChecker } from './delivery.ts';
import { echoChecker } from './echo.ts';
import { listAppendChecker } from './elle/list-append.ts';
import { rwRegisterChecker } from './elle/rw-register.ts';
import { fairnessChecker } from './fairness.ts';
import { fencingChecker } from './fencing.ts';
import { filesChecker } from './files.ts';
import { finalCountChecker } from './final-count.ts';
import { herdChecker } from './herd.ts';
import { jobsChecker } from './jobs.ts';
import { kafkaChecker } from './kafka.ts';
import { leaseExclusionChecker } from './lease-exclusion.ts';
import { linearizable } from './linearizable/checker.ts';
import { register } from './linearizable/models/register.ts';
import { livenessPromise } from './liveness.ts';
import { lockAnswersChecker } from './lock-answers.ts';
import { longForkChecker } from './long-fork.ts';
import { mutexChecker } from './mutex.ts';
import { NODE_READS, nodeReadsPromise } from './node-reads.ts';
import { ownershipChecker } from './ownership.ts';
import { PANIC, panicPromise } from './panic.ts';
import { permitsChecker } from './permits.ts';
import { queueChecker } from './queue.ts';
import { recoveryChecker } from './recovery.ts';
import { REPLICAS, replicasPromise } from './replicas.ts';
import { RESTART, restartPromise } from './restart.ts';
import { sagaChecker } from './saga.ts';
import { searchChecker } from './search.ts';
import { setChecker } from './set.ts';
import { setFullChecker } from './set-full.ts';
import { stalenessChecker } from './staleness.ts';
import { statsChecker } from './stats.ts';
import { totalQueueChecker } from './total-queue.ts';
import { uniqueIdsChecker } from './unique-ids.ts';
import { watchChecker } from './watch.ts';

/** A checker as it is listed. */
export type ListedChecker = Pick<Checker, 'name' | 'promise'>;

/** All of them; those that take options stand for every choice of these. */
export const checkers: readonly ListedChecker[] = [
  linearizable({ model: register() }),
  listAppendChecker(),
  rwRegisterChecker(),
  bankChecker(),
  atomicCommitChecker,
  sagaChecker({ opening: 0 }),
  jobsChecker,
  { name: 'liveness', promise: livenessPromise },
  { name: AVAILABILITY, promise: availabilityPromise },
  { name: PANIC, promise: panicPromise },
  { name: RESTART, promise: restartPromise },
  { name: NODE_READS, promise: nodeReadsPromise },
  { name: REPLICAS, promise: replicasPromise },
  mutexChecker,
  leaseExclusionChecker,
  lockAnswersChecker,
  fencingChecker,
  fairnessChecker({ overtakenMax: 0 }),
  permitsChecker,
  setChecker,
  setFullChecker({ linearizable: false }),
  queueChecker,
  totalQueueChecker,
  deliveryChecker,
  atLeastOnceChecker,
  agreementChecker,
  stalenessChecker({ maxStaleness: 0 }),
  ownershipChecker,
  herdChecker,
  searchChecker,
  balanceChecker,
  convergenceChecker,
  counterChecker,
  finalCountChecker,
  echoChecker,
  uniqueIdsChecker,
  watchChecker,
  kafkaChecker,
  filesChecker,
  recoveryChecker,
  longForkChecker({}),
  causalRegisterChecker,
  causalReverseChecker,
  adyaG2Checker,
  statsChecker,
];

/** The promise of the checker of that name, or null where it states none. */
export function promiseOf(name: string): string | null {
  return checkers.find((checker) => checker.name === name)?.promise ?? null;
}
