// Lets a gate kill and restart services at any time, and decides who handles a service's exit.

import type { Clock } from '../../base/clock.ts';
import { assert } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { Disks } from '../abilities/disks.ts';
import type { PointGate } from '../abilities/points.ts';
import type { PowerFate } from '../faults.ts';
import type { NodeExit } from '../types.ts';
import type { Startup } from './startup.ts';

export interface ServiceControlParts {
  readonly gate: PointGate<NodeExit> | undefined;
  readonly clock: Clock;
  service(id: NodeId): { start(): Promise<void>; kill(): Promise<void> | void };
  disks(): Disks | undefined;
  startup(): Startup | null;
  isStopping(): boolean;
  /** Brings the relays up to date with the listening ports of these services, or of all. */
  refreshPorts?(services?: readonly NodeId[]): Promise<void> | undefined;
}

export class ServiceControl {
  readonly #parts: ServiceControlParts;
  /** Each service's latest start or kill. */
  readonly #turns = new Map<NodeId, Promise<void>>();
  /** These may still exit by themselves before the signal arrives. */
  readonly #killed = new Set<NodeId>();

  constructor(parts: ServiceControlParts) {
    this.#parts = parts;
  }

  /** To be called before the first service starts. */
  attach(): void {
    const { gate, clock } = this.#parts;
    const kill = this.#kill.bind(this);
    gate?.attach({ clock, kill, restart: (id) => this.start(id) });
  }

  /** Every start goes through here, because a service can reach a point before its start returns. */
  start(id: NodeId): Promise<void> {
    const { gate, service, startup } = this.#parts;
    if (gate === undefined) return service(id).start();
    return this.#inTurn(id, async () => {
      await this.#parts.refreshPorts?.();
      this.#killed.delete(id);
      startup()?.resume(id);
      await service(id).start();
    });
  }

  /** Returns true if the cluster need not report the exit. */
  absorbs(exit: NodeExit): boolean {
    const { gate, startup } = this.#parts;
    if (this.#killed.has(exit.node)) return true;
    if (gate?.absorbs(exit) !== true) return startup()?.absorbs(exit) === true;
    startup()?.suspend(exit.node);
    return true;
  }

  /** Resolves when no start or kill is in progress. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#turns.values());
  }

  #kill(id: NodeId, power: PowerFate | undefined): Promise<void> {
    const { service, disks, startup } = this.#parts;
    const markKilled = (): void => {
      this.#killed.add(id);
      startup()?.suspend(id);
    };
    markKilled();
    return this.#inTurn(id, async () => {
      // A start that was queued earlier has removed the mark.
      markKilled();
      if (power === undefined) await service(id).kill();
      else {
        const cutPower = disks()?.cutPower;
        assert(cutPower !== undefined, 'a run that cuts the power needs power-loss');
        await cutPower(id, power);
      }
      await this.#parts.refreshPorts?.([id]);
    });
  }

  #inTurn(id: NodeId, work: () => Promise<void>): Promise<void> {
    const { isStopping } = this.#parts;
    const act = async (): Promise<void> => {
      try {
        if (!isStopping()) await work();
      } catch (error) {
        if (!isStopping()) throw error;
      }
    };
    const turn = (this.#turns.get(id) ?? Promise.resolve()).then(act, act);
    this.#turns.set(id, turn);
    return turn;
  }
}
