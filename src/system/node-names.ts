// How the nodes of a cluster are called.

import type { NodeId } from '../node/types.ts';
import type { System } from './system.ts';

/** What says how many nodes there are, and what they are called where that is not as usual. */
export interface NamedNodes {
  readonly nodes: number;
  readonly names?: readonly NodeId[];
}

/** `n1`, `n2` … unless they have names of their own. */
export function nodeNames({ nodes, names }: NamedNodes): readonly NodeId[] {
  return names ?? Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
}

/** Of a run that says nothing of its nodes. */
export function usualNodes({ default: nodes, names }: System['nodes']): readonly NodeId[] {
  return names?.(nodes) ?? nodeNames({ nodes });
}

/** The `from` of a link that stands for every client, including those that connect later. */
export const ALL_CLIENTS = 'c*';
