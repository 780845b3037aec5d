// Reads `ordeal.yaml`, or a Compose file by itself, as the definitions that a config file in
// TypeScript would export.

import { realpathSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { ClientMaker } from '../../clients/client-maker.ts';
import { askClock, askStatus, portOf } from '../../clients/hooks/http-status.ts';
import type {
  ClockRequest,
  LogStatus,
  StatusRequest,
  YamlPort,
} from '../../clients/hooks/node-requests.ts';
import type { HttpMapping } from '../../clients/mapping/http-mapping.ts';
import { type ProcessClientSettings, processClient } from '../../clients/process/process-client.ts';
import { serverNamed } from '../../registry/servers.ts';
import { APPLICATION_NEMESES } from '../../system/application-nemeses.ts';
import { usualNodes } from '../../system/node-names.ts';
import type { Moment, SystemOption } from '../../system/system.ts';
import { checkSchema } from '../../yaml/check-schema.ts';
import { LocatedFile } from '../../yaml/located-file.ts';
import { LocatedValue } from '../../yaml/located-value.ts';
import { valueWithText } from '../../yaml/written-text.ts';
import { attachedNames } from '../attach/attached-nodes.ts';
import { deployedNames, podNames } from '../attach/deployed-nodes.ts';
import { readNemeses } from '../attach/read-nemeses.ts';
import { checkService, withServiceGateway } from '../attach/service-gateway.ts';
import { likelyNodes } from '../compose/composed-nodes.ts';
import { openProject, projectOfSystem } from '../compose/open-project.ts';
import { defaultNodes, factsOfClient, usualLeadership } from '../compose/recognize/servers.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import type { ComposeProject, ComposeService } from '../compose/types.ts';
import type {
  AttachDefinition,
  Config,
  DisksDefinition,
  KubernetesDefinition,
  SystemDefinition,
  VersionDefinition,
} from '../definition.ts';
import { type ConfigUse, systemNameOf } from '../find-config.ts';
import {
  CLUSTER,
  type DeclaredCluster,
  MEMBER_STATUS,
  type ReadDefinition,
} from '../groups/declared.ts';
import { composeInventory, type Inventory, serverInventory } from '../groups/inventory.ts';
import { readGroups } from '../groups/read-groups.ts';
import { readGuarantee } from '../guarantee.ts';
import { filledCommand } from '../hook-command.ts';
import { readLifecycle } from '../lifecycle.ts';
import { httpClient } from '../mapping/http-client.ts';
import { nodeCount } from '../own.ts';
import { type FoundFile, shownFile } from '../place-in.ts';
import { type Rules, readRules } from '../rules/read-rules.ts';
import { composeTargets, programTargets, type RuleTargets } from '../rules/targets.ts';
import { ConfigVariables } from '../variables.ts';
import { checkRequests } from './check-requests.ts';
import { configSchema } from './config-schema.ts';
import { readMembership } from './read-membership.ts';
import { readNode, readProgram } from './read-node.ts';
import {
  type ClientServices,
  failoverOfClient,
  inferringServer,
  readReadyClient,
  readyClientName,
  statusOfClient,
  withInferredLogin,
} from './read-ready-client.ts';
import { readRequests, statusHook } from './read-requests.ts';
import { refuseVariables } from './refuse-variables.ts';

const COMPOSE_FIELDS = ['compose', 'without', 'nodes', 'peers'];

/** A setup needs an action. A stack that is only recorded never performs it. */
export const UNUSED_ACTIONS = { unused: { post: '/' } };

/** `overrides` are merged into a Compose file. Throws an `InputError` that names the line. */
export function readYamlConfig(
  { path, text }: FoundFile,
  overrides: readonly string[] = [],
  { isForRecording }: ConfigUse = {},
): Config & Pick<FoundFile, 'folder'> {
  const file = new LocatedFile(shownFile(path), text);
  const value = valueWithText(file, configSchema);
  if (isCompose(value) || overrides.length > 0) {
    const project = openProject(overrides.length === 0 ? path : [path, ...overrides]);
    const name = systemNameOf(project.name ?? dirname(path));
    const summary = `the services of ${basename(path)}`;
    return { systems: [{ name, summary, node: { compose: project } }] };
  }
  checkSchema(file, value, configSchema);
  const directory = new LocatedValue(file, value).field('projectDirectory');
  const folder = directory === null ? dirname(path) : readDirectory(directory, path);
  const { systems } = value as { readonly systems: Readonly<Record<string, YamlSystem>> };
  const read = Object.entries(systems).map(([name, system]) => {
    const needsActions = isForRecording && ('setup' in system || 'session' in system);
    const fields = needsActions ? { actions: UNUSED_ACTIONS, ...system } : system;
    const at = new LocatedValue(file, withServiceGateway(fields, system), ['systems', name]);
    checkNodeFields(at);
    refuseVariables(at);
    const node = at.field('node');
    const { definition, rules } =
      at.field('attach') !== null
        ? readAttachedSystem(at, folder)
        : at.field('kubernetes') !== null
          ? readDeployedSystem(at, folder)
          : node === null
            ? readComposeSystem(at, file, folder)
            : readProgramSystem(at, node, folder);
    return {
      definition: {
        ...definition,
        ...readChanges(at, file, folder, definition.client),
        ...readLifecycle(at),
        ...readGuarantee(at, folder),
      },
      rules,
    };
  });
  return {
    workloads: read.flatMap(({ rules }) => rules?.workloads ?? []),
    systems: read.map(({ definition }) => definition),
    ...(directory && { folder }),
  };
}

/** Starts at the real directory of the config, which may be named through `runs/latest`. */
function readDirectory(at: LocatedValue, config: string): string {
  const folder = resolve(realpathSync(dirname(config)), at.text());
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return folder;
  throw at.problem(`${at.text()} is not a directory`, 'write its path relative to the config');
}

export interface ReadSystem {
  readonly definition: ReadDefinition;
  readonly rules: Rules | null;
}

/** A system has one of `compose`, `node`, `kubernetes` and `attach`, and no field that belongs to another. */
function checkNodeFields(system: LocatedValue): void {
  const versions = system.field('versions')?.items() ?? [];
  const composeFields = [...COMPOSE_FIELDS, ...(system.field('groups') ? [] : ['clientServices'])];
  const nemeses = system.field('nemeses');
  if (nemeses !== null && system.field('attach') === null)
    throw nemeses.problem('nemeses needs attach', 'to choose built-in faults, write nemesis');
  const external = system.field('attach') ?? system.field('kubernetes');
  if (external !== null) {
    const others = [...composeFields, 'node', 'versions', 'kubernetes']
      .filter((name) => name !== external.key)
      .flatMap((name) => system.field(name) ?? []);
    if (others[0] === undefined) return;
    const names = others.map(({ key }) => key).join(', ');
    const text = `${names} cannot be combined with ${external.key}`;
    throw others[0].problem(text, 'remove one of the two');
  }
  if (system.field('node') === null) {
    if (system.field('compose') === null) {
      const hint =
        'set compose to your Compose file, node.program to a Node.js program, kubernetes to a deploy command, or attach to running nodes';
      throw system.problem(`${system.key}: expected either compose or node`, hint);
    }
    const [program] = versions.flatMap((version) => version.field('program') ?? []);
    if (program === undefined) return;
    throw program.problem('program cannot be combined with compose', 'use services instead');
  }
  const [field] = [
    ...composeFields.flatMap((name) => system.field(name) ?? []),
    ...versions.flatMap((version) => version.field('services') ?? []),
  ];
  if (field === undefined) return;
  throw field.problem(`${field.key} cannot be combined with node`, 'remove one of the two');
}

export function readComposeSystem(at: LocatedValue, file: LocatedFile, folder: string): ReadSystem {
  const written = at.value as YamlSystem;
  const compose = projectOfSystem(at, file, folder);
  const all = [...compose.services.values()];
  checkRequests(at, all);
  const requests = readRequests(at, folder);
  const rules = readRules(at, folder, () => composeTargets(at, compose));
  const client = rules?.client ?? clientOf(at, membersFirst(at, all), folder);
  const cluster = readGroups(at, () => composeInventory(at, all), client);
  const { nodes, clientServices } = rules ?? written;
  const services =
    cluster === undefined
      ? (nodes ?? nodesFor(written.client, compose))
      : (written.nodes ?? withMembers([...(nodes ?? []), ...(clientServices ?? [])], cluster, all));
  const { peers } = written;
  const system = { ...written, ...(clientServices && { clientServices }) };
  const node = {
    compose,
    ...(services && { services }),
    ...(clientServices && { clientServices }),
    ...(peers && { peers }),
  };
  const names = clientServices ?? services;
  const served = names ? all.filter(({ name }) => names.includes(name)) : likelyNodes(all);
  const definition = definitionOf(at.key, system, { node }, client, cluster, { all, served });
  return { definition: { ...definition, ...requests }, rules };
}

/** The services of the groups' members, followed by `others`. */
function withMembers(
  others: readonly string[],
  { groups }: DeclaredCluster,
  all: readonly ComposeService[],
): readonly string[] {
  const members = groups
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => all.find((service) => instancesOf(service).includes(node))?.name ?? []);
  return [...new Set([...members, ...others])];
}

