// The container settings that belong to a network namespace. A node joins that of its sandbox, so
// the engine accepts them only there.

import type { ResolverSettings, ServerProcess } from '../../implementation.ts';
import { RELAY_SOURCE_PORTS } from '../../sandbox/relay.ts';

export interface NetworkSettings {
  /** Entries of `/etc/hosts`, each `name:address`. */
  readonly extraHosts: readonly string[];
  readonly sysctls: Readonly<Record<string, string>>;
  readonly domainName?: string | undefined;
  readonly macAddress?: string | undefined;
  readonly resolver?: ResolverSettings | undefined;
}

const PORT_RANGE = 'net.ipv4.ip_local_port_range';
const RESERVED_PORTS = 'net.ipv4.ip_local_reserved_ports';
/** The relay and the probes listen here, just above the kernel's default range. */
const AGENT_PORTS = '61000-62999';

export function isNetworkSysctl(name: string): boolean {
  return name.startsWith('net.');
}

/** `hosts` are further entries for `/etc/hosts`; those of the processes replace them. */
export function networkSettingsOf(
  processes: readonly ServerProcess[],
  hosts: readonly string[] = [],
): NetworkSettings {
  const settings = processes.flatMap(({ container }) => container ?? []);
  const all = settings.flatMap(({ sysctls = {} }) => Object.entries(sysctls));
  const sysctls = Object.fromEntries(all.filter(([name]) => isNetworkSysctl(name)));
  if (PORT_RANGE in sysctls) {
    // A connection from one of the relay's source ports would bypass the relay, and its faults.
    const relay = `${RELAY_SOURCE_PORTS.minimum}-${RELAY_SOURCE_PORTS.maximum}`;
    sysctls[RESERVED_PORTS] = [sysctls[RESERVED_PORTS], relay, AGENT_PORTS].filter(Boolean).join();
  }
  const given = settings.flatMap(({ extraHosts = [] }) => extraHosts);
  const names = new Set(given.map((entry) => entry.split(':')[0]));
  const others = hosts.filter((entry) => !names.has(entry.split(':')[0]));
  const { domainName, macAddress, resolver } = settings[0] ?? {};
  return { extraHosts: [...given, ...others], sysctls, domainName, macAddress, resolver };
}
