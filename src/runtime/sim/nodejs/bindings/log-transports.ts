// Runs pino's transports on the program's own thread. All other worker threads stay refused.

import { wrap } from './determinism/patching.ts';
import { type Internal, load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import { createTransportScope, type TransportScope } from './log-transports/scope.ts';
import { type TransportData, TransportWorker } from './log-transports/transport-worker.ts';

export function installLogTransports(kernel: Kernel): void {
  const workers = new WeakMap<SharedArrayBuffer, TransportWorker>();
  let scope: TransportScope | undefined;
  wrap(load('worker_threads'), 'Worker', (refuse, [, options]) => {
    const data: unknown = options?.workerData;
    if (!isTransport(data)) return refuse();
    if (scope === undefined) {
      scope = createTransportScope();
      wrap(Atomics, 'notify', (call, [array]) => {
        workers.get(array?.buffer)?.read();
        return call();
      });
    }
    const worker = new TransportWorker(kernel, scope, data, options.transferList);
    workers.set(data.stateBuf, worker);
    return worker;
  });
}

/** The file of the worker says nothing, because bundlers move it. */
function isTransport(data: Internal): data is TransportData {
  return (
    /^[2-4]\./.test(data?.workerData?.$context?.threadStreamVersion) &&
    data.stateBuf instanceof SharedArrayBuffer
  );
}