/** A bundled client infers its login from the first service of its database. */
function membersFirst(
  system: LocatedValue,
  all: readonly ComposeService[],
): readonly ComposeService[] {
  const groups = system.field('groups')?.fields() ?? [];
  const names = groups.flatMap(([, group]) => group.field('nodes')?.items() ?? []);
  return [...names.flatMap((at) => all.filter(({ name }) => name === at.text())), ...all];
}

function readProgramSystem(at: LocatedValue, node: LocatedValue, folder: string): ReadSystem {
  const { definition, ports } = readNode(at, node, folder);
  const service = { name: at.key, ports };
  const inventory = (): Inventory =>
    serverInventory(at, usualNodes(nodeCount(definition)), () => ({ service, program: at.key }));
  return readServerSystem(at, definition, programTargets(at.key, ports), folder, inventory);
}

export function readAttachedSystem(at: LocatedValue, folder: string): ReadSystem {
  const { attach } = at.value as AttachDefinition;
  const read = readExternalSystem(at, { attach }, attach.ports, attachedNames(attach), folder);
  const nemeses = at.field('nemeses');
  if (nemeses === null) return read;
  return { ...read, definition: { ...read.definition, nemeses: readNemeses(nemeses, folder) } };
}

export function readDeployedSystem(at: LocatedValue, folder: string): ReadSystem {
  const { kubernetes } = at.value as KubernetesDefinition;
  checkService(at);
  const names = deployedNames(kubernetes);
  const read = readExternalSystem(at, { kubernetes }, kubernetes.ports, names, folder);
  const { definition } = read;
  // Each group has its own defaults.
  if (definition[CLUSTER] !== undefined) return read;
  const usual = usualLeadership(factsOfClient(definition.client), podNames(kubernetes).length);
  return { ...read, definition: { ...usual, ...definition } };
}

