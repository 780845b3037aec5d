// Makes `kubernetes.service` a gateway in front of the pods, as a proxy is in a Compose cluster.

import type { LocatedValue } from '../../yaml/located-value.ts';
import type { KubernetesDefinition } from '../definition.ts';
import { podNames } from './deployed-nodes.ts';

/** Kubernetes requires an RFC 1035 label. */
const SERVICE_NAME = /^[a-z]([-a-z\d]{0,61}[a-z\d])?$/;
/** The names of the pods, and of Ordeal's clients. */
const RESERVED = /^([nc]\d+|client)$/;

/** Adds the defaults of `groups` and `clientServices` to a system that has passed its schema. */
export function withServiceGateway<T extends object>(
  system: T,
  { kubernetes }: Partial<KubernetesDefinition>,
): T {
  if (kubernetes?.service === undefined) return system;
  const { groups = { pods: { nodes: podNames(kubernetes) } }, clientServices } = system as {
    readonly groups?: object;
    readonly clientServices?: readonly string[];
  };
  return { ...system, groups, clientServices: clientServices ?? [kubernetes.service] };
}

/** Throws an `InputError` with the position. */
export function checkService(system: LocatedValue): void {
  const at = system.field('kubernetes')?.field('service');
  if (at == null) return;
  const name = at.text();
  if (!SERVICE_NAME.test(name)) {
    const hint = 'write the name of a Service in the namespace, without a domain or a port';
    throw at.problem(`service: '${name}' is not a valid Service name`, hint);
  }
  if (RESERVED.test(name)) {
    const hint = 'rename the Service; n1, n2 … are the pods, and client, c1, c2 … are the clients';
    throw at.problem(`service: the name ${name} is reserved`, hint);
  }
  const find = (list: LocatedValue | null): LocatedValue | undefined =>
    list?.items().find((item) => item.text() === name);
  for (const [key, group] of system.field('groups')?.fields() ?? []) {
    const member = find(group.field('nodes'));
    if (member === undefined) continue;
    const text = `groups.${key}.nodes: the Service ${name} cannot be a member`;
    throw member.problem(text, 'list only pods: n1, n2 …');
  }
  const clients = system.field('clientServices');
  if (clients === null || find(clients) !== undefined) return;
  throw clients.problem(
    `clientServices does not list the Service ${name}`,
    'remove clientServices or kubernetes.service',
  );
}
