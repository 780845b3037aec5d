// Runs the custom nemesis that transfers the leadership. The system may refuse it.

import type { FaultLog } from '../../faults/fault-log.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { Attempts } from './race/attempts.ts';
import { operationNamed } from './race/operation.ts';
import type { Waits } from './waits.ts';

interface TransferParts {
  /** Of the scenario. */
  readonly id: string;
  readonly run: PreparedRun;
  readonly live: LiveRun;
  readonly log: FaultLog;
  readonly waits: Waits;
  readonly signal: AbortSignal;
}

export class Transfers {
  readonly #parts: TransferParts;
  readonly #attempts = new Map<string, Attempts>();

  constructor(parts: TransferParts) {
    this.#parts = parts;
  }

  /** Resolves to whether the leader accepted it. */
  async start(name: string, leader: NodeId): Promise<boolean> {
    const { id, run, live } = this.#parts;
    const attempts =
      this.#attempts.get(name) ??
      new Attempts(
        { ...operationNamed(name, run.dependencies, live, run.random.fork(id)), suits: () => true },
        { ...this.#parts, id: `${id}.${name}` },
      );
    this.#attempts.set(name, attempts);
    const before = attempts.counts.succeeded;
    await attempts.start(leader);
    return attempts.counts.succeeded > before;
  }

  get isIdle(): boolean {
    return [...this.#attempts.values()].every(({ isIdle }) => isIdle);
  }

  async ended(): Promise<void> {
    await Promise.all([...this.#attempts.values()].map((each) => each.ended()));
  }
}
