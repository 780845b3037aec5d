// The requests that have timed out, and whose connections are still open without a response.

import type { Op } from '../../history/types.ts';

export interface OverdueRequest {
  readonly invocation: Op;
  /** The number of faults before its timeout. */
  readonly faults: number;
}

export class OverdueRequests {
  readonly #countFaults: () => number;
  readonly #invocations = new Map<Op['process'], Op>();
  readonly #open = new Map<number, OverdueRequest>();
  /** By operation, the index of the latest invocation that succeeded. */
  readonly #served = new Map<string, number>();

  constructor(countFaults: () => number) {
    this.#countFaults = countFaults;
  }

  op(op: Op): void {
    if (op.type === 'invoke') return void this.#invocations.set(op.process, op);
    if (op.type === 'ok') this.#served.set(op.f, this.#invocations.get(op.process)?.index ?? 0);
    this.#invocations.delete(op.process);
  }

  /** See `ClientRun.reportOverdue`. */
  report(serial: number, process: number, isOpen: boolean): void {
    const invocation = this.#invocations.get(process);
    const faults = this.#countFaults();
    if (!isOpen) this.#open.delete(serial);
    else if (invocation !== undefined && faults > 0) this.#open.set(serial, { invocation, faults });
  }

  /** Those after which a request of the same kind has succeeded, oldest first. */
  get overtaken(): readonly OverdueRequest[] {
    return [...this.#open.values()].filter(
      ({ invocation: { f, index } }) => (this.#served.get(f) ?? 0) > index,
    );
  }
}
