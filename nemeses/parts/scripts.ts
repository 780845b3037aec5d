// What scripted nemeses share: ways to keep nodes away, and plans that are lists of steps.

import type { JsonObject } from '../../src/base/json.ts';
import type { Asks, LinkAsk } from '../../src/faults/vocabulary/asks.ts';
import type { EvidenceCollector } from '../../src/faults/vocabulary/evidence.ts';
import type { ScriptContext } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import { askOf, linksFrom } from './links.ts';

/** Each is the name of the nemesis that has the same effect. */
export const ABSENCES = ['partition', 'pause', 'kill'] as const;
export type Absence = (typeof ABSENCES)[number];

/** A script needs many steps in a row, so one fault covers most of a run. */
export const SCRIPT_DURATION_MS = { minimum: 15_000, maximum: 40_000 };

export const millisecondsSchema: JsonObject = { type: 'integer', minimum: 0, maximum: 600_000 };

export function without(nodes: readonly NodeId[], others: readonly NodeId[]): NodeId[] {
  return nodes.filter((node) => !others.includes(node));
}

/** Cuts each link whose ends share no group. */
export function cutsBetween(
  groups: readonly (readonly NodeId[])[],
  nodes: readonly NodeId[],
): readonly LinkAsk[] {
  const links = linksFrom(nodes, nodes).filter(
    ({ from, to }) => !groups.some((group) => group.includes(from) && group.includes(to)),
  );
  return askOf(links, { cut: true });
}

/** Paused nodes are cut off too, or they would find the missed messages when they resume. */
export function keepAway(away: readonly NodeId[], how: Absence, context: ScriptContext): Asks {
  if (how === 'kill' || !context.tolerates(how) || !context.tolerates('partition')) {
    return { nodes: away.map((node) => ({ node, status: 'down' })) };
  }
  const { nodes } = context.cluster;
  return {
    links: cutsBetween([away, without(nodes, away)], nodes),
    nodes: how === 'pause' ? away.map((node) => ({ node, status: 'paused' })) : [],
  };
}

export async function leadersOf(context: ScriptContext): Promise<readonly NodeId[]> {
  const nodes = context.nodes();
  const claims = await Promise.all(nodes.map((node) => context.claimOf(node)));
  return nodes.filter((_, at) => claims[at] !== null);
}

export function objectSchema(required: JsonObject, optional: JsonObject = {}): JsonObject {
  return {
    type: 'object',
    required: Object.keys(required),
    properties: { ...required, ...optional },
    additionalProperties: false,
  };
}

/** For shrinking: the first half, then each step left out, then all steps with a plain field. */
export function simplerSteps<Step extends object>(
  steps: readonly Step[],
  plain: Partial<Step>,
): readonly (readonly Step[])[] {
  const half = steps.length > 2 ? [steps.slice(0, Math.ceil(steps.length / 2))] : [];
  const fewer = steps.length > 1 ? steps.map((_, at) => steps.toSpliced(at, 1)) : [];
  const plainer = (Object.keys(plain) as (keyof Step)[])
    .filter((field) => steps.some((step) => step[field] !== plain[field]))
    .map((field) => steps.map((step) => ({ ...step, [field]: plain[field] })));
  return [...half, ...fewer, ...plainer];
}

/** A script measures as it goes, and is healed on time even if it has had no effect. */
export function scriptEvidence(conclude: () => Evidence): EvidenceCollector {
  return {
    before: async () => undefined,
    during: async () => undefined,
    endTells: () => true,
    async conclude() {
      const evidence = conclude();
      return evidence.effective ? evidence : { ...evidence, missed: true };
    },
  };
}
