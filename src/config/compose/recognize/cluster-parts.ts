// Recognises the part that a Compose service plays in a cluster. Gateways and tools often share the
// image of the members, so commands and service names count too.

import { CLUSTER_TOOL } from '../../../registry/images.ts';
import type { ComposeService } from '../types.ts';
import { IDLE, identify, isServerNode } from './identify.ts';
import { imageNameOf } from './known-images.ts';
import { isProxy, isStore, isTool } from './service-kinds.ts';
import { instancesOf, stemOf } from './service-names.ts';
import { viewOf, writtenView } from './service-view.ts';

const GATEWAY_PROGRAM = /^(haproxy|keepalived)($|[-_\d])/;
const GATEWAY_NAME = /(^|[-_.])(router|lb|(load-?)?balancer)($|[-_.\d])|^gateway[-_]?\d*$/;
const TOOL_NAME =
  /(^|[-_.])(exporter|(web)?ui|dashboard|shell|cli|pgadmin|grafana|prometheus)[-_]?\d*$/;
const WITNESS_NAME = /arbiter|arbitrator|witness/;

export function isAnyTool(service: ComposeService): boolean {
  return isTool(service) || identify(service)?.kind === 'tool';
}

export function isAnyStore(service: ComposeService): boolean {
  return !isAnyTool(service) && (isStore(service) || isServerNode(identify(service)));
}

function isClusterTool(service: ComposeService): boolean {
  const { name, image, script } = viewOf(service);
  const isClient = /(^|[-_.])client$/.test(name) && identify(service)?.startsServer === false;
  return (
    isAnyTool(service) ||
    TOOL_NAME.test(name) ||
    CLUSTER_TOOL.test(image) ||
    IDLE.test(script) ||
    isClient
  );
}

export function isGateway(service: ComposeService): boolean {
  if (isClusterTool(service)) return false;
  const names = [service.name, viewOf(service).image, writtenView(service).program];
  return (
    identify(service)?.kind === 'proxy' ||
    isProxy(service) ||
    names.some((name) => GATEWAY_PROGRAM.test(name)) ||
    GATEWAY_NAME.test(service.name)
  );
}

export function mayBeMember(service: ComposeService): boolean {
  return !isClusterTool(service) && !isGateway(service);
}

export function isWitness(service: ComposeService): boolean {
  const names = `${service.name} ${writtenView(service).program}`;
  return identify(service)?.kind === 'witness' || WITNESS_NAME.test(names);
}

/** The well-known server or variant that a service runs; null for a custom program. */
export function productOf(service: ComposeService): string | null {
  const identity = identify(service);
  if (identity !== null) return identity.variant ?? identity.server.name;
  return isStore(service) ? (imageNameOf(service) ?? stemOf(service)) : null;
}

/** The files of a custom program are its source code, so only those of a known server count. */
export function settingsOf(service: ComposeService): string {
  return (identify(service) === null ? writtenView(service) : viewOf(service)).settings;
}

const PEER_SETTING =
  /peer|join|cluster|raft|seed|member|partner|nodes|replica|leader|primary|master|slave|routes/i;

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
