// Turns one checked definition of a config file into a system.

import { canLoadPackage, isInstalled } from '../base/packages.ts';
import type { ClientMaker } from '../clients/client-maker.ts';
import { REQUESTS } from '../clients/hooks/hook-context.ts';
import { settled } from '../clients/options.ts';
import type { NodeId } from '../node/types.ts';
import type { Registry } from '../registry/registry.ts';
import { usualNodes } from '../system/node-names.ts';
import type { System, SystemSource } from '../system/system.ts';
import { attachedNodes } from './attach/attached-nodes.ts';
import { attachedSystem, deployedSystem } from './attach/attached-system.ts';
import { deployedNodes } from './attach/deployed-nodes.ts';
import { withPodSecrets } from './attach/pod-secrets.ts';
import { problemsOf } from './changes/check-changes.ts';
import { withJoiningEnv } from './changes/membership.ts';
import { withVersions } from './changes/versions.ts';
import { composedNodes } from './compose/composed-nodes.ts';
import type { NodeDefinition, NodePlace, SystemDefinition } from './definition.ts';
import { withDriverParts } from './driver-parts.ts';
import { withGateWorkloads } from './gate-workloads.ts';
import { CLUSTER, groupStatuses, isMember, type ReadDefinition } from './groups/declared.ts';
import { withHookVariables } from './hook-variables.ts';
import { withHttpAccess } from './http-access.ts';
import { checkMaintenance } from './maintenance.ts';
import { withProgramPaths } from './node-programs.ts';
import { isExternal, type NodeShape, nodeCount, type OwnNodes, type OwnSystem } from './own.ts';
import { describeNode } from './own-node.ts';
import { systemOf } from './own-system.ts';
import { type FoundFile, folderOf, placeIn, placeOfField, placeOfPath } from './place-in.ts';
import { withStubs } from './stubs/with-stubs.ts';

/** Calls a definition's `node` function, and checks its result. */
export type CheckNode = (
  file: FoundFile,
  name: string,
  describe: () => NodeDefinition,
) => NodeDefinition;

const unchecked: CheckNode = (_file, _name, describe) => describe();

export function systemIn(
  file: FoundFile,
  definition: SystemDefinition,
  workloads: Registry['workloads'],
  source: SystemSource | null,
  checkNode: CheckNode = unchecked,
): System {
  const { path, text } = file;
  if (definition.disks?.directories !== undefined && !('compose' in definition.node)) {
    const hint = isExternal(definition)
      ? 'remove it; Ordeal adds no volumes to these nodes'
      : 'remove it; the data directories of these nodes already have volumes';
    throw problemsOf(file, definition.name)(
      ['disks', 'directories'],
      'directories needs a Compose file',
      hint,
    );
  }
  const written = withHttpAccess({
    definition,
    file,
    workloads,
    source,
    folder: folderOf(file),
    missingPackages: missingPackages(definition, path, source === null),
    ...withStubs(file, definition, withGroups(definition, nodesOf(file, definition, checkNode))),
    placeOf: (error) => placeIn(path, error),
    placeOfField: (...fields) => placeOfPath({ path, text }, fields),
  });
  const own = withHookVariables(withPodSecrets(written));
  checkMaintenance(file, own);
  const { node } = definition;
  const { rolePatterns = [] } = own.definition[REQUESTS] ?? {};
  const base = { ...systemOf(own), ...(rolePatterns.length > 0 && { rolePatterns }) };
  const system = withGateWorkloads(withDriverParts(base, own), definition, file);
  if ('kubernetes' in node) return deployedSystem(system, node);
  return 'attach' in node ? attachedSystem(system, node, own.folder) : system;
}

function withGroups({ [CLUSTER]: cluster }: ReadDefinition, own: OwnNodes): OwnNodes {
  if (cluster === undefined) return own;
  const { clients, groups, minimum } = cluster;
  const [main] = groups;
  return {
    ...own,
    nodes: { ...own.nodes, minimum: Math.max(own.nodes.minimum, minimum) },
    takesClients: (node) =>
      clients === undefined
        ? isMember(cluster, main, node) && !main.witnesses?.includes(node)
        : clients === 'all' || clients.includes(node),
  };
}

