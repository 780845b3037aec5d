// What the faults that are on ask for, joined: how each node, link, clock and disk should be. These
// rules are about what a cluster has, not about kinds of faults. Down wins over paused, cuts win,
// delays and offsets add up, rates multiply, and of the rest the worst counts.

import type { NodeId } from '../node/types.ts';
import type { ClockState } from '../runtime/abilities/clocks.ts';
import type { DiskState } from '../runtime/abilities/disks.ts';
import type { TraceRule } from '../runtime/abilities/functions.ts';
import type { LinkState } from '../runtime/abilities/links.ts';
import type { OutsideCut, OutsideReach } from '../runtime/abilities/orchestrator.ts';
import type { Link, UnsyncedFate } from '../runtime/faults.ts';
import type { Asks, DelayAsk, LinkAsk, NodeAsk } from './vocabulary/asks.ts';

/**
 * The status a node should have; `doomed`: it runs up to its next sync, and is down from then on.
 */
export type WantedStatus = 'running' | NodeAsk['status'];

const WIDTHS: Readonly<Record<OutsideReach, number>> = {
  'api-server': 0,
  'all-but-probes': 1,
  all: 2,
};

export const RIGHT_CLOCK: ClockState = { offsetMs: 0, ratePpm: 1_000_000 };

/** The status a node should have. Down wins over paused: a dead process cannot be paused. */
export function statusOf(node: NodeId, all: readonly Asks[]): WantedStatus {
  const asked = asksOf(node, all, 'nodes').map(({ status }) => status);
  if (asked.includes('down')) return 'down';
  if (asked.includes('stopped')) return 'stopped';
  if (asked.includes('paused')) return 'paused';
  return asked.includes('doomed') ? 'doomed' : 'running';
}

/** How a doomed node crashes. If several faults request that, the first one decides. */
export function crashOf(
  node: NodeId,
  all: readonly Asks[],
): { readonly unsynced: UnsyncedFate; readonly sync?: number } {
  for (const ask of asksOf(node, all, 'nodes')) if (ask.status === 'doomed') return ask;
  return { unsynced: 'lost' };
}

export function runsOutOfMemory(node: NodeId, all: readonly Asks[]): boolean {
  return asksOf(node, all, 'nodes').some((ask) => 'outOfMemory' in ask);
}

/** Whether every fault that ends a node leaves its return to the orchestrator. */
export function mayReturn(node: NodeId, all: readonly Asks[]): boolean {
  const ending = asksOf(node, all, 'nodes').filter(({ status }) => status !== 'paused');
  return ending.length > 0 && ending.every((ask) => 'mayReturn' in ask);
}

/** The widest cut of each node that has any, in a stable order. */
export function outsideCutsOf(all: readonly Asks[]): readonly OutsideCut[] {
  const width = ({ reach }: OutsideCut): number => WIDTHS[reach];
  const cuts = all.flatMap(({ outside = [] }) => outside).toSorted((a, b) => width(a) - width(b));
  const widest = new Map(cuts.map((cut) => [cut.node, cut]));
  return [...widest.keys()].sort().map((node) => widest.get(node) as OutsideCut);
}

export function checksRestart(node: NodeId, all: readonly Asks[]): boolean {
  return asksOf(node, all, 'nodes').some((ask) => 'mustRestart' in ask);
}

export type PowerAsk = Extract<NodeAsk, { readonly power: unknown }>;

/** The power losses that hold a node down. */
export function powerLossesOf(node: NodeId, all: readonly Asks[]): readonly PowerAsk[] {
  return asksOf(node, all, 'nodes').filter((ask) => 'power' in ask);
}

/** How a node's disk should misbehave. Overlapping faults apply to the union of their files. */
export function diskOf(node: NodeId, all: readonly Asks[]): DiskState {
  const disk: Changing<DiskState> = {};
  const asks = asksOf(node, all, 'disks');
  for (const ask of asks) {
    join(disk, 'syncDelayMs', ask.syncDelayMs, Math.max);
    join(disk, 'syncFailPercent', ask.syncFailPercent, Math.max);
    join(disk, 'syncLiePercent', ask.syncLiePercent, Math.max);
    join(disk, 'readFailPercent', ask.readFailPercent, Math.max);
    join(disk, 'writeFailPercent', ask.writeFailPercent, Math.max);
    if (ask.dropsPages === true) disk.dropsPages = true;
    if (ask.mayExit === true) disk.mayExit = true;
    if (ask.full === true) disk.full = true;
    if (ask.lastCopy === true) disk.lastCopy = true;
  }
  if (asks.length > 0 && asks.every(({ files }) => files !== undefined)) {
    disk.files = [...new Set(asks.flatMap(({ files = [] }) => files))];
  }
  return disk;
}

