// The ordinary fault for each `inject` step of a scenario.

import type { ChurnRound, SyncCrash } from '../../src/faults/vocabulary/churn.ts';
import type { Nemesis } from '../../src/faults/vocabulary/nemesis.ts';
import type { ScenarioParams, StepFault } from '../../src/faults/vocabulary/scenario.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { FaultFields, Link, ResolvedFault } from '../../src/runtime/faults.ts';
import { clock } from '../clock/clock.ts';
import { disk } from '../disk/disk.ts';
import type { DiskTrouble } from '../disk/trouble.ts';
import { kill } from '../kill.ts';
import { killAtSync } from '../kill-at-sync/kill-at-sync.ts';
import { membership } from '../membership/membership.ts';
import type { PacketEffect } from '../packet/effect.ts';
import { packet } from '../packet/packet.ts';
import { cutBetween, cutOneWay } from '../partition/grudges.ts';
import { partition } from '../partition/partition.ts';
import { pause } from '../pause.ts';
import { type PodFault, pod } from '../pod/pod.ts';
import { power } from '../power/power.ts';
import { restart } from '../restart.ts';
import { upgrade } from '../upgrade/upgrade.ts';

type Nodes = readonly NodeId[];

export interface StepFaultRecord {
  readonly nemesis: Nemesis;
  fields(nodes: Nodes, peers: Nodes, lengthMs?: number, crash?: SyncCrash): FaultFields;
  /** It acts on the links to `peers`. */
  readonly hasPeers?: true;
  /** The fields for pods, which also lose what is not a node if a step names no peers. */
  withOutside?(nodes: Nodes, peers: Nodes): FaultFields;
  /** It exists only for pods, so no other runtime reports it as missing. */
  readonly needsPods?: true;
  /** The orchestrator may restart its targets before it is healed. */
  readonly mayReturn?: true;
  /** It slows something down by `lengthMs`. */
  readonly hasLength?: true;
  /** Whether its targets cannot serve while it is active. */
  readonly disables: boolean;
  /** It ends the processes of its targets, so a burst of load precedes it. */
  readonly stops?: true;
  /** It needs Ordeal's file system, and misses a server that does not use it in time. */
  readonly needsStorage?: true;
  /** A correct cluster may elect no new leader during it. */
  readonly mayPreventFailover?: true;
  /** It changes its cluster for good, or needs a cluster that is set up for it. */
  readonly needsOwnCluster?: true;
  /** It removes a node's data, and with it the evidence of any earlier scenario on that cluster. */
  readonly discardsCopy?: true;
  /** A config declares it apart from its nemesis, whose other faults do not depend on it. */
  readonly isOptIn?: true;
  /** It only arms its targets, which crash later. */
  readonly awaitsCrash?: true;
  /** Only churn injects it, and does without it if necessary. A config permits it with this other fault. */
  readonly variantOf?: StepFault;
}

/** Longer than any lease or election timeout. */
const CLOCK_JUMP_MS = 600_000;
/** Most exchanges of a few messages then lose one, but a connection still makes progress. */
const LOSS_PERCENT = 25;

function cut(links: (nodes: Nodes, peers: Nodes) => readonly Link[]): StepFaultRecord {
  return {
    nemesis: partition,
    fields: (nodes, peers) => ({ params: { shape: 'links', cut: links(nodes, peers) } }),
    withOutside: (nodes, peers) => ({
      params: { shape: 'links', cut: links(nodes, peers), outside: { nodes } },
    }),
    hasPeers: true,
    disables: true,
  };
}

function aimed(nemesis: Nemesis, params?: object): StepFaultRecord {
  return {
    nemesis,
    fields: (nodes) => ({ targets: { select: 'nodes', nodes }, ...(params && { params }) }),
    disables: true,
  };
}

function onPods(type: PodFault): StepFaultRecord {
  return { ...aimed(pod, { type }), needsPods: true };
}

const besideService = { disables: false, needsOwnCluster: true } as const;

