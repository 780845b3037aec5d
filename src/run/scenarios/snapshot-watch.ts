// Finds the evidence that a node which was away has installed another node's snapshot.

import { INSTALL_MOMENT, splitEvent } from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import { servers } from '../../registry/servers.ts';

/** A sign of any snapshot. It only decides how long a scenario waits. */
const SNAPSHOT = /snap|compact|checkpoint|full resync|^file rename /i;
/**
 * One snapshot causes several log lines and file operations, so events this close count once.
 * Merging two snapshots only lengthens a wait, but counting one twice would end it early.
 */
const SNAPSHOT_NS = 400e6;
/** These lines say that the state came from a peer, as in etcd, hashicorp/raft and ZooKeeper. */
const FROM_PEER =
  /\b(install|appl|restor|load)\w* (remote|incoming|received) snapshot|\b(install|appl|restor|load|getting)\w* (a )?snapshot (\* )?from (the )?(leader|primary|master|peer)/i;
/** Some systems also use these words for a node's own snapshot. */
const INSTALL =
  /\b(install(ed|ing)|appl(ied|ying))[ _-](a |the )?snapshot|snapshot[ _-](\* )?(installed|applied)/i;
const NO_INSTALL = /fail|error|reject|ignor|skip|abort|cannot|\b(not|no|own|local|send\w*|sent)\b/i;

export class SnapshotWatch {
  /** How many snapshots the serving nodes seem to have taken while others were away. */
  taken = 0;
  /** Whether the nodes report snapshots, so that they would probably report an install too. */
  isReported: boolean;
  /** The first proof. */
  install: { readonly node: NodeId; readonly event: string } | undefined;
  /** The config declares the event of an install, so no other event counts. */
  readonly isDeclared: boolean;
  /** The lines that the nodes log without having been away. */
  readonly #routine = new Set<string>();
  readonly #restarted = new Set<NodeId>();
  #behind: readonly NodeId[] = [];
  #isAway = false;
  #takenAt = Number.NEGATIVE_INFINITY;

  constructor(isDeclared: boolean) {
    this.isDeclared = isDeclared;
    this.isReported = isDeclared;
  }

  get isInstallLikely(): boolean {
    return this.install === undefined && this.isReported && (this.taken > 0 || this.isDeclared);
  }

  noteAway(nodes: readonly NodeId[]): void {
    this.#behind = nodes;
    this.#isAway = true;
  }

  noteAvailable(nodes: readonly NodeId[]): void {
    this.#isAway &&= !this.#behind.some((node) => nodes.includes(node));
  }

  /** A node that starts loads its own snapshot. */
  noteStopped(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#restarted.add(node);
  }

  observe(node: NodeId, event: string, time: number, leader: NodeId | null): void {
    if (!this.#isAway) {
      // A leader receives no snapshot, but may use the same words for one that it has sent.
      if (this.#behind.includes(node) && node !== leader && this.#proves(node, event))
        this.install ??= { node, event };
      return;
    }
    if (!SNAPSHOT.test(event)) return;
    if (INSTALL.test(event)) this.#routine.add(event);
    this.isReported ||= splitEvent(event)[0] !== 'file';
    if (time < this.#takenAt + SNAPSHOT_NS || node !== (leader ?? node)) return;
    this.#takenAt = time;
    this.taken++;
  }

  #proves(node: NodeId, event: string): boolean {
    if (this.isDeclared) return event === `moment ${INSTALL_MOMENT}`;
    if (splitEvent(event)[0] !== 'logs' || NO_INSTALL.test(event)) return false;
    const [, message] = splitEvent(event);
    if (FROM_PEER.test(event) || servers.some(({ logs }) => logs?.snapshotInstalled?.test(message)))
      return true;
    return INSTALL.test(event) && !this.#routine.has(event) && !this.#restarted.has(node);
  }
}
