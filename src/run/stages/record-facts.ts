// Lists the claims of a run, and records the facts by which src/verdict/audit checks them.

import { nemesisOf } from '../../../nemeses/index.ts';
import { isBuiltIn } from '../../../workloads/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { forcesFailover } from '../../faults/plan/rehearsal.ts';
import type { NodeAsk } from '../../faults/vocabulary/asks.ts';
import { someEvent } from '../../history/recorded-history.ts';
import type { NodeId } from '../../node/types.ts';
import type { Fact, NodeFact } from '../../results/facts.ts';
import type { ServiceResults } from '../../results/run.ts';
import type { Claim } from '../../system/claims.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { claimsOf, failoverClaim } from '../../system/list-claims.ts';
import { usedSettings } from '../clients/used-settings.ts';
import type { LiveRun } from '../live/live-run.ts';
import { coversSystem } from './fault-limits.ts';
import type { PreparedRun } from './prepare.ts';
import { isWhole } from './record-failovers.ts';

/** Call it when the cluster has stopped. */
export function claimsOfRun(
  run: PreparedRun,
  live: LiveRun,
  services: ServiceResults | undefined,
): readonly Claim[] {
  const { system, workload, nemeses } = run.dependencies;
  const { map, target } = live.topology;
  const isCovering = coversSystem(run, live);
  const nodes = isCovering ? (services?.all.filter(({ isNode }) => isNode) ?? []) : [];
  const expectsFailover =
    isCovering && system.recovery === undefined && run.spec.nodes > 1 && forcesFailover(nemeses);
  return [
    ...claimsOf(system, {
      nodes: nodes.map(({ name }) => name),
      options: run.spec.options,
      hasHomes: run.work.probes === undefined && !workload.needsNoClient,
      isWhole: isCovering && isWhole(run),
    }),
    ...run.claims,
    ...(isCovering && live.topology.found && live.faults.flatMap(powerCutsOf).length > 0
      ? [{ kind: 'power-loss', voters: votersOf(target) } as const]
      : []),
    // A bundled system has no opening that would explain a missing failover.
    ...(expectsFailover && live.reactions.failovers === 0
      ? [failoverClaim(system, target, map, { isRequired: false })]
      : []),
  ];
}

/** Call it when the cluster has stopped. */
export function factsOfRun(
  { spec, dependencies, facts, work }: PreparedRun,
  { clients, faults, recording, topology }: LiveRun,
  services: ServiceResults | undefined,
): readonly Fact[] {
  const { history } = recording.recorder;
  const { system, workload } = dependencies;
  const claims = system.declarations?.settings(spec.options) ?? [];
  const setting = system.declarations?.graceSetting;
  const isUnderFault = (time: number): boolean =>
    faults.some(({ injectedAt, healedAt }) => injectedAt <= time && time <= healedAt);
  const ofClientService = (node: NodeId): readonly NodeFact[] => {
    const { clientNodes } = clients.renewal;
    const holds = {
      requested: clients.requested.has(node),
      'had-client': someEvent(history, (op) => op.type === 'invoke' && op.node === node),
      'requested-under-fault':
        faults.length > 0 && someEvent(history, (op) => op.node === node && isUnderFault(op.time)),
      'few-clients': spec.concurrency < clientNodes.length,
      'custom-workload': !isBuiltIn(workload),
      witness: clients.homes.witnesses.includes(node),
    };
    const kinds = Object.keys(holds) as (keyof typeof holds)[];
    return kinds.flatMap((kind) => (holds[kind] ? { kind, node } : []));
  };
  return [
    ...facts,
    ...(claims.length > 0 && someEvent(history, (op) => op.type === 'ok')
      ? [usedSettings(claims, spec.workload, !workload.needsNoClient)]
      : []),
    ...(system.declarations?.claims ?? []).flatMap((claim) =>
      claim.kind === 'client-service' ? ofClientService(claim.node) : [],
    ),
    ...(services?.all ?? []).flatMap(({ name: node }): Fact | [] =>
      services?.withoutFault.includes(node) ? [] : { kind: 'targeted', node },
    ),
    ...(topology.found && faults.length > 0 && spec.rate && !work.probes && spec.script === null
      ? [{ kind: 'load', rate: spec.rate, members: topology.group.length } as const]
      : []),
    ...faults.flatMap((fault): Fact | [] => {
      const nodes = powerCutsOf(fault).flatMap(({ node, power }) => (power === 'lost' ? node : []));
      return topology.found && nodes.length > 0 ? { kind: 'unsynced-data-lost', nodes } : [];
    }),
    ...faults
      .flatMap(({ stops = [] }) => stops)
      .flatMap(({ node, killedAfterMs }): Fact | [] =>
        killedAfterMs === null ? [] : { kind: 'forced-stop', node, killedAfterMs, setting },
      ),
  ];
}

function powerCutsOf({
  kind,
  resolved,
  evidence,
}: FaultRecord): readonly Extract<NodeAsk, { power: unknown }>[] {
  const { nodes = [] } = nemesisOf(kind).asks(resolved);
  return evidence.effective ? nodes.filter((ask) => 'power' in ask) : [];
}