/**
 * How a node's clock should be wrong: offsets add up, and rates multiply, so that no clock runs
 * backwards.
 */
export function clockOf(node: NodeId, all: readonly Asks[]): ClockState {
  let { offsetMs, ratePpm } = RIGHT_CLOCK;
  for (const ask of asksOf(node, all, 'clocks')) {
    offsetMs += ask.offsetMs ?? 0;
    if (ask.ratePpm !== undefined) {
      ratePpm = Math.round((ratePpm * ask.ratePpm) / RIGHT_CLOCK.ratePpm);
    }
  }
  return { offsetMs, ratePpm };
}

export function delaysOf(node: NodeId, all: readonly Asks[]): readonly DelayAsk[] {
  return asksOf(node, all, 'delays');
}

/** A function that several faults name gets the longest of their delays. */
export function traceRuleOf(delays: readonly DelayAsk[]): TraceRule | null {
  const longest = new Map<string, number>();
  for (const { functions, delayMs } of delays) {
    for (const name of functions) longest.set(name, Math.max(delayMs, longest.get(name) ?? 0));
  }
  const repeating = new Set(delays.flatMap(({ functions, repeat }) => (repeat ? functions : [])));
  const functions = [...longest].map(([name, delayMs]) => ({
    name,
    delayMs,
    ...(repeating.has(name) && { repeat: true }),
  }));
  return functions.length === 0 ? null : { type: 'delay', functions };
}

/** The state of every link that is not clear, in a stable order. */
export function linksOf(all: readonly Asks[]): readonly LinkState[] {
  const states = new Map<string, LinkState>();
  for (const ask of all.flatMap(({ links = [] }) => links)) {
    const { from, to } = ask;
    const key = `${from}>${to}`;
    const link = states.get(key) ?? { from, to, cut: false, lossPercent: 0 };
    worsen(link, ask);
    states.set(key, link);
  }
  return [...states.keys()].sort().map((key) => states.get(key) as LinkState);
}

/** Whether these asks bring any of this about on a link. */
export function isStopped(
  link: Link,
  all: readonly Asks[],
  ...ways: readonly ('cut' | 'clogged')[]
): boolean {
  return isAsked(link, all, (ask) => ways.some((way) => ask[way] === true));
}

/** Whether any of them has a link lose some of its messages. */
export function isLossy(link: Link, all: readonly Asks[]): boolean {
  return isAsked(link, all, ({ lossPercent = 0 }) => lossPercent > 0);
}

function isAsked({ from, to }: Link, all: readonly Asks[], is: (ask: LinkAsk) => boolean): boolean {
  const fits = (ask: LinkAsk): boolean => ask.from === from && ask.to === to && is(ask);
  return all.some(({ links = [] }) => links.some(fits));
}

function worsen(link: Changing<LinkState>, ask: LinkAsk): void {
  link.cut ||= ask.cut === true;
  link.lossPercent = Math.max(link.lossPercent, ask.lossPercent ?? 0);
  join(link, 'delayMs', ask.delayMs, sum);
  join(link, 'jitterMs', ask.jitterMs, sum);
  join(link, 'bytesPerSecond', ask.bytesPerSecond, Math.min);
  if (ask.clogged === true) link.clogged = true;
  join(link, 'resetEveryMs', ask.resetEveryMs, Math.min);
  join(link, 'duplicatePercent', ask.duplicatePercent, Math.max);
  join(link, 'reorderPercent', ask.reorderPercent, Math.max);
  if (ask.exchanges !== undefined) link.exchanges = [...(link.exchanges ?? []), ...ask.exchanges];
}

/** What all ask of one node, in their order. */
function asksOf<K extends 'nodes' | 'clocks' | 'disks' | 'delays'>(
  node: NodeId,
  all: readonly Asks[],
  what: K,
): NonNullable<Asks[K]>[number][] {
  const own: NonNullable<Asks[K]>[number][] = [];
  for (const asks of all) for (const ask of asks[what] ?? []) if (ask.node === node) own.push(ask);
  return own;
}

type Changing<State> = { -readonly [Field in keyof State]: State[Field] };

/** Joins what is asked into one field of a state, which stays absent as long as nobody asks. */
function join<Field extends string>(
  state: { [field in Field]?: number | undefined },
  field: Field,
  asked: number | undefined,
  rule: (one: number, other: number) => number,
): void {
  if (asked === undefined) return;
  const before = state[field];
  state[field] = before === undefined ? asked : rule(before, asked);
}

function sum(one: number, other: number): number {
  return one + other;
}