export const stepFaultRecords: Readonly<Record<StepFault, StepFaultRecord>> = {
  isolate: cut(cutBetween),
  'cut-outbound': { ...cut(cutOneWay), mayPreventFailover: true },
  'cut-inbound': { ...cut((nodes, peers) => cutOneWay(peers, nodes)), mayPreventFailover: true },
  kill: { ...aimed(kill), stops: true },
  pause: aimed(pause),
  power: { ...aimed(power, { unsynced: 'lost' }), stops: true, needsStorage: true },
  'clock-ahead': { ...aimed(clock, { type: 'jump', offsetMs: CLOCK_JUMP_MS }), ...besideService },
  'clock-back': { ...aimed(clock, { type: 'jump', offsetMs: -CLOCK_JUMP_MS }), ...besideService },
  wipe: {
    ...aimed(disk, { type: 'wipe' }),
    stops: true,
    needsOwnCluster: true,
    discardsCopy: true,
  },
  'add-node': {
    nemesis: membership,
    fields: () => ({ params: { change: 'add' } }),
    ...besideService,
    mayPreventFailover: true,
  },
  'remove-node': {
    ...aimed(membership, { change: 'remove' }),
    ...besideService,
    discardsCopy: true,
    mayPreventFailover: true,
  },
  'rejoin-node': {
    ...aimed(membership, { change: 'rejoin' }),
    ...besideService,
    discardsCopy: true,
    mayPreventFailover: true,
    needsStorage: true,
    isOptIn: true,
  },
  stop: { ...aimed(restart), stops: true },
  'stall-disk': {
    nemesis: disk,
    fields: (nodes, _, syncDelayMs = 1) => ({
      targets: { select: 'nodes', nodes },
      params: { type: 'slow', syncDelayMs, mayExit: true },
    }),
    hasLength: true,
    needsStorage: true,
    disables: false,
    mayPreventFailover: true,
  },
  delay: {
    nemesis: packet,
    fields: (nodes, peers, delayMs = 1) => ({
      targets: { select: 'nodes', nodes },
      params: {
        direction: 'out',
        peers: { select: 'nodes', nodes: peers },
        effect: { type: 'delay', delayMs, jitterMs: 0 },
      },
    }),
    hasPeers: true,
    hasLength: true,
    disables: true,
    mayPreventFailover: true,
    // Without netem, all connections of its cluster go through the relay.
    needsOwnCluster: true,
  },
  upgrade: {
    nemesis: upgrade,
    fields: () => ({ params: {} }),
    ...besideService,
    mayPreventFailover: true,
  },
  'crash-in-sync': {
    nemesis: killAtSync,
    fields: (nodes, _peers, _lengthMs, { sync, unsynced = 'lost' } = {}) => ({
      targets: { select: 'nodes', nodes },
      params: { unsynced, ...(sync !== undefined && { sync }) },
    }),
    disables: true,
    stops: true,
    needsStorage: true,
    awaitsCrash: true,
    variantOf: 'power',
  },
  'lose-packets': {
    nemesis: packet,
    fields: (nodes, peers) => ({
      targets: { select: 'nodes', nodes },
      params: {
        direction: 'out',
        peers: { select: 'nodes', nodes: peers },
        effect: { type: 'loss', percent: LOSS_PERCENT },
      },
    }),
    hasPeers: true,
    disables: false,
    mayPreventFailover: true,
    variantOf: 'delay',
  },
  'isolate-fully': {
    nemesis: partition,
    fields: (nodes, peers) => ({
      params: { shape: 'links', cut: cutBetween(nodes, peers), outside: { nodes, probes: true } },
    }),
    hasPeers: true,
    disables: true,
    needsPods: true,
  },
  'cut-api': { ...onPods('api-outage'), disables: false, mayPreventFailover: true },
  crash: { ...onPods('crash'), stops: true, mayReturn: true },
  delete: { ...onPods('delete'), stops: true, mayReturn: true },
  rollout: { ...onPods('rollout'), disables: false },
};

export function isStall({ trouble }: ResolvedFault): boolean {
  return (trouble as DiskTrouble | undefined)?.type === 'slow';
}

export function isLossy({ effect }: ResolvedFault): boolean {
  return (effect as PacketEffect | undefined)?.type === 'loss';
}

/** The faults that a scenario may inject, in order. */
export function faultsIn({ steps, trigger }: ScenarioParams): readonly StepFault[] {
  return [...steps, ...(trigger ? [trigger, ...(trigger.steps ?? [])] : [])].flatMap(
    (step): StepFault | readonly StepFault[] => {
      if ('inject' in step) return step.inject;
      if ('round' in step) return faultsOfRound(step.round);
      if ('promote' in step) return 'isolate';
      return 'await' in step && step.restart ? 'kill' : [];
    },
  );
}

function faultsOfRound(round: ChurnRound): readonly StepFault[] {
  const { followerCrashes = [], stall, voterCrash, leave, slowSyncs, lossy } = round;
  const faults: readonly (StepFault | false | undefined)[] = [
    ...followerCrashes.map(({ inject }) => inject),
    stall && 'stall-disk',
    voterCrash?.inject,
    leave?.inject,
    slowSyncs !== undefined && 'stall-disk',
    lossy && 'lose-packets',
  ];
  return faults.flatMap((name) => name || []);
}

/** The custom nemeses that a scenario may run. */
export function transfersIn({ steps, trigger }: ScenarioParams): readonly string[] {
  return [...steps, ...(trigger?.steps ?? [])].flatMap((step) => {
    if ('round' in step) return step.round.transfer ?? [];
    return 'transfer' in step ? step.transfer : [];
  });
}

/** The fields of a fault whose targets are not known yet. */
export function unaimedFields(name: StepFault): FaultFields {
  const { targets, ...fields } = stepFaultRecords[name].fields([], []);
  return { ...fields, ...(targets && { targets: { select: 'one' } }) };
}
