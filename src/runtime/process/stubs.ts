// Runs stubs beside local servers, and makes their host names resolve.

import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Clock, sleep } from '../../base/clock.ts';
import { HarnessError } from '../../base/errors.ts';
import { START_WITHIN_HINT } from '../../base/start-limit.ts';
import type { NodeId } from '../../node/types.ts';
import type { Address } from '../abilities/servers.ts';
import type { ServerImplementation } from '../implementation.ts';
import { acceptsConnection } from '../sandbox/accepts-connection.ts';
import type { LocalAgent } from './namespace.ts';

const START_MS = 60_000;
const POLL_MS = 50;
/** This setting belongs to the stub's network namespace. */
const ALLOW_LOW_PORTS = 'echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start';

interface LocalStub {
  readonly local: LocalAgent;
  start(): Promise<void>;
  address(port: string): Address;
}

/** Resolves when the stub accepts connections. */
export async function startStub(
  id: NodeId,
  stub: LocalStub,
  clock: Clock,
  withinMs: number = START_MS,
): Promise<void> {
  const address = stub.address('http');
  if (address.port < 1024) await stub.local.agent.run(['sh', '-c', ALLOW_LOW_PORTS]);
  await stub.start();
  const deadline = clock.now() + withinMs * 1e6;
  while (!(await acceptsConnection(address, 1_000))) {
    if (clock.now() > deadline) {
      const hint = `${START_WITHIN_HINT}; see nodes/${id}.log in the run's directory`;
      throw new HarnessError({
        message: `the stub ${id} did not start within ${withinMs / 1_000} s`,
        hint,
      });
    }
    await sleep(clock, POLL_MS);
  }
}

/**
 * Writes a hosts file into a node's folder. Returns the words that start a command in a mount
 * namespace in which that file is `/etc/hosts`. The machine's own file is not changed.
 */
export function prepareStubHosts(
  { stubs = [] }: Pick<ServerImplementation, 'stubs'>,
  hostOf: (id: NodeId) => string,
  folder: string,
): readonly string[] {
  if (stubs.length === 0) return [];
  const path = join(folder, 'stubs.hosts');
  const lines = stubs.map(({ id, host }) => `${hostOf(id)} ${host} ${id}\n`);
  writeFileSync(path, `${lines.join('')}${readFileSync('/etc/hosts', 'utf8')}`);
  chmodSync(path, 0o644);
  const script = 'mount -n --bind "$0" /etc/hosts && exec "$@"';
  return ['unshare', '--mount', '--propagation', 'slave', 'sh', '-c', script, path];
}
