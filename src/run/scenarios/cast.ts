// Assigns the nodes of a group to the roles of one scenario.

import type { CastRole, EventRole } from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import { majorityOf, minorityOf } from '../../system/quorum.ts';

export interface CastParts {
  /** The voters of the group. */
  readonly nodes: readonly NodeId[];
  /** They share the faults of `others` and `all`, so that no copy survives a full restart. */
  readonly nonVoters?: readonly NodeId[];
  readonly gateways?: readonly NodeId[];
  /** Null if the nodes take turns. */
  readonly leader: NodeId | null;
  readonly turn: number;
  /** The nodes that suit the role `follower`, unlike a witness, for example. */
  readonly preferred: readonly NodeId[];
  /** If set, the `follower` must be one of these, even if that node leads at the start. */
  readonly wipeable?: readonly NodeId[] | undefined;
}

export class Cast {
  there: NodeId | null = null;
  readonly #nodes: readonly NodeId[];
  readonly #nonVoters: readonly NodeId[];
  readonly #gateways: readonly NodeId[];
  readonly #followers: readonly NodeId[];
  readonly #follower: readonly NodeId[];
  /** In order. */
  readonly #leaders: [NodeId, ...NodeId[]];
  readonly #disturbed = new Set<NodeId>();

  constructor({
    nodes,
    nonVoters = [],
    gateways = [],
    leader,
    turn,
    preferred,
    wipeable,
  }: CastParts) {
    const first = leader ?? (nodes[turn % nodes.length] as NodeId);
    const rest = nodes.filter((node) => node !== first);
    const shift = (leader === null ? nodes.indexOf(first) : turn) % Math.max(1, rest.length);
    const suitable = wipeable ?? (leader === null ? nodes : preferred);
    const rank = (node: NodeId): number => Number(!suitable.includes(node));
    this.#nodes = nodes;
    this.#nonVoters = nonVoters;
    this.#gateways = gateways;
    this.#leaders = [first];
    this.#followers = [...rest.slice(shift), ...rest.slice(0, shift)].sort(
      (a, b) => rank(a) - rank(b),
    );
    const isOnlyChoice = wipeable?.length === 1 && wipeable[0] === first;
    this.#follower = isOnlyChoice ? [first] : this.#followers.slice(0, 1);
  }

  /** Empty if the cluster is too small for the role. */
  nodesOf(role: CastRole): readonly NodeId[] {
    const size = minorityOf(this.#nodes.length);
    const [leader] = this.#leaders;
    const others = this.#followers.slice(size);
    const successor =
      this.#leaders.length > 1 ? this.#leaders.slice(-1) : this.#followers.slice(0, 1);
    const byRole: Record<CastRole, readonly NodeId[]> = {
      leader: [leader],
      follower: this.#follower,
      minority: this.#followers.slice(0, size),
      others: [...others, ...this.#nonVoters],
      'leader-side': [leader, ...others.slice(0, size - 1)],
      all: [...this.#nodes, ...this.#nonVoters],
      successor,
      electors: this.#followers.filter((node) => !successor.includes(node)),
      'outside-quorum': this.#followers.slice(majorityOf(this.#nodes.length) - 1),
      there: this.there === null ? [] : [this.there],
      gateways: this.#gateways,
    };
    return byRole[role];
  }

  noteLeader(node: NodeId): void {
    this.#leaders.push(node);
    this.#disturbed.delete(node);
  }

  noteFault(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#disturbed.add(node);
  }

  noteRecovered(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#disturbed.delete(node);
  }

  /** It follows the steps. A polled role would lag behind the log, by a different time in each run. */
  roleOf(node: NodeId): EventRole {
    const isDisturbed = this.#disturbed.has(node);
    if (node === this.#leaders.at(-1) && !isDisturbed) return 'leader';
    if (this.#leaders.includes(node)) return 'former-leader';
    return isDisturbed ? 'lagging-follower' : 'follower';
  }
}
