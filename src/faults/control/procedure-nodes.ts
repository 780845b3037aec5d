// Starts and stops nodes for one procedure. It only changes the desired state, so it composes with
// other faults on the same nodes.

import type { NodeId } from '../../node/types.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { NodeStop } from '../fault-record.ts';
import { overlap, type Place, placesOfInjection } from '../turns.ts';
import { abilityOf } from '../vocabulary/ability-of.ts';
import type { NodeControl } from '../vocabulary/procedure.ts';
import type { ControllerParts } from './parts.ts';

export class ProcedureNodes implements NodeControl {
  /** The exits that `allowExit` has excused. */
  readonly excused: NodeExit[] = [];
  readonly stops: NodeStop[] = [];
  readonly #parts: ControllerParts;
  readonly #mayExit = new Map<NodeId, boolean>();
  readonly #failures = new Map<NodeId, string>();

  constructor(parts: ControllerParts) {
    this.#parts = parts;
  }

  async join(node: NodeId, beside: NodeId): Promise<void> {
    const { cluster, roster, active, turns, undisturbed } = this.#parts;
    const { members, bystanders, version } = roster;
    abilityOf(cluster, 'launches').setLaunch(node, {
      joining: members.filter((member) => !bystanders?.includes(member)),
      ...(version === undefined ? {} : { version }),
    });
    this.#watchStart(node);
    const places = new Set<Place>(['links', `node ${node}`, `clock ${node}`]);
    await turns.begin((turn) =>
      turn.step(places, async (_, free) => {
        if (!roster.hasLeft(node)) active.placeBeside(node, beside);
        roster.admit(node);
        await active.apply(new Set(['links']));
        free('links');
        await active.apply(new Set<Place>([`node ${node}`]));
        await undisturbed.readNew(node);
      }),
    );
  }

  retire(node: NodeId): Promise<void> {
    return this.#stop(node, () => this.#parts.roster.retire(node));
  }

  async replaceDisk(node: NodeId): Promise<string | null> {
    const disks = abilityOf(this.#parts.cluster, 'disks');
    let deleted: string | null = null;
    await this.#change([`node ${node}`], async () => {
      // The limit on damaged disks protects the members, and this node is no longer one.
      deleted = await disks.damageDisk(node, { type: 'wipe', lastCopy: true, isReplacement: true });
    });
    return deleted;
  }

  isDamaged(node: NodeId): boolean {
    return !this.#parts.disturbance.undamaged().includes(node);
  }

  async restartIn(node: NodeId, version: string): Promise<void> {
    const { cluster, active } = this.#parts;
    try {
      await this.#stop(node, () => active.stopped.set(node, this.stops));
      abilityOf(cluster, 'launches').setLaunch(node, { version });
      this.#watchStart(node);
    } finally {
      await this.#change([`node ${node}`], () => active.stopped.delete(node));
    }
  }

  allowExit(node: NodeId, isAllowed: boolean): void {
    this.#mayExit.set(node, isAllowed);
  }

  async failureOf(node: NodeId): Promise<string | null> {
    const failure = this.#failures.get(node);
    if (failure === undefined) return null;
    return (await this.#parts.cluster.nodeState(node)).status === 'down' ? failure : null;
  }

  isBeyondRepair(node: NodeId): boolean {
    return this.#parts.disturbance.areGone([node]);
  }

  mayExit(node: NodeId): boolean {
    return this.#mayExit.get(node) === true;
  }

  /** Takes every exit that no disk fault explains. */
  excuses(exit: NodeExit): boolean {
    const { node, reason, lastLines } = exit;
    // A node program has no way to exit on purpose, so its exit is always a crash.
    if (this.#parts.cluster.servers !== undefined && this.#mayExit.get(node) === true) {
      this.excused.push(exit);
      return true;
    }
    const line = lastLines?.at(-1) ?? '';
    this.#failures.set(node, reason.includes(line.slice(0, 40)) ? reason : `${reason}: ${line}`);
    return false;
  }

  #watchStart(node: NodeId): void {
    this.#failures.delete(node);
    this.#parts.disturbance.onFailedStart.set(node, (reason) => {
      const isKnown = this.#failures.has(node) || this.excused.some((exit) => exit.node === node);
      if (!isKnown) this.#failures.set(node, reason);
    });
  }

  /** Other faults on the node are measured first, while it still runs. */
  #stop(node: NodeId, update: () => unknown): Promise<void> {
    const places = placesOfInjection(new Set<Place>([`node ${node}`]));
    return this.#change([...places], async () => {
      const hidden = this.#parts.active.all().filter((fault) => overlap(places, fault.places));
      await Promise.all(hidden.map(({ measurement }) => measurement.look()));
      update();
    });
  }

  #change(places: readonly Place[], update: () => unknown): Promise<void> {
    const { turns, active } = this.#parts;
    return turns.begin((turn) =>
      turn.step(new Set(places), async (here) => {
        await update();
        await active.apply(here);
      }),
    );
  }
}
