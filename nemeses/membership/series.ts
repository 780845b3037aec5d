// Generates and validates a series of membership changes.

import { count } from '../../src/base/text.ts';
import type {
  ArrangeOptions,
  InitialCluster,
  Series,
  SeriesProblem,
} from '../../src/faults/vocabulary/procedure.ts';
import type { Target } from '../../src/runtime/faults.ts';
import { pickWeighted, type Weighted } from '../parts/weights.ts';

/** `rejoin` removes a member, deletes its data, and adds it again under the same name. */
export const ALL_CHANGES = ['add', 'remove', 'replace', 'rejoin'] as const;
export type Change = (typeof ALL_CHANGES)[number];
/** A `rejoin` needs a file system that can be wiped, so only scenarios and written plans have one. */
type GeneratedChange = Exclude<Change, 'rejoin'>;

export interface MembershipFault {
  /** The node that leaves. Default: any one. */
  readonly targets?: Target;
  readonly params: { readonly change: Change };
}

export const CHANGES: readonly Weighted<GeneratedChange>[] = [
  [1, 'add'],
  [2, 'remove'],
  [2, 'replace'],
];

const TARGETS: readonly Target[] = [{ select: 'leader' }, { select: 'one' }];
const GROWTH: Readonly<Record<Change, number>> = { add: 1, remove: -1, replace: 0, rejoin: 0 };
const GROWTH_MAX = 2;
/** Every spare is prepared before the run starts, which takes time and memory. */
const SPARES_MAX = 8;

export function needsSpare(change: Change): boolean {
  return change === 'add' || change === 'replace';
}

export function arrangeSeries(
  faults: Series<MembershipFault>,
  { system: { membership }, nodes, random }: ArrangeOptions,
): Series<MembershipFault> {
  if (membership === undefined) return [];
  let spares = Math.min(SPARES_MAX, membership.spares(nodes).length);
  let size = nodes.length;
  const changes: MembershipFault[] = [];
  while (changes.length < faults.length) {
    const isPossible: Readonly<Record<GeneratedChange, boolean>> = {
      add: spares > 0 && size < nodes.length + GROWTH_MAX,
      remove: size > Math.max(1, membership.minimum),
      replace: spares > 0,
    };
    const possible = CHANGES.filter(([, change]) => isPossible[change]);
    if (possible.length === 0) break;
    const change = pickWeighted(random, possible);
    size += GROWTH[change];
    if (needsSpare(change)) spares--;
    const params = { change };
    changes.push(change === 'add' ? { params } : { targets: random.pick(TARGETS), params });
  }
  // If the spares run out, the changes are spread over the whole run.
  return changes.flatMap((change, index) => {
    const fault = faults[Math.floor((index * faults.length) / changes.length)];
    return fault === undefined ? [] : [{ ...fault, ...change }];
  });
}

export function seriesProblem(
  faults: Series<MembershipFault>,
  { system: { name, membership }, nodes }: InitialCluster,
): SeriesProblem | null {
  const minimum = Math.max(1, membership?.minimum ?? 1);
  const spares = membership?.spares(nodes) ?? [];
  const possibleMembers = new Set(nodes);
  let size = nodes.length;
  let joined = 0;
  for (const fault of faults) {
    const { change } = fault.params;
    const field = 'params/change';
    size += GROWTH[change];
    if (change === 'remove' && size < minimum) {
      const message = `would leave ${count(size, 'voter')}, but ${name} needs at least ${minimum}`;
      return { fault, field, message, remedy: 'add a node first, use "replace", or raise --nodes' };
    }
    if (change === 'rejoin' && membership?.rejoin !== true) {
      const message = `reuses the name of a removed member, which ${name} does not declare`;
      const remedy = 'set membership.rejoin to true if the system supports this';
      return { fault, field, message, remedy };
    }
    if (change === 'rejoin' && size < 2) {
      const message = 'would delete the data of the only member';
      return { fault, field, message, remedy: 'add a node first, or raise --nodes' };
    }
    const [leaving] = fault.targets?.select === 'nodes' ? fault.targets.nodes : [];
    if (change !== 'add' && leaving !== undefined && !possibleMembers.has(leaving)) {
      const message = `names ${leaving}, which is not a member at that time`;
      const remedy = `valid values: ${[...possibleMembers].join(', ')}`;
      return { fault, field: 'targets/nodes', message, remedy };
    }
    if (leaving !== undefined && (change === 'remove' || change === 'replace'))
      possibleMembers.delete(leaving);
    if (!needsSpare(change)) continue;
    const spare = spares[joined++];
    if (spare === undefined) {
      const message = `needs ${count(joined, 'spare node')}, but ${name} has ${spares.length}`;
      const remedy = 'a spare joins only once: add fewer nodes, or declare more spares';
      return { fault, field, message, remedy };
    }
    possibleMembers.add(spare);
  }
  return null;
}
