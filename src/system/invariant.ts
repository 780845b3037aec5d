// How an invariant looks into nodes: what a simulated one shows, and what is said of what is wrong.
// A checker judges what clients were told; an invariant must hold whether or not a client comes to
// see it.

import type { JsonObject } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';

/** Under which name what invariants found stands among the results of checkers. */
export const INSIDE = 'inside';

/**
 * One life of a simulated node, as it is: nothing is copied, and nothing may be changed.
 *
 * @experimental
 */
export interface InspectedNode {
  readonly id: NodeId;
  /** 1 for its first life. */
  readonly life: number;
  /** What its program's `inspect()` returned; it changes with the program. */
  readonly state: unknown;
  /** How far its disk has come: changes of files, counted over all lives, and those synced. */
  readonly disk: { readonly written: number; readonly synced: number };
}

/** What is wrong. */
export interface Objection {
  /** One sentence that names the nodes and the values concerned. */
  readonly summary: string;
  readonly nodes: readonly NodeId[];
  /** What shows it, for whoever looks into it. */
  readonly values?: JsonObject;
}

/** What an anomaly says of a broken invariant, besides its name and the objection's summary. */
export type InsideDetails = {
  readonly promise: string;
  /** Null where the promise is the system's own. */
  readonly source: string | null;
  /** When it was broken first: nanoseconds since the start of the run. */
  readonly time: number;
  readonly nodes: readonly NodeId[];
  readonly values: JsonObject;
};

/**
 * Called when a node begins a life, and returns what looks at it after each of its turns. Most
 * turns change nothing that matters, so whether one did comes first. Null: there is nothing to look
 * at.
 *
 * @experimental
 */
export type WatchLife = (node: InspectedNode) => LookInside | null;

/**
 * Null as long as all is well. `time` is that of the run, in nanoseconds.
 *
 * @experimental
 */
export type LookInside = (time: number) => Objection | null;

/**
 * Follows one life of a node for several invariants: called once after each turn, before they look.
 * False: nothing has happened that concerns them, so they need not.
 *
 * @experimental
 */
export type FollowLife = (node: InspectedNode) => () => boolean;
