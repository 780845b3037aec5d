// Turns `attach` into the nodes of a system.

import { AGENT_IMAGE } from '../../base/agent-image.ts';
import { InputError } from '../../base/errors.ts';
import { portName } from '../../registry/servers.ts';
import type { Attachment, HostAttachment, PodSelection } from '../../runtime/attachment.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { AttachDefinition, PodsDefinition, SystemDefinition } from '../definition.ts';
import { NODES_DEFAULT, type OwnNodes } from '../own.ts';
import { type FoundFile, placeOfPath } from '../place-in.ts';

type Problem = (field: string, text: string, hint: string) => InputError;

/** These settings need nodes that Ordeal starts. */
const REFUSED = [
  'nodes',
  'stubs',
  'versions',
  'membership',
  'maintenance',
  'disks',
  'restartPolicy',
] as const;
/** Names and hosts go into shell commands unquoted. `c1` and `client` name Ordeal's clients. */
const NAME = /^(?!c\d+$|client$)[a-z][\w.-]*$/i;
const ADDRESS = /^(\w[\w.-]*)(?::([1-9]\d*))?$/;

/** Throws an `InputError` that names the line. */
export function attachedNodes(
  file: FoundFile,
  { attach }: AttachDefinition,
  definition: SystemDefinition,
): OwnNodes {
  const problem: Problem = (field, text, hint) =>
    new InputError({ message: `${placeOfPath(file, [definition.name, field])}: ${text}`, hint });
  const refused = REFUSED.filter(
    (field) => definition[field] !== undefined && !(field === 'restartPolicy' && attach.kubernetes),
  );
  if (refused[0] !== undefined) {
    const text = `the attach runtime does not support ${refused.join(', ')}`;
    throw problem(refused[0], text, 'remove these settings; they need nodes that Ordeal starts');
  }
  const { nodes, kubernetes } = attach;
  if ((nodes === undefined) === (kubernetes === undefined))
    throw problem(
      'attach',
      'attach: expected either nodes or kubernetes',
      'see docs/reference/attach.md',
    );
  const ports = namedPorts(attach.ports);
  const attachment: Attachment = kubernetes
    ? { ...podSelection(kubernetes, ports), kind: 'kubernetes', namespace: kubernetes.namespace }
    : hostsOf(nodes ?? {}, ports, problem);
  return externalNodes(attachment, ports, attachedNames(attach));
}

export function namedPorts(ports: readonly number[]): PodSelection['ports'] {
  return Object.fromEntries(ports.map((port) => [portName(port), port]));
}

export function podSelection(
  { context, selector, container, agentImage = AGENT_IMAGE }: PodsDefinition,
  ports: PodSelection['ports'],
): PodSelection {
  return { context, selector, ports, agentImage, ...(container !== undefined && { container }) };
}

/** Nodes whose processes Ordeal does not describe. */
export function externalNodes(
  attachment: Attachment,
  ports: PodSelection['ports'],
  names: readonly string[],
): OwnNodes {
  return {
    implementation: { kind: 'server', attachment, node: () => ({ processes: [], ports }) },
    nodes: { default: names.length, minimum: names.length, names: () => names },
    notes: [],
    shapeOf: () => ({ ports: Object.keys(ports), sidecars: [] }),
  };
}

export function attachedNames({
  nodes,
  kubernetes,
}: AttachDefinition['attach']): readonly string[] {
  return nodes ? Object.keys(nodes) : nodeNames({ nodes: kubernetes?.count ?? NODES_DEFAULT });
}

function hostsOf(
  addresses: Readonly<Record<string, string>>,
  ports: Readonly<Record<string, number>>,
  problem: Problem,
): HostAttachment {
  const [first = ''] = Object.keys(ports);
  const owners = new Map<string, string>();
  const nodes = Object.entries(addresses).map(([name, address]) => {
    if (!NAME.test(name))
      throw problem(name, `'${name}' is not a valid node name`, 'use a name such as db1');
    const [, host, port = ports[first]] = ADDRESS.exec(address) ?? [];
    if (host === undefined || Number(port) > 65_535) {
      const text = `${name}: expected HOST or HOST:PORT`;
      throw problem(
        name,
        text,
        'write a host name or an IPv4 address, without a scheme or a login',
      );
    }
    const owner = owners.get(`${host}:${port}`);
    if (owner !== undefined)
      throw problem(name, `${name} has the same address as ${owner}`, 'list each server once');
    owners.set(`${host}:${port}`, name);
    return [name, { host, ports: { ...ports, [first]: Number(port) } }] as const;
  });
  return { kind: 'hosts', nodes: Object.fromEntries(nodes) };
}
