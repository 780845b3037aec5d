// Passes the fields that a TypeScript definition shares with `ordeal.yaml` to the YAML readers, and
// combines the result with the definition's other fields.

import { dirname } from 'node:path';
import { REQUESTS } from '../../clients/hooks/hook-context.ts';
import { usualNodes } from '../../system/node-names.ts';
import { checkSchema } from '../../yaml/check-schema.ts';
import { LocatedValue } from '../../yaml/located-value.ts';
import { withServiceGateway } from '../attach/service-gateway.ts';
import type { ComposeDefinition, Config, Ports, SystemDefinition } from '../definition.ts';
import { CLUSTER, MEMBER_STATUS } from '../groups/declared.ts';
import { type Inventory, serverInventory } from '../groups/inventory.ts';
import { isExternal, nodeCount } from '../own.ts';
import type { FoundFile } from '../place-in.ts';
import { programTargets } from '../rules/targets.ts';
import { type CheckNode, exampleNode } from '../system-in.ts';
import { configSchema } from '../yaml/config-schema.ts';
import {
  type ReadSystem,
  readAttachedSystem,
  readComposeSystem,
  readDeployedSystem,
  readServerSystem,
  readVersions,
} from '../yaml/read-config.ts';
import { refuseVariables } from '../yaml/refuse-variables.ts';
import { declaredFields, needsReading } from './declared-fields.ts';
import { DefinitionFile } from './definition-file.ts';

/** The systems have passed `checkConfig`. Throws an `InputError` that names the line. */
export function readDefinitions(
  source: FoundFile,
  systems: readonly SystemDefinition[],
  checkNode?: CheckNode,
): Required<Config> {
  const read = systems.map((definition) =>
    needsReading(definition)
      ? readDefinition(source, withServiceGateway(definition, Object(definition.node)), checkNode)
      : { definition, rules: null },
  );
  return {
    systems: read.map(({ definition }) => definition),
    workloads: read.flatMap(({ rules }) => rules?.workloads ?? []),
  };
}

function readDefinition(
  source: FoundFile,
  written: SystemDefinition,
  checkNode?: CheckNode,
): ReadSystem {
  const { name, node, membership, client, workloads, groups } = written;
  const folder = dirname(source.path);
  const portsOf = (id?: string): Ports => {
    const { peers: _, ...named } = exampleNode(source, written, checkNode, id)?.ports ?? {};
    return named;
  };
  // The nodes of different groups may have different ports.
  const nodes = groups === undefined ? [] : usualNodes(nodeCount(written));
  const ports: Ports = Object.assign(portsOf(), ...nodes.map(portsOf).reverse());
  const hook = typeof written.status === 'function' ? written.status : undefined;
  const file = new DefinitionFile(source, name, yamlFields(written), ports);
  checkSchema(file, file.value(), configSchema);
  const fields = {
    ...(file.fields as object),
    membership,
    client,
    workloads,
    ...(groups && hook && { status: hook }),
  };
  const at = new LocatedValue(file, fields, ['systems', name]);
  checkClientServices(at, written);
  refuseVariables(new LocatedValue(file, file.fields, ['systems', name]));
  const inventory = (): Inventory =>
    serverInventory(at, nodes, (id) => {
      const named = portsOf(id);
      return {
        service: { name, ports: Object.values(named) as number[], portNames: Object.keys(named) },
        program: JSON.stringify([exampleNode(source, written, checkNode, id)?.run, named]),
      };
    });
  const { definition: read, rules } =
    'compose' in node
      ? readComposeSystem(at, file, folder)
      : 'attach' in node
        ? readAttachedSystem(at, folder)
        : 'kubernetes' in node
          ? readDeployedSystem(at, folder)
          : readServerSystem(
              at,
              { node },
              programTargets(name, Object.values(ports) as number[], Object.keys(ports)),
              folder,
              inventory,
            );
  const hasBoth = at.field('ready') !== null && typeof written.status === 'function';
  // The client's roles describe only the client's own status.
  const ofStatus = read.automaticFailover ? ['roles'] : ['roles', 'automaticFailover'];
  const replaced = typeof written.status === 'function' ? ofStatus : [];
  const definition = {
    ...(rules === null ? without(read, ['application', 'usualNemeses', ...replaced]) : read),
    ...without(written, Object.keys(declaredFields(written))),
    ...('compose' in node && { node: { ...node, ...(read.node as ComposeDefinition) } }),
    // The reader may have added the login of the Compose file.
    ...(client && rules === null && { client: read.client }),
    ...(hasBoth && { status: whenReady(read, written) }),
    ...(groups && { status: read.status }),
    versions: readVersions(at, file, folder)?.map((each, index) => ({
      ...written.versions?.[index],
      ...each,
    })),
  };
  const results = {
    [CLUSTER]: read[CLUSTER],
    [MEMBER_STATUS]: hook ?? read[MEMBER_STATUS],
    [REQUESTS]: read[REQUESTS],
  };
  return { definition: { ...(without(definition, []) as SystemDefinition), ...results }, rules };
}

function checkClientServices(
  at: LocatedValue,
  { node, groups, clientServices }: SystemDefinition,
): void {
  if (clientServices === undefined) return;
  const field = at.field('clientServices') ?? at;
  if (groups === undefined)
    throw field.problem(
      'clientServices needs groups',
      'add groups, or with Compose move it into node',
    );
  if ('compose' in node && node.clientServices !== undefined)
    throw field.problem('clientServices is also set in node', 'remove one of the two');
}

/** Includes the other fields that the readers consult. */
function yamlFields(written: SystemDefinition): object {
  const { node, options, stubs, versions, automaticFailover, groups, topology, leaderRole } =
    written;
  const { compose, services, clientServices, without } = node as Partial<ComposeDefinition>;
  return {
    ...declaredFields(written),
    ...(isExternal(written) && node),
    automaticFailover,
    compose,
    nodes: services,
    clientServices: clientServices ?? written.clientServices,
    ...(groups && { topology, leaderRole }),
    without,
    stubs,
    options: options?.map((option) => ({ name: option.name, default: option.default })),
    versions: versions?.map(({ name, services }) => ({ name, services })),
  };
}

function whenReady(
  ready: SystemDefinition,
  { status }: SystemDefinition,
): SystemDefinition['status'] {
  return async (node, signal) =>
    ((await ready.status?.(node, signal)) && (await status?.(node, signal))) ?? null;
}

/** Also leaves out undefined values, which must not replace a default. */
function without(value: object, names: readonly string[]): object {
  return Object.fromEntries(
    Object.entries(value).filter(([name, each]) => each !== undefined && !names.includes(name)),
  );
}
