// Explains what `ordeal init` chose for each service of a Compose project.

import { isAnyStore, isAnyTool, isGateway } from '../recognize/cluster-parts.ts';
import { whyNotDrafted } from '../recognize/jobs.ts';
import type { ComposeProject, ComposeService } from '../types.ts';
import type { GroupDraft } from './draft-groups.ts';

/** One line for each service of the project's files. */
export function explainChoice(
  { services, excluded = new Map() }: ComposeProject,
  nodes: readonly string[],
  clientServices: readonly string[],
  groups: ReadonlyMap<string, GroupDraft>,
): readonly string[] {
  const all = [...services.values()];
  const usesMembers = clientServices.some((name) => partOf(name, groups) !== null);
  const choiceFor = (service: ComposeService): string => {
    if (!nodes.includes(service.name))
      return `no faults or requests: ${whyNotDrafted(service, all) ?? 'it has no port, and looks like a client'}`;
    const part = partOf(service.name, groups);
    if (clientServices.includes(service.name) && groups.size > 0 && isGateway(service))
      return 'faults and requests: it is a gateway';
    if (clientServices.includes(service.name))
      return `faults and requests${portNote(service)}${part === null ? '' : `: ${part}`}`;
    if (usesMembers && part === null)
      return `no requests, and no faults in a gate: ${whyNoRequests(service, clientServices)}`;
    return `faults, no requests: ${part ?? whyNoRequests(service, clientServices)}`;
  };
  const rows = [
    ...all.map((service) => [service.name, choiceFor(service)] as const),
    ...[...excluded].map(([name, reason]) => [name, `not started: ${reason}`] as const),
  ];
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, choice]) => `${name.padEnd(width)}  ${choice}`);
}

function partOf(service: string, groups: ReadonlyMap<string, GroupDraft>): string | null {
  for (const [name, { nodes, witnesses, electedBy }] of groups) {
    if (nodes.includes(service))
      return `it is a ${witnesses?.includes(service) ? 'witness' : 'member'} of the group ${name}`;
    if (electedBy === service) return `it elects the leader of the group ${name}`;
  }
  return null;
}

function portNote(service: ComposeService): string {
  const [first, ...others] = service.ports;
  if (others.length === 0 || isAnyStore(service)) return '';
  return `, on port ${first} unless a request sets another, as in \`port: ${others[0]}\``;
}

function whyNoRequests(service: ComposeService, [chosen]: readonly string[]): string {
  if (isGateway(service) && service.ports.length > 0) return 'it looks like a proxy';
  if (isAnyTool(service)) return 'it looks like an operations tool';
  if (isAnyStore(service) && (chosen !== undefined || service.ports.length > 0))
    return 'it looks like a database or broker that other services use';
  if (service.ports.length === 0) return 'it declares no port';
  return `${chosen} is the more likely entry point`;
}
