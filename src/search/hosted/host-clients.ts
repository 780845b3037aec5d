// The client and hooks of a server are ordinary Node.js code, with sockets and timers. In a
// simulation they run in a simulated process too, a new one for each run.

import { assert, CapabilityError, HarnessError, InputError, messageOf } from '../../base/errors.ts';
import { placeInUserCode } from '../../base/stack.ts';
import type { RunParts } from '../../run/parts.ts';
import { wrapCluster } from '../../runtime/abilities/wrap-cluster.ts';
import type { NodeProcess } from '../../runtime/sim/nodejs/types.ts';
import type { SimServerCluster } from '../../runtime/sim/os/server-cluster.ts';
import type { SimOptions } from '../../runtime/sim/sim-options.ts';
import type { Runtime } from '../../runtime/types.ts';
import type { SystemOrigin } from '../../system/origin.ts';
import type { System } from '../../system/system.ts';
import { clientMainFile } from './client-file.ts';
import { SystemProxy } from './system-proxy.ts';

export interface Hosted {
  readonly system: System;
  /** Starts the client process with the cluster, and stops it with the cluster. */
  readonly runtime: Runtime;
}

/** For one run on the `sim` runtime. Throws like `simulatedOrigin`. */
export function hostClients(
  parts: RunParts,
  runtime: Runtime,
  inspect?: SimOptions['inspect'],
): Hosted {
  const { system, workload } = parts;
  const origin = simulatedOrigin(parts);
  const command = { file: clientMainFile(), args: [], env: {}, cwd: origin.cwd };
  const listeners: ((error: Error) => void)[] = [];
  let failure: Error | null = null;
  let clients: NodeProcess | null = null;

  const proxy = new SystemProxy(
    (message) => {
      assert(clients !== null, 'hooks are called only after the cluster has started');
      clients.send(message);
    },
    (error) => fail(uncaughtError(system, error)),
  );
  const fail = (error: Error): void => {
    if (failure !== null) return;
    failure = error;
    for (const listener of listeners) listener(error);
    proxy.channel.close(error);
  };

  const start: Runtime['start'] = async (spec, signal) => {
    const cluster = (await runtime.start(spec, signal)) as SimServerCluster;
    cluster.onFailure(fail);
    clients = cluster.spawnClient(command, {
      onMessage: (message) => proxy.channel.receive(message),
      inspector: inspect?.node === 'clients' ? inspect : undefined,
    });
    proxy.channel
      .call('load', origin, workload.name)
      .catch((error: Error) => fail(loadError(system, error)));
    return wrapCluster(cluster, {
      onFailure(listener) {
        if (failure === null) listeners.push(listener);
        else listener(failure);
      },
    });
  };
  return { system: proxy.wrap(system, origin.hasStatus), runtime: { ...runtime, start } };
}

/** Throws a `CapabilityError` if the client or the hooks of a server cannot be simulated. */
function simulatedOrigin({
  system,
  workload,
}: Pick<RunParts, 'system' | 'workload'>): SystemOrigin {
  const origin = system.origin?.();
  if (origin === undefined) {
    throw new CapabilityError({
      message: `${system.name} cannot be simulated from a definition object: a simulated process must load its client from a file`,
      hint: `export it from a config file, and call run({ system: '${system.name}', config: FILE }); or use the process or docker runtime`,
    });
  }
  if (origin.clientProgram !== undefined && workload.needsNoClient !== true) {
    throw new CapabilityError({
      message: `${system.name} cannot be simulated: its client is the external program ${origin.clientProgram}`,
      hint: 'use --runtime process or --runtime docker, or write the client in JavaScript',
    });
  }
  if (origin.usesTls) {
    throw new CapabilityError({
      message: `${system.name} cannot be simulated: it sets tls, and the simulator has no TLS handshakes`,
      hint: 'use --runtime process or --runtime docker, or turn off TLS for the test',
    });
  }
  return origin;
}

function loadError({ name }: System, cause: Error): InputError {
  if (cause instanceof InputError) return cause;
  return new InputError({
    message: `${prefixOf(cause)}the definition of ${name} failed to load in the simulator: ${messageOf(cause)}`,
    hint: 'each simulated run loads it again, under the same limits as a node; or use --runtime process',
    cause,
  });
}

/** Not an `InputError`, because the history so far must still be checked. */
function uncaughtError({ name }: System, cause: Error): HarnessError {
  return new HarnessError({
    message: `${prefixOf(cause)}uncaught error in a client or hook of ${name}: ${messageOf(cause)}`,
    hint: "await every promise, and listen for the 'error' events of connections",
    cause,
  });
}

function prefixOf(error: Error): string {
  const place = placeInUserCode(error);
  return place === null ? '' : `${place}: `;
}
