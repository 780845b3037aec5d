// How each field of a service is handled. docs/compose.md shows these tables.

import { closest } from '../../base/suggest.ts';
import type { ComposeValue } from './compose-value.ts';

/** A key may name several fields, separated by commas. */
type Table = Readonly<Record<string, string>>;

export const FIELDS: Table = {
  image: 'Pulled if the engine does not have it and no other service builds it.',
  build:
    '`context`, `dockerfile`, `args` and `target`. Cache settings, labels and tags are ignored.',
  'command, entrypoint': 'A list, or a string that is split into words.',
  'environment, env_file': 'As in Compose, including `required` and `format: raw`.',
  'expose, ports': 'The container ports are the ports for clients. Host ports are ignored.',
  volumes: 'Named volumes, bind mounts and `tmpfs`. See [Files and volumes](#files-and-volumes).',
  'secrets, configs': 'From `file`, `environment` or `content`.',
  healthcheck: 'The run starts when all [health checks](#health-checks) pass.',
  depends_on: 'Orders the first start, with its conditions.',
  links: 'A dependency and an alias.',
  extends: 'From the same file or another file of the project.',
  networks: '`aliases` and `ipv4_address`. All services share one network.',
  extra_hosts: 'Added to `/etc/hosts`. `host-gateway` is refused.',
  'deploy, scale, mem_limit': 'The number of replicas, the memory limit and `restart_policy`.',
  restart: 'Applies when a service exits by itself, but not while a fault keeps it down.',
  'x-ordeal': 'Declares whether the service is a [job](#jobs).',
  profiles: 'Selected by `COMPOSE_PROFILES`.',
  'stop_signal, stop_grace_period': 'Used by faults that stop a node gracefully.',
  cap_add: 'Only capabilities with which a node cannot undo a fault.',
  sysctls: 'Only namespaced ones, such as `net.*`.',
  security_opt: 'Only `no-new-privileges`.',
  'user, working_dir, hostname, platform, init, read_only': 'As in Compose.',
  'cap_drop, ulimits, tmpfs, shm_size': 'As in Compose.',
};

export const LEFT_OUT: Table = {
  container_name: 'each run names its own containers, and this name becomes an alias',
  logging: 'logs are stored with the run',
  'labels, label_file, annotations': 'a test does not use metadata',
  'stdin_open, tty, attach, develop': 'a test is not interactive',
  'pull_policy, pull_refresh_after': 'an image is pulled only if the engine does not have it',
  'cpus, cpuset, cpu_count, cpu_percent, cpu_shares, cpu_quota, cpu_period, cpu_rt_period, cpu_rt_runtime':
    'all nodes share the processors',
  'mem_reservation, mem_swappiness, memswap_limit, oom_kill_disable, oom_score_adj, pids_limit, blkio_config, storage_opt':
    'the memory limit is the only resource limit that applies',
  'dns, dns_opt, dns_search, domainname, mac_address, external_links':
    "services use the run's own network and its names",
  'cgroup_parent, isolation, userns_mode, group_add': "the engine's default applies",
};

/** Harmless values, such as `privileged: false`, are accepted. */
export const REFUSED: Table = {
  privileged: 'the service could undo faults and change the host',
  network_mode: 'faults need a separate network interface for each service (`bridge` is accepted)',
  'pid, ipc, uts, cgroup': 'a namespace shared with the host or another container breaks isolation',
  'devices, device_cgroup_rules, gpus': 'the service would use devices of the host',
  use_api_socket: "the engine's socket gives control of all containers",
  'runtime, provider, models': 'the service needs a plugin on the host',
};

export const UNSUPPORTED: Table = {
  volumes_from: 'mount a named volume in both services instead',
  'pre_start, post_start, pre_stop': 'move the commands into the entry point or a separate service',
  credential_spec: 'it applies only to Windows containers',
};

function byField(table: Table): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(table).flatMap(([names, text]) =>
      names.split(', ').map((name) => [name, text] as const),
    ),
  );
}

const leftOut = byField(LEFT_OUT);
const unsupported = byField(UNSUPPORTED);
const known = [FIELDS, LEFT_OUT, REFUSED, UNSUPPORTED].flatMap((table) => [
  ...byField(table).keys(),
]);

export function checkServiceFields(service: ComposeValue): void {
  const { findings } = service.parts.origin;
  checkKeys(service, known);
  for (const [name, value] of service.fields()) {
    if (leftOut.has(name)) findings.note(value, `${name} is ignored: ${leftOut.get(name)}`);
    if (unsupported.has(name))
      findings.report(value.atKey.problem(`${name} is not supported`, unsupported.get(name)));
  }
}

/** Notes the keys of a map that are `ignored`, and reports those that are not `supported` either. */
export function checkKeys(
  map: ComposeValue,
  supported: readonly string[],
  ignored: readonly string[] = [],
): void {
  const { findings } = map.parts.origin;
  for (const [name, value] of map.fields()) {
    if (supported.includes(name) || name.startsWith('x-')) continue;
    const field = map.key === '' ? name : `${map.key}.${name}`;
    if (ignored.includes(name)) {
      findings.note(value, `${field} is ignored: a test does not use it`);
      continue;
    }
    if (findings.isFull) return;
    // A mistake in the indentation can turn `PASSWORD=…` into a key.
    const shown = /^[\w.-]+$/.test(name) ? field : 'this key';
    const near = closest(name, [...supported, ...ignored]);
    const hint =
      near === null
        ? 'remove it; docs/compose.md lists the supported fields'
        : `did you mean ${near}?`;
    findings.report(value.atKey.problem(`${shown} is not a supported field`, hint));
  }
}