/** Ordeal loads the packages of a client or a suite, and a user's config file loads its own. */
function missingPackages(
  definition: SystemDefinition,
  path: string,
  isSuite: boolean,
): readonly string[] {
  const { packages = [], client } = definition;
  const users = [
    ...(isSuite ? [definition] : []),
    (client ?? {}) as Partial<ClientMaker>,
    ...groupStatuses(definition),
  ];
  const ready = [...new Set(users.flatMap((each) => each.packages ?? []))];
  return [
    ...(isSuite ? [] : packages.filter((name) => !isInstalled(name, path))),
    ...ready.filter((name) => !canLoadPackage(name)),
  ];
}

/** Nodes that are spoken to in messages. */
const NO_PORTS: NodeShape = { ports: [], sidecars: [] };

function nodesOf(file: FoundFile, definition: SystemDefinition, checkNode: CheckNode): OwnNodes {
  const { node } = definition;
  const counted = { nodes: nodeCount(definition), notes: [] };
  if (typeof node === 'function') {
    const checked: typeof node = (place) => checkNode(file, definition.name, () => node(place));
    const versioned = withVersions(checked, definition.versions);
    const { variables = [] } = node as Pick<OwnNodes, 'variables'>;
    return { ...counted, variables, ...describedNodes(file, definition, versioned) };
  }
  if ('compose' in node) return composedNodes(file, node, definition);
  if ('attach' in node) return attachedNodes(file, node, definition);
  if ('kubernetes' in node) return deployedNodes(file, node, definition);
  if ('speaks' in node) {
    const { speaks: _, ...speaker } = node;
    const implementation = { kind: 'speaker', ...speaker } as const;
    return { ...counted, implementation, shapeOf: () => NO_PORTS };
  }
  const packed = async (): Promise<string> => (await import('./pack-program.ts')).packProgram(node);
  return {
    ...counted,
    implementation: { kind: 'program', create: node.create, packed },
    shapeOf: () => NO_PORTS,
  };
}

function describedNodes(
  file: FoundFile,
  definition: SystemDefinition,
  node: (place: NodePlace) => NodeDefinition,
): Pick<OwnSystem, 'implementation' | 'shapeOf'> {
  /** Every poll and every client asks for them. */
  const shapes = new Map<string, NodeShape>();
  return {
    implementation: {
      kind: 'server',
      place: placeOfField(file.path, file.text, 'run'),
      node(given) {
        const place = { ...given, options: settled(definition, given.options) };
        const located = withProgramPaths(file, definition.name, describeNode(node(place)));
        return withJoiningEnv(located, place, definition);
      },
    },
    shapeOf(id, nodes, given = {}) {
      const key = `${id} of ${nodes.length} with ${JSON.stringify(given)}`;
      const known = shapes.get(key);
      if (known !== undefined) return known;
      const { ports, sidecars = {} } = node(
        examplePlace({ id, nodes, options: settled(definition, given) }),
      );
      const names = Object.keys(ports).filter((name) => name !== 'peers');
      const shape = { ports: names, sidecars: Object.keys(sidecars) };
      shapes.set(key, shape);
      return shape;
    },
  };
}

/** One node, by default the first, of a definition whose `node` is a function; otherwise null. */
export function exampleNode(
  file: FoundFile,
  definition: SystemDefinition,
  checkNode: CheckNode = unchecked,
  id?: NodeId,
): NodeDefinition | null {
  const { name, node, versions } = definition;
  if (typeof node !== 'function') return null;
  const nodes = usualNodes(nodeCount(definition));
  const place = examplePlace({
    id: id ?? (nodes[0] as NodeId),
    nodes,
    options: settled(definition, {}),
  });
  return withVersions((each) => checkNode(file, name, () => node(each)), versions)(place);
}

/** A place as a run would give it, to describe a node before there is a run. */
function examplePlace(place: Pick<NodePlace, 'id' | 'nodes' | 'options'>): NodePlace {
  return {
    ...place,
    host: (node) => `198.18.0.${node.slice(1)}`,
    data: (name) => `/data/${name}`,
    runtime: 'docker',
    life: 1,
  };
}
