// The registry of workloads: `ordeal list`, `--workload` and the README's table come from it.

import { append } from './append.ts';
import { atomicCommit } from './atomic-commit.ts';
import { balancing } from './balancing.ts';
import { bank } from './bank.ts';
import { boundedStaleness } from './bounded-staleness.ts';
import { broadcast, growingSet } from './broadcast.ts';
import { caching } from './caching.ts';
import { counter } from './counter.ts';
import { echo } from './echo.ts';
import { eventual } from './eventual.ts';
import { fencedRegister } from './fenced-register.ts';
import { files } from './files.ts';
import { jobs } from './jobs.ts';
import { jsonKv } from './json-kv.ts';
import { kafka } from './kafka.ts';
import { lease } from './lease.ts';
import { listAppend } from './list-append.ts';
import { lock } from './lock.ts';
import { lockQueue } from './lock-queue.ts';
import { queue } from './queue.ts';
import { rebalancing } from './rebalancing.ts';
import { recovery } from './recovery.ts';
import { register } from './register.ts';
import { rwRegister } from './rw-register.ts';
import { saga } from './saga.ts';
import { searching } from './searching.ts';
import { semaphore } from './semaphore.ts';
import { set } from './set.ts';
import { growingCounter, upAndDownCounter } from './spreading-counters.ts';
import { totalQueue } from './total-queue.ts';
import { uniqueIds } from './unique-ids.ts';
import { watch } from './watch.ts';
import type { Workload } from './workload.ts';
import { writeSkew } from './write-skew.ts';

export const workloads: readonly Workload[] = [
  register,
  listAppend,
  rwRegister,
  bank,
  atomicCommit,
  saga,
  jobs,
  writeSkew,
  lock,
  fencedRegister,
  lockQueue,
  lease,
  set,
  counter,
  uniqueIds,
  queue,
  totalQueue,
  append,
  eventual,
  boundedStaleness,
  caching,
  searching,
  rebalancing,
  balancing,
  semaphore,
  watch,
  echo,
  broadcast,
  growingSet,
  growingCounter,
  upAndDownCounter,
  kafka,
  files,
  jsonKv,
  recovery,
];

/** The workload of that name, or null where there is none. */
export function findWorkload(name: string): Workload | null {
  return workloads.find((workload) => workload.name === name) ?? null;
}

export function isBuiltIn({ name }: Pick<Workload, 'name'>): boolean {
  return workloads.some((each) => each.name === name);
}
