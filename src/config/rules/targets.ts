// The services that actions and checks address: those of a Compose file, or one Node.js program.

import { hintFor } from '../../base/suggest.ts';
import { portName } from '../../registry/servers.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { chooseServices } from '../compose/draft/choose-services.ts';
import { lifetimeOf } from '../compose/recognize/jobs.ts';
import type { ComposeProject, ComposeService } from '../compose/types.ts';

/** A program that every node runs. It is named after its system. */
type ProgramService = Pick<ComposeService, 'name' | 'ports'> & {
  /** The names that a `node` function gives its ports. */
  readonly portNames?: readonly string[] | undefined;
};

export type RuleService = ComposeService | ProgramService;

export interface RuleTargets {
  readonly nodes: readonly RuleService[];
  readonly clientServices: readonly RuleService[];
  /** The nodes, and all other services that are not jobs. */
  readonly services: readonly RuleService[];
}

export function isComposed(service: RuleService): service is ComposeService {
  return 'process' in service;
}

/** What a step may write as its `port`. A name is passed to `url` as it is. */
export function portChoices(service: RuleService): readonly string[] {
  const named = isComposed(service) ? undefined : service.portNames;
  return named ?? service.ports.flatMap((port) => [String(port), portName(port)]);
}

export function programTargets(
  name: string,
  ports: readonly number[],
  portNames?: readonly string[],
): RuleTargets {
  const services = [{ name, ports, portNames }];
  return { nodes: services, clientServices: services, services };
}

/** Throws an `InputError` with the position. */
export function composeTargets(system: LocatedValue, project: ComposeProject): RuleTargets {
  const choice = chooseServices(project);
  const nodes = servicesIn(system.field('nodes'), choice.nodes, project);
  const all = [...project.services.values()];
  return {
    nodes,
    services: all.filter((each) => nodes.includes(each) || lifetimeOf(each, all) !== 'job'),
    clientServices: servicesIn(system.field('clientServices'), choice.clientServices, project),
  };
}

function servicesIn(
  list: LocatedValue | null,
  defaults: readonly string[],
  { services }: ComposeProject,
): readonly ComposeService[] {
  if (list === null) return defaults.flatMap((name) => services.get(name) ?? []);
  return list.items().map((at) => {
    const service = services.get(at.text());
    if (service !== undefined) return service;
    throw at.problem(`unknown service ${at.text()}`, hintFor(at.text(), [...services.keys()]));
  });
}
