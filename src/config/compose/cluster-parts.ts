// Recognises the part that a Compose service plays in a cluster. Gateways and tools often share the
// image of the members, so commands and service names count too.

import { SENTINEL } from '../../clients/known-servers.ts';
import { instancesOf } from './composed-nodes.ts';
import {
  imageNameOf,
  isSentinel,
  programOf,
  runsPatroni,
  settingsOf,
  wordsOf,
} from './known-images.ts';
import { isProxy, isStore, isTool } from './service-kinds.ts';
import type { ComposeService } from './types.ts';

const GATEWAY_PROGRAM =
  /^(haproxy|pgbouncer|pgpool2?|pgcat|odyssey|proxysql|maxscale|mysql-?router|mongos|twemproxy|predixy)($|[-_\d])/;
const GATEWAY_NAME = /(^|[-_.])(router|mongos|lb|(load-?)?balancer)($|[-_.\d])|^gateway[-_]?\d*$/;
const GATEWAY_SETTING =
  /(^|[\s/])mongos\s+-|SHARDING_MODE=mongos|\b(gateway|grpc-proxy) start\b|(--proxy|ETCD_PROXY)[= ]on\b/;
const TOOL_NAME = /(^|[-_.])(exporter|(web)?ui|dashboard|shell|cli)[-_]?\d*$/;
const TOOL_IMAGE = /^(adminmongo|kouncil|etcdkeeper|cerebro|zoonavigator)$/;
const WITNESS_NAME = /arbiter|arbitrator|witness|garbd?\b/;

/** Servers that have several images, or that run from a custom one. */
const PRODUCTS: Readonly<Record<string, RegExp>> = {
  etcd: /etcd/,
  zookeeper: /zookeeper/,
  consul: /consul/,
  kafka: /kafka/,
  mongodb: /mongo/,
  redis: /redis|valkey/,
  postgresql: /postg|timescale|pgvector/,
  mysql: /mysql|maria|percona|garbd/,
};
const SERVER_PROGRAM = /^(etcd|mongod|(redis|valkey)-server|postgres|mysqld|mariadbd|garbd)$/;

function isClusterTool(service: ComposeService): boolean {
  return (
    isTool(service) || TOOL_NAME.test(service.name) || TOOL_IMAGE.test(imageNameOf(service) ?? '')
  );
}

export function isGateway(service: ComposeService): boolean {
  if (isClusterTool(service)) return false;
  const names = [service.name, imageNameOf(service) ?? '', programOf(service)];
  return (
    isProxy(service) ||
    names.some((name) => GATEWAY_PROGRAM.test(name)) ||
    GATEWAY_NAME.test(service.name) ||
    GATEWAY_SETTING.test(settingsOf(service))
  );
}

export function mayBeMember(service: ComposeService): boolean {
  return !isClusterTool(service) && !isGateway(service);
}

export function isWitness(service: ComposeService): boolean {
  return (
    WITNESS_NAME.test(`${service.name} ${programOf(service)}`) ||
    /_(MODE=arbiter|NODE_TYPE=witness)$/m.test(settingsOf(service))
  );
}

/** The well-known server that a service runs; null for a custom program. */
export function productOf(service: ComposeService): string | null {
  if (runsPatroni(service)) return 'patroni';
  if (isSentinel(wordsOf(service)) || service.ports.includes(SENTINEL)) return 'sentinel';
  const program = SERVER_PROGRAM.exec(programOf(service))?.[0];
  if (program === undefined && !isStore(service)) return null;
  const name = program ?? imageNameOf(service) ?? stemOf(service);
  const product = Object.keys(PRODUCTS).find((each) => PRODUCTS[each]?.test(name)) ?? name;
  if (product === 'redis' && `${name} ${service.name}`.includes('sentinel')) return 'sentinel';
  return /^KAFKA_\w*PROCESS_ROLES=controller$/m.test(settingsOf(service)) ? 'controller' : product;
}

/** The bundled client that can connect to a member; null if there is none. */
export function clientOfMember(service: ComposeService): string | null {
  const product = productOf(service);
  if (product === 'patroni') return 'postgresql';
  if (product === 'sentinel') return 'redis';
  return ['etcd', 'postgresql', 'redis'].find((name) => name === product) ?? null;
}

/** The name without what distinguishes copies: `kv` for `kv1` and `kv-a`, `shard1` for `shard1a`. */
export function stemOf({ name }: ComposeService): string {
  return name.replace(/[-_.]?\d+$|(^|[-_.]|(?<=\d))[a-z]$/, '');
}

const PEER_SETTING =
  /peer|join|cluster|raft|seed|member|partner|nodes|replica|leader|primary|master|slaveof/i;

/** Whether its command or a variable names another member as a peer, as in `--join kv1:7000`. */
export function namesPeer(service: ComposeService, members: readonly ComposeService[]): boolean {
  const others = members
    .flatMap((each) => [...instancesOf(each), ...(each === service ? [] : each.aliases)])
    .filter((name) => name !== service.name);
  return settingsOf(service)
    .split('\n')
    .filter((line) => PEER_SETTING.test(line) && !/^\w*(USER(NAME)?|PASSWORD)=/.test(line))
    .some((line) => line.split(/[^\w.-]+/).some((word) => others.includes(word)));
}