function readExternalSystem(
  at: LocatedValue,
  node: AttachDefinition | KubernetesDefinition,
  ports: readonly number[],
  names: readonly string[],
  folder: string,
): ReadSystem {
  const service = { name: at.key, ports };
  // Nothing shows that two of these nodes run the same program.
  const inventory = (): Inventory => serverInventory(at, names, (id) => ({ service, program: id }));
  const targets = programTargets(at.key, ports);
  const { definition, rules } = readServerSystem(at, { node }, targets, folder, inventory);
  // The user has selected the servers themselves, so their client can report their roles.
  const { status, roles } = (
    definition.status || definition[CLUSTER] ? {} : (definition.client ?? {})
  ) as Partial<ClientMaker>;
  return {
    rules,
    definition: { ...(status && { status }), ...(roles && { roles }), ...definition },
  };
}

/** A system whose nodes all run the same server. */
export function readServerSystem(
  at: LocatedValue,
  definition: Pick<SystemDefinition, 'node' | 'nodes'>,
  targets: RuleTargets,
  folder: string,
  inventory: () => Inventory,
): ReadSystem {
  const written = at.value as YamlSystem;
  checkRequests(at, targets.nodes);
  const requests = readRequests(at, folder);
  const rules = readRules(at, folder, () => targets);
  const system = { ...written, ...(rules && { clientServices: rules.clientServices }) };
  const client = rules?.client ?? clientOf(at, [], folder);
  const cluster = readGroups(at, inventory, client);
  return {
    definition: { ...definitionOf(at.key, system, definition, client, cluster), ...requests },
    rules,
  };
}

