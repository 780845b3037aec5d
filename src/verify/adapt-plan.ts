// Rewrites the node names of a plan for a group that has gained or lost members. It reads the two forms
// in which any fault names several nodes: a list `nodes`, and a list of links.

import { scenarioOf } from '../../nemeses/index.ts';
import type { FaultPlan, Link, PlannedFault } from '../runtime/faults.ts';

type Nodes = readonly Link['from'][];

/** Their values are never nodes, even if a node has such a name as `s1` or `leader`. */
const LABELS: readonly string[] = ['id', 'kind', 'name', 'select', 'shape', 'role', 'on', 'heal'];

/** The targets and shapes that may stand for one node, however large the group is. */
const ONE_NODE: readonly unknown[] = [
  ...['one', 'leader', 'follower', 'there', 'role', 'named'],
  ...['one-node', 'one-way'],
];

export interface Members {
  readonly before: Nodes;
  readonly after: Nodes;
}

export interface AdaptedPlan {
  /** A list of all members, or of all but one, has the new members and lacks the removed ones. */
  readonly plan: FaultPlan;
  /** The members that the plan treats differently from the others. */
  readonly singled: Nodes;
}

export function adaptPlan(plan: FaultPlan, { before, after }: Members): AdaptedPlan {
  const singled = new Set<string>();
  const added = after.filter((node) => !before.includes(node));
  const single = (nodes: Nodes): void => {
    for (const node of nodes) if (before.includes(node) || added.includes(node)) singled.add(node);
  };
  const adaptNodes = (nodes: Nodes): Nodes => {
    const omitted = before.filter((node) => !nodes.includes(node));
    // In a group of one or two, a single node would also be "all" or "all others".
    const isCollective = omitted.length <= 1 && before.length - omitted.length > 1;
    single(isCollective ? [...omitted, ...nodes.filter((node) => added.includes(node))] : nodes);
    if (!isCollective) return nodes;
    const kept = nodes.filter((node) => after.includes(node) || !before.includes(node));
    return [...new Set([...kept, ...added])];
  };
  const adaptLinks = (links: readonly Link[]): readonly Link[] => {
    const adapted = fansOf(links).flatMap(([sources, targets]) => {
      const ends = adaptNodes(targets);
      return adaptNodes(sources).flatMap((from) => ends.map((to) => ({ from, to })));
    });
    return adapted.filter(({ from, to }) => from !== to);
  };
  const adapt = (value: unknown, field?: string): unknown => {
    if (typeof value === 'string' && !LABELS.includes(field ?? '')) single([value]);
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, each]) => [key, adapt(each, key)]),
      );
    if (field === 'nodes') return adaptNodes(value);
    return value.every(isLink) ? adaptLinks(value) : value.map((each) => adapt(each));
  };
  return {
    plan: before.length === 0 ? plan : (adapt(plan) as FaultPlan),
    singled: [...singled].sort(),
  };
}

/** How a fault selects its nodes, such as `leader` or `halves`. */
export function selectorOf({ targets, params }: PlannedFault): string | undefined {
  const { shape } = (params ?? {}) as { readonly shape?: unknown };
  return targets?.select ?? (typeof shape === 'string' ? shape : undefined);
}

/**
 * How many single nodes the plan may select without naming them. Two are a majority of three nodes, but
 * not of five. The roles of a scenario grow with the group, except for `follower`.
 */
export function selectedSingly(plan: FaultPlan): number {
  const counts = plan.map((fault) => {
    const steps = scenarioOf(fault)?.steps;
    if (steps === undefined) return Number(ONE_NODE.includes(selectorOf(fault)));
    const roles = new Set(steps.flatMap((step) => ('inject' in step ? step.on : [])));
    return roles.has('follower') && roles.has('leader') ? 2 : 0;
  });
  return counts.reduce((sum, each) => sum + each, 0);
}

/** Those of `nodes` that the plan names anywhere. */
export function namesIn(plan: FaultPlan, nodes: Nodes): Nodes {
  const texts = new Set<unknown>();
  JSON.stringify(plan, (field, value) => {
    if (!LABELS.includes(field)) texts.add(value);
    return value;
  });
  return nodes.filter((node) => texts.has(node));
}

/** Groups the senders that have the same receivers. Isolating a node gives two such fans. */
function fansOf(links: readonly Link[]): readonly (readonly [sources: Nodes, targets: Nodes])[] {
  const fans: [string[], Nodes][] = [];
  for (const source of new Set(links.map(({ from }) => from))) {
    const targets = links.flatMap(({ from, to }) => (from === source ? to : [])).sort();
    const fan = fans.find(([, each]) => each.join() === targets.join());
    if (fan === undefined) fans.push([[source], targets]);
    else fan[0].push(source);
  }
  return fans;
}

/** A link with further fields, such as a port, is no plain pair of nodes. */
function isLink(value: unknown): value is Link {
  return (
    Object.keys(value ?? {})
      .sort()
      .join() === 'from,to'
  );
}
