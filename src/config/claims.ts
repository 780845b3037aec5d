// The claims that each field of a config makes. The table is typed over all fields, so a new one does
// not compile until it has claims, or says how else a test accounts for it.

import type { JsonObject } from '../base/json.ts';
import { clientNodesOf, nodesWithClients } from '../clients/client-nodes.ts';
import { settled } from '../clients/options.ts';
import type { ReadyClientMaker } from '../clients/ready/ready-client.ts';
import type { NodeId } from '../node/types.ts';
import type { Claim, Declarations, SettingClaim } from '../system/claims.ts';
import { usualNodes } from '../system/node-names.ts';
import { factsOfClient } from './compose/recognize/servers.ts';
import type { ClusterDefinition, ServedDefinition } from './definition.ts';
import { CLUSTER } from './groups/declared.ts';
import { isExternal, type OwnSystem } from './own.ts';

type Field = keyof ClusterDefinition | keyof ServedDefinition<string>;
type Row = ((own: OwnSystem) => readonly Claim[]) | string;

const NO_EFFECT = 'it does not affect what is tested';
const START = 'a cluster does not start unless it works';
const FAILOVER = 'the failover claims, which also need the map of a run';
const SETTINGS = 'the setting claims, which also need the options of a run';
const GUARANTEE = 'a workload that does not check it reports a gap';
const NEMESIS = 'each fault needs evidence, and a nemesis without a fault is a gap';
const CHECKED = 'a checker enforces it, and one that had nothing to check is reported';
const TOPOLOGY = 'a run compares it with the reported roles and the writes';

const rows: Readonly<Record<Field, Row>> = {
  node: ({ unlisted = [] }) => unlisted,
  clientServices,
  nodes: 'the member claims, which also need the request',
  groups: 'the member and failover claims, which also need the map of a run',
  client: SETTINGS,
  workloads: 'a workload needs successful operations',
  gateWorkloads: 'a complete gate needs a checked scenario with each',
  automaticFailover: FAILOVER,
  failoverWithin: FAILOVER,
  failureDetectors: 'a run records each timeout that it shortened, and each refusal',
  progress: FAILOVER,
  progressCore: FAILOVER,
  afterOutage: FAILOVER,
  topology: TOPOLOGY,
  roles: TOPOLOGY,
  leaderRole: TOPOLOGY,
  status: TOPOLOGY,
  consistency: GUARANTEE,
  bufferedWrites: GUARANTEE,
  negativeBalances: GUARANTEE,
  atLeastOnce: GUARANTEE,
  maxStaleness: GUARANTEE,
  maxVersionsBehind: GUARANTEE,
  availability: GUARANTEE,
  liveness: GUARANTEE,
  usualNemeses: NEMESIS,
  nemeses: NEMESIS,
  membership: `${NEMESIS}; so is \`rejoin\` in a gate without its scenario`,
  versions: NEMESIS,
  clock: NEMESIS,
  disks: 'a storage fault that missed the data is a reason or a gap',
  moments: 'a moment that did not occur is a gap',
  maintenance: 'a command that failed is a gap',
  copies: 'a copy that was not read is a gap',
  invariants: CHECKED,
  recoverWithin: CHECKED,
  panics: CHECKED,
  packages: START,
  ready: START,
  setup: START,
  afterStart: START,
  startWithin: START,
  statusTimeoutMs: START,
  http: START,
  stubs: START,
  application: 'it selects the defaults, which the result prints',
  load: 'it selects the defaults, which the result prints',
  faultSchedule: 'it selects the defaults, which the result prints',
  restartPolicy: 'each crash is recorded with its restart',
  options: SETTINGS,
  bugs: 'they apply only if a command names them',
  findings: 'they apply only if a command names them',
  name: NO_EFFECT,
  summary: NO_EFFECT,
  metrics: NO_EFFECT,
  alerts: NO_EFFECT,
};

export function declarationsOf(own: OwnSystem): Declarations {
  const { definition } = own;
  const promising = [
    (definition[CLUSTER]?.groups ?? [definition]).some((each) => each.automaticFailover) &&
      'automaticFailover',
    definition.failoverWithin !== undefined && 'failoverWithin',
    (definition.progressCore ?? definition.progress) === 'majority' && 'majority',
  ].find(Boolean);
  return {
    claims: Object.values(rows).flatMap((row) => (typeof row === 'string' ? [] : row(own))),
    settings: (options) => clientSettings(own, options),
    graceSetting: graceSettingOf(own),
    failoverPlace: promising ? own.placeOfField(definition.name, promising) : undefined,
  };
}

function clientSettings(own: OwnSystem, options: JsonObject): readonly SettingClaim[] {
  const { definition, placeOfField } = own;
  const { statedSettings } = (definition.client ?? {}) as Partial<ReadyClientMaker>;
  const declared = (definition.options ?? []).flatMap(({ name, workloads }): SettingClaim | [] =>
    workloads && name in options ? { kind: 'client-setting', name, isOption: true, workloads } : [],
  );
  const ofClient = (statedSettings?.(options, settled(definition, {})) ?? [])
    .filter(({ name, isOption }) => !isOption || declared.every((each) => each.name !== name))
    .map((claim) =>
      claim.isOption || claim.place !== undefined
        ? claim
        : { ...claim, place: placeOfField(definition.name, 'client', claim.name) },
    );
  return [...ofClient, ...declared];
}

function graceSettingOf({ definition, file }: OwnSystem): string {
  if ('compose' in definition.node) return 'stop_grace_period';
  if (isExternal(definition)) return 'terminationGracePeriodSeconds';
  return /\.ya?ml$/.test(file.path) ? 'node.stopGracePeriod' : 'stop.graceMs';
}

/** Without `clientServices`, the nodes that get no clients only because they may be workers. */
function possibleMembers(own: OwnSystem): readonly Claim[] {
  if (own.isSameKind === undefined) return [];
  const nodes = usualNodes(own.nodes);
  const usable = clientNodesOf(own, nodes, {});
  const [first] = usable;
  return nodesWithClients(own, nodes)
    .filter((node) => first && !usable.includes(node) && own.shapeOf(node, nodes).ports.length > 0)
    .filter((node) => own.isSameKind?.(first as NodeId, node, true))
    .map((node) => ({ kind: 'client-service', node, takesClients: false, isImplied: true }));
}

/** A ready client sends them no operation. `init` lists Sentinels so that the client can check them. */
function electorsOfReadyClient({ definition }: OwnSystem): readonly NodeId[] {
  const groups = factsOfClient(definition.client) ? (definition[CLUSTER]?.groups ?? []) : [];
  return groups.flatMap(({ name, nodes }) =>
    groups.some(({ electedBy }) => electedBy === name) ? nodes : [],
  );
}

function clientServices(own: OwnSystem): readonly Claim[] {
  const { name, [CLUSTER]: cluster } = own.definition;
  const nodes = usualNodes(own.nodes);
  const listed = own.clientNodes ?? (Array.isArray(cluster?.clients) ? cluster.clients : []);
  if (listed.length === 0) return possibleMembers(own);
  const place = own.placeOfField(name, 'clientServices');
  const usable = clientNodesOf(own, nodes, {});
  const electors = electorsOfReadyClient(own);
  return nodes
    .filter((node) => listed.includes(node) && (usable.includes(node) || !electors.includes(node)))
    .map((node) => ({ kind: 'client-service', node, takesClients: usable.includes(node), place }));
}