function readChanges(
  system: LocatedValue,
  file: LocatedFile,
  folder: string,
  client: SystemDefinition['client'],
): Pick<SystemDefinition, 'maintenance' | 'membership' | 'versions'> {
  const { maintenance } = system.value as Pick<SystemDefinition, 'maintenance'>;
  const membership = system.field('membership');
  const versions = readVersions(system, file, folder);
  return {
    ...(maintenance && { maintenance }),
    ...(membership && { membership: readMembership(membership, folder, client) }),
    ...(versions && { versions }),
  };
}

export function readVersions(
  system: LocatedValue,
  file: LocatedFile,
  folder: string,
): SystemDefinition['versions'] {
  return system
    .field('versions')
    ?.items()
    .map((at, index) => {
      const { name, rollback } = at.value as VersionDefinition;
      const [services, program] = [at.field('services'), at.field('program')];
      return {
        name,
        ...(rollback !== undefined && { rollback }),
        ...(program && { run: readProgram(program, folder) }),
        ...(services && { compose: projectOfSystem(system, file, folder, index) }),
      };
    });
}

function isCompose(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || 'systems' in value) return false;
  return 'services' in value || 'include' in value;
}

/** As `configSchema` has it. */
interface YamlSystem extends Partial<KubernetesDefinition> {
  readonly summary?: string;
  readonly nodes?: readonly string[];
  readonly clientServices?: readonly string[];
  readonly application?: boolean;
  readonly actions?: unknown;
  readonly peers?: readonly number[];
  readonly roles?: readonly string[];
  readonly ready?: { readonly http: string; readonly port?: YamlPort };
  readonly status?: StatusRequest | LogStatus;
  readonly statusTimeoutMs?: number;
  readonly clock?: ClockRequest;
  readonly client?:
    | string
    | { readonly name: string }
    | { readonly http: HttpMapping }
    | ProcessClientSettings
    | ClientMaker;
  readonly workloads?: readonly string[];
  readonly gateWorkloads?: readonly string[];
  readonly options?: readonly (Omit<SystemOption, 'summary'> & { readonly summary?: string })[];
  readonly moments?: readonly (Omit<Moment, 'summary'> & { readonly summary?: string })[];
  readonly nemesis?: readonly string[];
  readonly faultSchedule?: 'overlapping' | 'sequential';
  readonly load?: SystemDefinition['load'];
  readonly recoverWithin?: string;
  readonly startWithin?: string;
  readonly restartPolicy?: 'always' | 'on-failure';
  readonly topology?: SystemDefinition['topology'];
  readonly leaderRole?: string;
  readonly automaticFailover?: boolean;
  readonly failoverWithin?: string;
  readonly failureDetectors?: SystemDefinition['failureDetectors'];
  readonly disks?: DisksDefinition;
  readonly http?: SystemDefinition['http'];
  readonly panics?: SystemDefinition['panics'];
  readonly stubs?: SystemDefinition['stubs'];
  readonly progress?: 'majority' | 'all';
  readonly metrics?: { readonly port: YamlPort; readonly path?: string; readonly only?: string[] };
  readonly alerts?: Readonly<Record<string, string>>;
}

