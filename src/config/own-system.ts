// A definition of the user's as a system of the registry: from here on nobody can tell it from one
// that comes with Ordeal.

import { recovery } from '../../workloads/recovery.ts';
import { within } from '../base/clock.ts';
import type { DriverUser } from '../base/drivers.ts';
import { HookError, InputError, messageOf } from '../base/errors.ts';
import type { Json } from '../base/json.ts';
import { START_WITHIN_HINT, START_WITHIN_MS } from '../base/start-limit.ts';
import type { ClientMaker } from '../clients/client-maker.ts';
import { clientNodesOf, nodesWithClients } from '../clients/client-nodes.ts';
import { scrape } from '../clients/hooks/scrape.ts';
import { openClient } from '../clients/open-client.ts';
import { isSlip } from '../clients/own-client.ts';
import type { ReadyClientMaker } from '../clients/ready/ready-client.ts';
import { startWithinMsOf } from '../clients/tls/context.ts';
import type { Group } from '../system/cluster-map.ts';
import type { NodeAccess } from '../system/node-access.ts';
import { usualNodes } from '../system/node-names.ts';
import type { OwnFault } from '../system/own-fault.ts';
import type { FailedStart, System } from '../system/system.ts';
import type { UsedVariable } from '../system/variables.ts';
import { membershipOf } from './changes/membership.ts';
import { versionsOf } from './changes/versions.ts';
import { declarationsOf } from './claims.ts';
import { dataRemedy } from './data-remedy.ts';
import { defaultLoadOf } from './default-load.ts';
import type { NemesisDefinition, StatusAnswer, SystemDefinition } from './definition.ts';
import { toleranceOf } from './disks.ts';
import { factsOf } from './driver-parts.ts';
import { explainStart } from './explain-start.ts';
import { CLUSTER, groupStatuses, groupsAmong, serversOf } from './groups/declared.ts';
import { guaranteeOf } from './guarantee.ts';
import { callHook } from './guards/call-hook.ts';
import { lifecycleOf } from './lifecycle.ts';
import { maintenanceOf } from './maintenance.ts';
import { memberStatusOf, statusOf } from './node-status.ts';
import type { OwnSystem } from './own.ts';
import { recoveryOf } from './recovery.ts';
import { sidecarFaults } from './sidecar-faults.ts';

export function systemOf(own: OwnSystem): System {
  const { name, options, moments, invariants, membership, versions } = own.definition;
  const { metrics, alerts, usualNemeses, application, client, [CLUSTER]: cluster } = own.definition;
  const { statusTimeoutMs = (client as ClientMaker | undefined)?.statusTimeoutMs } = own.definition;
  const { faultSchedule = application === true ? 'sequential' : undefined } = own.definition;
  const { copies = (client as ClientMaker | undefined)?.copies } = own.definition;
  const setup = setupOf(own);
  const notes = notesOf(own);
  const changes = membership && membershipOf(own, membership);
  return {
    name,
    summary: own.definition.summary ?? 'a user-defined system',
    roles: own.definition.roles ?? cluster?.groups[0].status?.roles ?? [],
    reportsRoles: cluster
      ? groupStatuses(own.definition).length > 0
      : own.definition.status !== undefined,
    nodes: own.nodes,
    ...(notes.length === 0 ? {} : { notes }),
    ...(own.source === null ? {} : { source: own.source }),
    ...timeTelling(own),
    missingPackages: own.missingPackages,
    drivers: (workload) => driversOf(own, workload),
    variables: () => variablesOf(own),
    workloads: own.definition.workloads ?? [recovery.name],
    ...progressOf(own.definition),
    ...(options === undefined ? {} : { options }),
    ...(moments === undefined ? {} : { moments }),
    ...(invariants === undefined ? {} : { invariants }),
    ...(alerts === undefined ? {} : { alerts }),
    ...(faultSchedule === undefined ? {} : { faultSchedule }),
    ...(usualNemeses === undefined ? {} : { usualNemeses }),
    stubs: Object.keys(own.definition.stubs ?? {}),
    load: defaultLoadOf(own),
    recovery: recoveryOf(own),
    ...lifecycleOf(own),
    ...guaranteeOf(own),
    disks: toleranceOf(
      own.definition.disks ?? {},
      own.implementation.kind === 'server',
      (node) => factsOf(own, node)?.fsyncOnly === true,
    ),
    ...(changes && { membership: changes }),
    ...(cluster && {
      groups: (nodes) =>
        withImpliedPromise(
          own.definition,
          groupsAmong(cluster, [...nodes, ...(changes?.spares(nodes) ?? [])]),
        ),
    }),
    ...(versions && { versions: versionsOf(own, versions) }),
    maintenance: maintenanceOf(own),
    bugs: own.definition.bugs ?? [],
    findings: own.definition.findings ?? [],
    faults: faultsOf(own),
    clientNodes: (members, values) => clientNodesOf(own, members, values),
    declarations: declarationsOf(own),
    dataRemedy: (files) => dataRemedy(own, files),
    ...(copies && { copies }),
    openClient: (context) => openClient(own, context),
    explainStart: async (failure) =>
      (await statusMistake(own, failure)) ?? explainStart(own, failure),
    ...(metrics === undefined
      ? {}
      : { metrics: (access, timeoutMs) => scrape(metrics, access, timeoutMs, own) }),
    ...(statusTimeoutMs === undefined ? {} : { statusTimeoutMs }),
    status: (access, timeoutMs) => statusOf(own, access, timeoutMs),
    ...memberStatusOf(own),
    isReady: (statuses) => isReady(own.definition, [...statuses.values()]),
    ...(setup === undefined
      ? {}
      : { setup: (access, signal) => setUp(own, access, signal, setup) }),
  };
}

