// How each field of a service is handled. docs/reference/compose.md shows these tables.

import { closest } from '../../../base/suggest.ts';
import type { ComposeValue } from '../files/compose-value.ts';

/** A key may name several fields, separated by commas. */
export type Table = Readonly<Record<string, string>>;

export const FIELDS: Table = {
  image: 'Pulled if the engine does not have it and no other service builds it.',
  pull_policy: '`missing`, `never` and `build`. The others count as `missing`, with a note.',
  build:
    '`context`, `dockerfile`, `args`, `target`, `extra_hosts`, `shm_size`, `ulimits` and `network: none`. Other services can use its `tags` as their `image`.',
  'command, entrypoint': 'A list, or a string that is split into words.',
  'environment, env_file': 'As in Compose, including `required` and `format: raw`.',
  'expose, ports':
    'The container ports are the ports for clients. Host ports apply only to `host.docker.internal`. See [Port names](#port-names).',
  volumes:
    'Named volumes (also with `nocopy`), bind mounts and `tmpfs`. See [Files and volumes](#files-and-volumes).',
  'secrets, configs':
    'From `file`, `environment` or `content`. As in Compose, `uid`, `gid` and `mode` do not apply to a `file`.',
  healthcheck: 'The run starts when all [health checks](#health-checks) pass.',
  depends_on: 'Orders the first start, with its conditions.',
  links: 'A dependency and an alias.',
  extends: 'From the same file or another file of the project.',
  networks: '`aliases`, `ipv4_address` and `mac_address`. All services share one network.',
  'dns, dns_opt, dns_search, external_links': 'Within the project. See [Host names](#host-names).',
  mac_address: 'Applies unless two containers would have the same address.',
  'tty, stdin_open':
    'As in Compose, except for a job that is neither declared nor awaited. Logs are stored without escape sequences.',
  extra_hosts:
    'Added to `/etc/hosts`. Like `host.docker.internal`, `host-gateway` leads only to the ports that the services publish, and faults apply to that traffic.',
  'deploy, scale, mem_limit': 'The number of replicas, the memory limit and `restart_policy`.',
  restart: 'Applies when a service exits by itself, but not while a fault keeps it down.',
  'x-ordeal': 'Declares whether the service is a [job](#jobs).',
  profiles: 'Selected by `COMPOSE_PROFILES`.',
  'stop_signal, stop_grace_period': 'Used by faults that stop a node gracefully.',
  cap_add: 'Only capabilities with which a node cannot undo a fault.',
  sysctls: 'Only namespaced ones, such as `net.*`.',
  security_opt: 'Only `no-new-privileges`.',
  'user, working_dir, hostname, platform, init, read_only': 'As in Compose.',
  'cap_drop, ulimits, tmpfs, shm_size, group_add, domainname': 'As in Compose.',
};

const METADATA = "a service cannot read this metadata without the engine's socket";
const CPU_LIMIT = 'all nodes share the processors, and only faults limit their use';
const PROCESS_LIMIT = 'without its CPU limit, a correct service may start more threads';
const HOST_MEMORY = 'it matters only when the host is short of resources';
const SWARM_ONLY = 'only Swarm applies it';
const IPV4_ONLY = "the run's network and its faults use only IPv4";
export const NO_UPDATES =
  'a run does not replace an image that the engine has; update it with docker pull';

export const LEFT_OUT: Table = {
  container_name: 'each run names its own containers, and this name becomes an alias',
  'logging, attach': 'logs are stored with the run',
  'labels, label_file, annotations': METADATA,
  develop: 'only docker compose watch uses it',
  pull_refresh_after: NO_UPDATES,
  'cpus, cpu_shares, cpu_quota, cpu_period': CPU_LIMIT,
  pids_limit: PROCESS_LIMIT,
  'cpuset, cpu_rt_period, cpu_rt_runtime, blkio_config, storage_opt, cgroup_parent':
    'it depends on the processors, disks or control groups of a particular host',
  'cpu_count, cpu_percent, isolation': 'it applies only to Windows containers',
  'mem_reservation, oom_score_adj': HOST_MEMORY,
  'memswap_limit, mem_swappiness, oom_kill_disable':
    'a service that exceeds its memory limit is killed, and does not swap or hang',
  userns_mode: "all containers keep the engine's user mapping, which protects the host",
};

/** The ignored fields of nested maps, by the path of the map. */
export const NESTED_LEFT_OUT = {
  build: {
    'cache_from, cache_to, no_cache, no_cache_filter':
      "builds use the engine's cache, so that repeated runs test the same image",
    pull: NO_UPDATES,
    platforms: "one image is built; select its platform with the service's platform field",
    'labels, provenance, sbom': METADATA,
    isolation: 'it applies only to Windows containers',
  },
  deploy: { 'mode, placement, endpoint_mode, labels, update_config, rollback_config': SWARM_ONLY },
  'deploy.resources': { reservations: HOST_MEMORY },
  'deploy.resources.limits': { cpus: CPU_LIMIT, pids: PROCESS_LIMIT },
  'deploy.restart_policy': { 'delay, window': SWARM_ONLY },
  'volumes.volume': { labels: METADATA },
  'networks.NAME': {
    ipv6_address: IPV4_ONLY,
    link_local_ips: 'traffic to these addresses would bypass network faults',
    'interface_name, driver_opts, priority, gw_priority':
      'each service has one interface, eth0, which Ordeal configures for faults',
  },
  'top-level networks': {
    'enable_ipv4, enable_ipv6': IPV4_ONLY,
    driver_opts: 'each run has its own bridge',
  },
} as const satisfies Readonly<Record<string, Table>>;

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

/** Notes each key of a map that is `ignored`, with its reason. */
export function noteIgnored(map: ComposeValue, ignored: Table): void {
  for (const [name, reason] of byField(ignored)) {
    const value = map.field(name);
    if (value !== null)
      map.parts.origin.findings.note(value, `${map.key}.${name} is ignored: ${reason}`);
  }
}

/** Notes the keys of a map that are `ignored`, and reports those that are not `supported` either. */
export function checkKeys(
  map: ComposeValue,
  supported: readonly string[],
  ignored: Table = {},
): void {
  const { findings } = map.parts.origin;
  const accepted = [...supported, ...byField(ignored).keys()];
  noteIgnored(map, ignored);
  for (const [name, value] of map.fields()) {
    if (accepted.includes(name) || name.startsWith('x-')) continue;
    const field = map.key === '' ? name : `${map.key}.${name}`;
    if (findings.isFull) return;
    // A mistake in the indentation can turn `PASSWORD=…` into a key.
    const shown = /^[\w.-]+$/.test(name) ? field : 'this key';
    const near = closest(name, accepted);
    const hint =
      near === null
        ? 'remove it; docs/reference/compose.md lists the supported fields'
        : `did you mean ${near}?`;
    findings.report(value.atKey.problem(`${shown} is not a supported field`, hint));
  }
}
