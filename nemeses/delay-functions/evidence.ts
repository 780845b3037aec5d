// The evidence of delayed functions: the holds that the tracer reported.

import { OVER } from '../../src/base/clock.ts';
import { formatDuration } from '../../src/base/duration.ts';
import { count } from '../../src/base/text.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { EvidenceCollector, EvidenceContext } from '../../src/faults/vocabulary/evidence.ts';
import type { NodeId } from '../../src/node/types.ts';
import { isFunctionNamed } from '../../src/runtime/abilities/function-names.ts';
import type { FunctionHit, TraceStatus } from '../../src/runtime/abilities/functions.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import { nodesText } from '../parts/words.ts';

export interface Delay {
  readonly nodes: readonly NodeId[];
  readonly functions: readonly string[];
  readonly delayMs: number;
  readonly repeat?: boolean;
}

type Hold = FunctionHit & { readonly node: NodeId };
type NodeStatus = TraceStatus & { readonly node: NodeId };

/** Full names are long, and a summary must fit a line or two. */
const NAMES_SHOWN = 3;

export function functionsText(names: readonly string[]): string {
  const more = names.length - NAMES_SHOWN;
  return `${names.slice(0, NAMES_SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

export function delayEvidence(
  delay: Delay,
  { cluster, mechanism }: EvidenceContext,
): EvidenceCollector {
  const { watchHits, traceStatus } = abilityOf(cluster, 'functions');
  const watch = new AbortController();
  const holds: Hold[] = [];
  let statuses: readonly NodeStatus[] = [];
  // Another fault may delay other functions of the same node.
  const ownHolds = (): readonly Hold[] =>
    holds.filter((hold) => delay.functions.some((name) => isFunctionNamed(hold.name, name)));
  return {
    before() {
      watchHits((node, hit) => {
        if (hit.heldMs > 0 && delay.nodes.includes(node)) holds.push({ ...hit, node });
      }, watch.signal);
      return Promise.resolve();
    },
    during: () => Promise.resolve(),
    endTells: () => true,
    async conclude() {
      statuses = await Promise.all(
        delay.nodes.map(async (node) => ({ node, ...(await traceStatus(node)) })),
      );
      const evidence = evidenceOf(delay, ownHolds(), statuses);
      // Healing would cut a first hold short, so the fault remains a miss.
      if (evidence.missed) watch.abort(OVER);
      return { ...evidence, mechanism: mechanism('trace-functions') };
    },
    after() {
      watch.abort(OVER);
      const { measurements } = evidenceOf(delay, ownHolds(), statuses);
      return Promise.resolve({ measurements, problem: null });
    },
  };
}

/** Why the fault could not work as planned. Unlike a miss, that is never excused. */
function problemOf({ functions }: Delay, statuses: readonly NodeStatus[]): string | null {
  for (const { node, failure } of statuses) {
    if (failure !== undefined) return `the tracer of ${node} failed: ${failure}`;
  }
  // Nothing is known about the program of a node that was down throughout, or cannot be traced.
  const seen = statuses.filter((one) => !isUntraced(one) && one.functions + one.unknown.length > 0);
  const unknown = functions.filter((name) => seen.every((one) => one.unknown.includes(name)));
  if (seen.length === 0 || unknown.length === 0) return null;
  return `no target has a function named ${functionsText(unknown)}; check the spelling, and that the compiler did not inline it`;
}

function isUntraced({ functions, limit }: TraceStatus): boolean {
  return functions === 0 && limit !== undefined;
}

function evidenceOf(
  delay: Delay,
  holds: readonly Hold[],
  statuses: readonly NodeStatus[],
): Omit<Evidence, 'mechanism'> {
  const { nodes, functions } = delay;
  const delayed = [...new Set(holds.map(({ name }) => name))];
  const heldMs = holds.reduce((sum, hold) => sum + hold.heldMs, 0);
  const holdsOn = (node: NodeId): number => holds.filter((hold) => hold.node === node).length;
  const holdsByNode = Object.fromEntries(nodes.map((node) => [node, holdsOn(node)]));
  const measurements = { delayed, holds: holds.length, heldMs, holdsByNode };
  // A target that is down, or a proxy, does not undo the holds on the others.
  const untraced = statuses.filter((one) => isUntraced(one) && holdsOn(one.node) === 0);
  const withLimits = (...texts: string[]): string => [...texts, ...limitTexts(untraced)].join('; ');
  const problem = problemOf(delay, statuses);
  if (problem !== null) return { effective: false, summary: withLimits(problem), measurements };
  if (holds.length === 0) {
    if (untraced.length > 0 && statuses.every((one) => one.functions === 0))
      return { effective: false, summary: withLimits(), measurements };
    const traced = nodes.filter((node) => untraced.every((one) => one.node !== node));
    const summary = withLimits(
      `no thread of ${nodesText(traced)} entered ${functionsText(functions)}`,
    );
    return { effective: false, missed: true, summary, measurements };
  }
  const held = nodesText(nodes.filter((node) => holdsOn(node) > 0));
  const summary = `${count(holds.length, 'hold')} on ${held}, ${formatDuration(heldMs)} in total, in ${functionsText(delayed)}`;
  return { effective: true, summary: withLimits(summary), measurements };
}

function limitTexts(untraced: readonly NodeStatus[]): readonly string[] {
  return [...new Set(untraced.map(({ limit }) => limit))].map((limit) => {
    const nodes = untraced.filter((one) => one.limit === limit).map(({ node }) => node);
    return `${nodesText(nodes)} cannot be traced: ${limit}`;
  });
}