function progressOf(definition: SystemDefinition): Pick<System, 'progress' | 'progressCore'> {
  const { progress } = definition;
  const keyword = progress === 'majority' || progress === 'all' ? progress : undefined;
  const { progressCore = keyword } = definition;
  const sentence = `${progressCore === 'majority' ? 'A majority of the' : 'All'} nodes run and reach each other.`;
  return {
    progress: keyword === undefined ? (progress ?? sentence) : sentence,
    ...(progressCore && { progressCore }),
  };
}

/** A group inherits the main group's `false`, unless the system's other fields promise a failover. */
function withImpliedPromise(
  definition: SystemDefinition,
  groups: readonly Group[],
): readonly Group[] {
  const { failoverWithin, automaticFailover } = definition;
  const isImplied =
    failoverWithin !== undefined || progressOf(definition).progressCore === 'majority';
  if (!isImplied || automaticFailover !== undefined || groups[0]?.automaticFailover !== false)
    return groups;
  return groups.map((group) =>
    group.nodes.length > 1 ? { automaticFailover: true, ...group } : group,
  );
}

function variablesOf({
  definition,
  folder,
  variables = [],
  placeOfField,
}: OwnSystem): readonly UsedVariable[] {
  const ofClient = (definition.client as ClientMaker | undefined)?.variables?.(folder) ?? [];
  const { variables: ofJoining = [] } = (definition.membership?.env ?? {}) as Pick<
    OwnSystem,
    'variables'
  >;
  // A client that is made from plain data knows no positions.
  return [
    ...variables,
    ...ofJoining,
    ...(definition.nemeses ?? []).flatMap(
      ({ inject }) => (inject as Pick<OwnSystem, 'variables'>).variables ?? [],
    ),
    ...ofClient.map((each) => ({
      ...each,
      place: each.place || placeOfField(...each.name.split('.')),
    })),
  ];
}

/** A node that is paused holds up the evidence of a wrong clock for so long. */
const CLOCK_MS = 500;

/** The hook that returns a server's time, from the definition or its client. */
function timeTelling(own: OwnSystem): Pick<System, 'implementation' | 'wallClock'> {
  const { implementation, definition } = own;
  // A client can read the clocks of its own nodes only.
  const nodes = [...usualNodes(own.nodes), ...(own.spares ?? [])];
  const servesAll = nodesWithClients(own, nodes).length === nodes.length;
  const client = servesAll ? (definition.client as ClientMaker | undefined) : undefined;
  const clock = definition.clock ?? client?.clock;
  if (clock === undefined || implementation.kind !== 'server') return { implementation };
  return {
    implementation: { ...implementation, tellsTime: true },
    wallClock: (access) =>
      within(access.clock, CLOCK_MS, (signal) =>
        callHook(own, { path: ['clock'], access, signal }, (node) => clock(node, signal)),
      ),
  };
}

/** The system's own, then that of its clients. */
function setupOf(own: OwnSystem): SystemDefinition['setup'] {
  const { definition, spares = [] } = own;
  const { setup, client, [CLUSTER]: declared } = definition;
  const { setup: prepare, database } = (client ?? {}) as Partial<ReadyClientMaker>;
  if (prepare === undefined) return setup;
  return async (cluster, signal) => {
    await setup?.(cluster, signal);
    const nodes = nodesWithClients(own, cluster.nodes).filter((node) => !spares.includes(node));
    const home = nodes.includes(cluster.home) ? cluster.home : (nodes[0] ?? cluster.home);
    const servers = declared && serversOf(declared, database, cluster.nodes);
    await prepare({ ...cluster, nodes, home }, signal, servers);
  };
}

/** A short `startWithin` is meant for the servers, and still leaves `setup` this much time. */
const SETUP_MIN_MS = 30_000;