function definitionOf(
  name: string,
  { clientServices, ready, status, progress, options = [], metrics, ...system }: YamlSystem,
  nodes: Pick<SystemDefinition, 'node' | 'nodes'>,
  client: ClientMaker | null,
  cluster: DeclaredCluster | undefined,
  services: ClientServices = { all: [], served: [] },
): ReadDefinition {
  const { summary, clock, statusTimeoutMs, disks, alerts = {} } = system;
  const isApplication =
    system.application ??
    (cluster !== undefined
      ? system.actions !== undefined
      : clientServices !== undefined &&
        system.topology === undefined &&
        readyClientName(system.client) === null);
  const { nemesis = isApplication && client !== null ? APPLICATION_NEMESES : undefined } = system;
  const { faultSchedule, recoverWithin, startWithin, restartPolicy } = system;
  const { leaderRole, automaticFailover, failoverWithin } = system;
  const { roles, moments } = system;
  return {
    name,
    ...nodes,
    ...(summary === undefined ? {} : { summary }),
    ...(cluster === undefined
      ? statusFields(status, ready, client, services, automaticFailover === true)
      : { [CLUSTER]: cluster, ...(ready && { status: askStatus(ready) }) }),
    ...(roles === undefined ? {} : { roles }),
    ...(statusTimeoutMs === undefined ? {} : { statusTimeoutMs }),
    ...(clock === undefined ? {} : { clock: askClock(clock) }),
    ...(progress === undefined ? {} : { progressCore: progress }),
    ...(faultSchedule === undefined ? {} : { faultSchedule }),
    ...(isApplication && { application: true }),
    ...(recoverWithin === undefined ? {} : { recoverWithin }),
    ...(startWithin === undefined ? {} : { startWithin }),
    ...(restartPolicy === undefined ? {} : { restartPolicy }),
    ...(system.topology === undefined ? {} : { topology: system.topology }),
    ...(leaderRole === undefined ? {} : { leaderRole }),
    ...(automaticFailover === undefined ? {} : { automaticFailover }),
    ...(failoverWithin === undefined ? {} : { failoverWithin }),
    ...(system.failureDetectors && { failureDetectors: system.failureDetectors }),
    ...(moments && { moments: moments.map((moment) => ({ summary: moment.event, ...moment })) }),
    ...(disks === undefined ? {} : { disks }),
    ...(system.load === undefined ? {} : { load: system.load }),
    ...(system.http === undefined ? {} : { http: system.http }),
    ...(system.panics === undefined ? {} : { panics: system.panics }),
    ...(system.stubs === undefined ? {} : { stubs: system.stubs }),
    ...(system.gateWorkloads && { gateWorkloads: system.gateWorkloads }),
    ...(nemesis === undefined ? {} : { usualNemeses: nemesis }),
    ...(metrics === undefined ? {} : { metrics: { ...metrics, port: portOf(metrics.port) } }),
    options: options.map((option) => ({ summary: 'for clients', ...option })),
    alerts: Object.entries(alerts).map(([alert, rule]) => ({ name: alert, rule })),
    ...(client === null ? {} : { client, workloads: system.workloads ?? client.workloads ?? [] }),
  };
}

/** The status of a system without groups. */
function statusFields(
  status: YamlSystem['status'],
  ready: YamlSystem['ready'],
  client: ClientMaker | null,
  services: ClientServices,
  requiresFailover: boolean,
): ReturnType<typeof statusOfClient> {
  const request = status ?? ready;
  return {
    ...failoverOfClient(client, services),
    ...(request === undefined
      ? statusOfClient(client, services, requiresFailover)
      : {
          status: statusHook(request, status && ready),
          [MEMBER_STATUS]: status ? statusHook(status) : null,
        }),
  };
}

/** The services of a ready-made client's database. An application beside them is not a node. */
function nodesFor(client: unknown, { services }: ComposeProject): readonly string[] | undefined {
  const server = serverNamed(readyClientName(client)) ?? inferringServer(client);
  const found = server === undefined ? [] : defaultNodes(server, [...services.values()]);
  return found.length === 0 ? undefined : found.map(({ name }) => name);
}

function clientOf(
  system: LocatedValue,
  services: readonly ComposeService[],
  folder: string,
): ClientMaker | null {
  const { client } = system.value as YamlSystem;
  if (typeof client === 'function') return withInferredLogin(client as ClientMaker, services);
  const at = system.field('client');
  if (client === undefined || at === null) return null;
  if (typeof client === 'string' || 'name' in client) return readReadyClient(at, services, folder);
  if ('http' in client) return httpClient(client.http);
  const variables = new ConfigVariables(folder);
  const filled = filledCommand(client.command, (at.field('command') ?? at).place, variables);
  // The run reports a missing variable, and not the empty argument that it leaves.
  const isMissing = variables.used.some(
    ({ isRequired, value }) => isRequired && value === undefined,
  );
  const command = isMissing ? client.command : filled;
  return Object.assign(processClient({ ...client, command }), { variables: () => variables.used });
}
