// What a fault asks of a cluster, as data: how nodes, links, clocks and disks should be while it is
// on. Where several faults ask something of the same node or link, src/faults joins what they ask;
// no kind knows of the others.

import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../node/types.ts';
import type { ClockState } from '../../runtime/abilities/clocks.ts';
import type { DiskDamage, DiskState } from '../../runtime/abilities/disks.ts';
import type { HoldRule } from '../../runtime/abilities/holds.ts';
import type { LinkState } from '../../runtime/abilities/links.ts';
import type { OutsideCut } from '../../runtime/abilities/orchestrator.ts';
import type { PowerFate, UnsyncedFate } from '../../runtime/faults.ts';

/** What is absent is as it should be. */
export interface Asks {
  readonly nodes?: readonly NodeAsk[];
  readonly links?: readonly LinkAsk[];
  /** Cuts between pods and what is not a node. */
  readonly outside?: readonly OutsideCut[];
  readonly holds?: readonly HoldRule[];
  readonly clocks?: readonly ClockAsk[];
  readonly disks?: readonly DiskAsk[];
  /** CPU limits, in percent of one core. */
  readonly cpus?: readonly { readonly node: NodeId; readonly percent: number }[];
  readonly delays?: readonly DelayAsk[];
  readonly own?: readonly OwnAsk[];
}

export type NodeAsk =
  /** `stopped`: it was asked to end by itself. */
  | { readonly node: NodeId; readonly status: 'down' | 'stopped' | 'paused' }
  /** It is down, and loses its unsynced data once for each such object, even if it was down. */
  | {
      readonly node: NodeId;
      readonly status: 'down';
      readonly power: PowerFate;
      /** See `Disks.cutPower`. */
      readonly isSilent?: true;
    }
  /** It is ended, and its orchestrator may start it again at any time. */
  | { readonly node: NodeId; readonly status: 'down' | 'stopped'; readonly mayReturn: true }
  /** It is down. If it was running, the kernel kills it for lack of memory. */
  | { readonly node: NodeId; readonly status: 'down'; readonly outOfMemory: true }
  /** It is killed. If it then cannot start, the restart check reports a violation. */
  | { readonly node: NodeId; readonly status: 'down'; readonly mustRestart: true }
  /** It runs until it crashes in a sync, and is down from then on. */
  | {
      readonly node: NodeId;
      readonly status: 'doomed';
      readonly unsynced: UnsyncedFate;
      /** Which sync, counted from 1. Default: the next one. */
      readonly sync?: number;
    };

export type LinkAsk = Pick<LinkState, 'from' | 'to'> & Partial<LinkState>;

export type ClockAsk = Partial<ClockState> & { readonly node: NodeId };

export type DiskAsk = DiskState & { readonly node: NodeId };

/** See `TraceRule`. */
export interface DelayAsk {
  readonly node: NodeId;
  readonly functions: readonly string[];
  readonly delayMs: number;
  readonly repeat?: boolean;
}

/** What the system's own definition is to do to a node, and to undo. */
export interface OwnAsk {
  readonly node: NodeId;
  readonly name: string;
  readonly value: Json;
}

/** What is done once, right after a fault was injected, and stays. */
export type Deed =
  | { readonly type: 'damage'; readonly node: NodeId; readonly damage: DiskDamage }
  /** See `Servers.relocate`. The fault must keep the node down. */
  | { readonly type: 'relocate'; readonly node: NodeId }
  /** See `Orchestrator.rollOut`. */
  | { readonly type: 'roll-out'; readonly nodes: readonly NodeId[] };

export function nodesOfDeed(deed: Deed): readonly NodeId[] {
  return 'nodes' in deed ? deed.nodes : [deed.node];
}

/**
 * What a fault changes by itself while it is on. Its beats follow each other, round after round,
 * until it is healed.
 */
export interface Rhythm {
  /**
   * What the times of beats count from: the start of the round (for the first that is the
   * injection), so that what is done at one does not put off the next; or the end of the beat
   * before, so that each lasts at least so long.
   */
  readonly counts: 'from the round' | 'from the beat before';
  readonly beats: readonly Beat[];
}

export interface Beat {
  /** Milliseconds. */
  readonly at: number;
  /** What the fault asks from then on. */
  readonly asks: Asks;
}

/** The nodes of which anything is asked, but for their links; one may come several times. */
export function nodesIn({ nodes, clocks, disks, cpus, delays, own }: Asks): NodeId[] {
  const named: NodeId[] = [];
  for (const asked of [nodes, clocks, disks, cpus, delays, own])
    asked?.forEach(({ node }) => void named.push(node));
  return named;
}
