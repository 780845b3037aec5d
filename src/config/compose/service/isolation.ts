// The settings that decide whether a service stays inside its container. A service that reaches the
// host could undo faults or damage the machine, so it is refused.

import { isIP } from 'node:net';
import type { ComposeValue } from '../files/compose-value.ts';
import { longForm } from '../files/merge.ts';
import { identify } from '../recognize/identify.ts';
import { viewOf } from '../recognize/service-view.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { definedValues, readPairs } from './environment.ts';

export const HOST_NETWORK = "it uses the host's network, where its links cannot be cut";
export const ENGINE_SOCKET =
  "it has the container engine's socket, which gives it control of all containers and of the host";
export const HOST_DEVICES = 'it uses devices of the host';

/** With none of these can a node undo a fault. */
const CAPABILITIES = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'IPC_LOCK',
  'IPC_OWNER',
  'KILL',
  'LEASE',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
  'SYS_NICE',
  'SYS_RESOURCE',
];
const NAMESPACED_SYSCTL =
  /^(net\.|fs\.mqueue\.|kernel\.(msg(max|mnb|mni)|sem|shm(all|max|mni|_rmid_forced))$)/;
const DEFAULT_SECURITY =
  /^(no-new-privileges[:=]false|apparmor[:=]docker-default|seccomp[:=]builtin)$/;

/** Returns why a value prevents isolation, or null if it is harmless. */
type Check = (at: ComposeValue) => string | null;

const usesDevices: Check = (at) => (at.isList && at.items().length === 0 ? null : HOST_DEVICES);

function sharesNamespace(what: string): Check {
  return (at) => {
    if (at.text() === 'host') return `it shares the ${what} namespace of the host`;
    return at.text().includes(':') ? `it shares the ${what} namespace of another container` : null;
  };
}

const CHECKS: Readonly<Record<string, Check>> = {
  network_mode(at) {
    if (['', 'bridge', 'default'].includes(at.text())) return null;
    if (at.text() === 'host') return HOST_NETWORK;
    return `network_mode is ${at.written}, but faults need a separate network interface for each service`;
  },
  pid: sharesNamespace('process'),
  ipc: sharesNamespace('IPC'),
  uts: sharesNamespace('UTS'),
  cgroup: sharesNamespace('cgroup'),
  devices: usesDevices,
  device_cgroup_rules: usesDevices,
  gpus: usesDevices,
  use_api_socket: (at) => (at.flag() ? ENGINE_SOCKET : null),
  runtime: (at) =>
    ['', 'runc'].includes(at.text()) ? null : `it needs the runtime ${at.written} on the host`,
  provider: () => 'it is run by a plugin on the host, not in a container',
  models: () => 'it needs the model runner of the host',
};

export function checkIsolation(service: ComposeValue, { findings }: ComposeContext): void {
  for (const [name, check] of Object.entries(CHECKS)) {
    const at = service.field(name);
    if (at === null) continue;
    const reason = findings.attempt(() => check(at)) ?? null;
    if (reason !== null) findings.refuse(service.key, at.atKey, reason);
  }
}

/** No service is ever privileged. A known server needs no privileges, unless systemd starts it. */
export function checkPrivileged(service: ComposeService, { findings }: ComposeContext): void {
  const at = service.at.field('privileged');
  if (at === null || !findings.attempt(() => at.flag())) return;
  const server = findings.attempt(() => identify(service))?.server;
  if (server !== undefined && !/^(init|systemd)$/.test(viewOf(service).program))
    findings.note(at.atKey, 'privileged is ignored: a known server runs without privileges');
  else
    findings.refuse(
      service.name,
      at.atKey,
      'it is privileged, so it could undo faults and change the host',
    );
}

export function readCapabilities(
  service: ComposeValue,
  { findings }: ComposeContext,
): readonly string[] {
  return findings.each(service.field('cap_add')?.items() ?? [], (at) => {
    const name = at.text().toUpperCase().replace(/^CAP_/, '');
    if (CAPABILITIES.includes(name)) return [name];
    const danger = name.startsWith('NET_') ? 'bypass network faults' : 'reach beyond its container';
    findings.refuse(service.key, at, `the capability ${at.written} could let it ${danger}`);
    return [];
  });
}

export function readSecurityOptions(
  service: ComposeValue,
  { findings }: ComposeContext,
): readonly string[] {
  return findings.each(service.field('security_opt')?.items() ?? [], (at) => {
    if (/^no-new-privileges([:=]true)?$/.test(at.text())) return ['no-new-privileges:true'];
    if (!DEFAULT_SECURITY.test(at.text())) {
      findings.refuse(
        service.key,
        at,
        `security_opt ${at.written} can lift restrictions of its container`,
      );
    }
    return [];
  });
}

export function readSysctls(
  service: ComposeValue,
  { findings }: ComposeContext,
): Readonly<Record<string, string>> {
  const sysctls = service.field('sysctls');
  if (sysctls === null) return {};
  for (const [name, at] of longForm(sysctls, 'sysctls').fields()) {
    if (NAMESPACED_SYSCTL.test(name)) continue;
    findings.refuse(
      service.key,
      at.atKey,
      `the sysctl ${name} is not namespaced, so it would change the host`,
    );
  }
  return definedValues(readPairs(sysctls));
}

/** The `extra_hosts` of a service or a build, each as `name:address`, without `host-gateway`. */
export function hostEntriesOf(
  owner: ComposeValue,
  onGateway: (at: ComposeValue, name: string) => unknown = () => undefined,
): readonly string[] {
  const { findings } = owner.parts.origin;
  const hosts = owner.field('extra_hosts');
  return findings.each(hosts === null ? [] : longForm(hosts, 'extra_hosts').items(), (at) => {
    const [, name = '', addresses = ''] = /^([^=:\s]+)[=:](.*)$/.exec(at.text()) ?? [];
    return addresses.split(',').flatMap((written) => {
      const address = written.replace(/^\[(.*)\]$/, '$1');
      if (isIP(address) !== 0) return [`${name}:${address}`];
      if (address !== 'host-gateway') throw at.invalid('NAME=ADDRESS');
      onGateway(at, name);
      return [];
    });
  });
}