/** Rejects with what the user can do, where it fails or takes too long; not once it is aborted. */
async function setUp(
  own: OwnSystem,
  access: NodeAccess,
  signal: AbortSignal,
  setup: NonNullable<SystemDefinition['setup']>,
): Promise<void> {
  let isRunning = true;
  let obstacle: string | undefined;
  const noteObstacle = (text: string): void => {
    obstacle = text;
    access.noteObstacle?.(text);
  };
  const work = (either: AbortSignal): Promise<void> =>
    callHook(
      own,
      { path: ['setup'], access: { ...access, noteObstacle }, signal: either },
      async (cluster) => setup(cluster, either),
    ).finally(() => {
      isRunning = either.aborted;
    });
  try {
    const { setupMs = 0 } = (own.definition.client ?? {}) as Partial<ClientMaker>;
    const startWithinMs = startWithinMsOf(own);
    // A bundled client retries a refused login until `startWithin` has passed.
    const clientMs = setupMs && Math.max(setupMs, startWithinMs ?? 0);
    const limitMs = Math.max(SETUP_MIN_MS, startWithinMs ?? START_WITHIN_MS) + clientMs;
    await within(access.clock, limitMs, work, signal);
  } catch (error) {
    if (signal.aborted) return;
    if (error instanceof HookError) throw error;
    // The setup of a client names its own position.
    if (error instanceof InputError && own.definition.setup === undefined) throw error;
    const place = own.placeOf(error) ?? own.placeOfField('setup');
    if (isRunning && obstacle !== undefined) {
      throw new InputError({
        message: `${place}: the setup of ${own.definition.name} did not finish: ${obstacle}`,
        hint: "correct this error; the nodes' logs may show its cause",
        cause: error,
      });
    }
    throw new InputError({
      message: `${place}: the setup of ${own.definition.name} failed: ${messageOf(error)}`,
      hint: isRunning
        ? START_WITHIN_HINT
        : 'setup() is called once per cluster, after all nodes have started',
      cause: error,
    });
  }
}

/** What its definition does to its nodes, and what its nodes are made of. */
function faultsOf(own: OwnSystem): readonly OwnFault[] {
  const nodes = usualNodes(own.nodes);
  const sidecars = nodes.flatMap((node) => own.shapeOf(node, nodes).sidecars);
  return [
    ...(own.definition.nemeses ?? []).map((nemesis) => faultOf(own, nemesis)),
    ...sidecarFaults([...new Set(sidecars)], (node, all) => own.shapeOf(node, all).sidecars),
  ];
}

function faultOf(own: OwnSystem, nemesis: NemesisDefinition): OwnFault {
  const { name, summary, durationMs, draw, inject, heal, evidence, deposesLeader } = nemesis;
  return {
    name,
    deposesLeader,
    commands: (inject as Pick<OwnFault, 'commands'>).commands,
    summary: summary ?? `a custom fault of ${own.definition.name}`,
    durationMs: durationMs ?? { minimum: 500, maximum: 2_000 },
    draw: (random) => ({ targets: { select: 'one' }, value: null, ...draw?.(random) }),
    inject: async (access, value, signal) =>
      asJson(
        await callHook(own, { path: [name, 'inject'], access, signal }, (node) =>
          inject(node, { value, signal }),
        ),
      ),
    ...(heal && {
      heal: async (access, value, signal) =>
        callHook(own, { path: [name, 'heal'], access, signal }, (node) =>
          heal(node, { value, signal }),
        ),
    }),
    ...(evidence && {
      evidence: async (access, value, signal) =>
        callHook(own, { path: [name, 'evidence'], access, signal }, (node) =>
          evidence(node, { value, signal }),
        ),
    }),
  };
}

function asJson(given: unknown): Json {
  return JSON.parse(JSON.stringify(given ?? null) ?? 'null') as Json;
}

const STATUS_MS = 1_000;

/** Calls `status` once more for a node that never answered, to see if the function is at fault. */
async function statusMistake(
  own: OwnSystem,
  { statuses, exits, access }: FailedStart,
): Promise<InputError | null> {
  const [silent] = [...statuses].find(([, status]) => status === null) ?? [];
  if (silent === undefined || exits.length > 0) return null;
  try {
    await statusOf(own, access(silent), Math.max(STATUS_MS, own.definition.statusTimeoutMs ?? 0));
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    const place = isSlip(error) ? own.placeOf(error) : null;
    if (place === null) return null;
    const message = `${place}: ${own.definition.name}: status() threw an error: ${messageOf(error)}`;
    return new InputError({ message, hint: 'correct this function', cause: error });
  }
}

function isReady({ ready }: SystemDefinition, statuses: readonly (StatusAnswer | null)[]): boolean {
  return ready === undefined ? !statuses.includes(null) : ready(statuses);
}

/** The hooks that were read from commands in YAML carry the notes on those commands. */
function notesOf({
  notes,
  definition: { nemeses = [], membership },
}: OwnSystem): readonly string[] {
  const hooks = [...nemeses.map(({ inject }) => inject), membership?.remove];
  return [
    ...notes,
    ...hooks.flatMap(
      (hook) => (hook as Partial<Pick<OwnSystem, 'notes'>> | undefined)?.notes ?? [],
    ),
  ];
}

/** The `packages` of a user's config are loaded by the user's code, so any version may work. */
function driversOf({ definition, source }: OwnSystem, workload?: string): readonly string[] {
  const ofSuite = source === null ? definition.packages : undefined;
  const ofClient = (definition.client as DriverUser | undefined)?.drivers?.(workload) ?? [];
  const ofGroups = groupStatuses(definition).flatMap(({ packages = [] }) => packages);
  return ofSuite ?? [...new Set([...ofClient, ...ofGroups])];
}
