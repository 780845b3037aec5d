// The nodes that belong to the cluster at the moment. Only membership changes modify it.

import type { NodeId } from '../node/types.ts';

export class Roster {
  /** The nodes that should run: members, and nodes whose addition or removal is undecided. */
  active: readonly NodeId[];
  /**
   * Every set of voters that may be in force, the last confirmed one first. There are several during
   * a change or after one with an unknown outcome; progress then needs a quorum of each.
   */
  configurations: readonly (readonly NodeId[])[];
  /** The version of the last completed upgrade, in which new nodes start. */
  version: string | undefined;
  /** Nodes outside the membership, such as an application's; null until the system reports it. */
  bystanders: readonly NodeId[] | null = null;
  readonly #retired = new Set<NodeId>();
  /** All nodes that were ever active, in the order of their first admission. */
  readonly #known: Set<NodeId>;

  constructor(initial: readonly NodeId[]) {
    this.active = initial;
    this.configurations = [initial];
    this.#known = new Set(initial);
  }

  /** A node that returns gets its old position, by which clients are assigned to nodes. */
  admit(node: NodeId): void {
    this.#known.add(node);
    this.#retired.delete(node);
    this.active = [...this.#known].filter((one) => !this.#retired.has(one));
  }

  retire(node: NodeId): void {
    this.active = this.active.filter((one) => one !== node);
    this.#retired.add(node);
  }

  hasLeft(node: NodeId): boolean {
    return this.#retired.has(node);
  }

  /** The nodes that are voters whatever the outcome of a pending change. */
  get members(): readonly NodeId[] {
    return this.active.filter((node) => this.configurations.every((one) => one.includes(node)));
  }
}
