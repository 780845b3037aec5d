// Relates the requests that stay unanswered in an exploring run to their faults.

import type { Suspicion } from '../../results/explored.ts';
import type { OverdueRequest } from '../clients/overdue-requests.ts';
import { keyOf } from './selection.ts';
import type { Injection, PointSession } from './session.ts';
import type { Stepper } from './stepper.ts';

/** Requests that queued up during a fault are answered just after it. */
const BACKLOG_MS = 300;

export class AnswerWatch {
  readonly #session: PointSession;
  readonly #stepper: Stepper;
  /** The requests that outlasted their trials, with the fault before each. */
  readonly #suspects = new Map<OverdueRequest, Injection>();

  constructor(session: PointSession, stepper: Stepper) {
    this.#session = session;
    this.#stepper = stepper;
  }

  get #open(): readonly OverdueRequest[] {
    return this.#stepper.live.clients.overdue?.overtaken ?? [];
  }

  async awaitNew(isPatient: boolean): Promise<void> {
    const { recovery } = this.#stepper.live;
    const { observer } = this.#session.dependencies;
    if (this.#session.table === null) return;
    await this.#stepper.until(
      () => observer.isHurried?.() || this.#open.every((each) => this.#suspects.has(each)),
      isPatient ? (recovery?.limitMs ?? 0) : BACKLOG_MS,
    );
  }

  /** Returns the faults whose requests a later fault may have ended, so that they need patience. */
  update(): readonly Injection[] {
    const { injections, table } = this.#session;
    const open = this.#open;
    for (const request of open) {
      const fault = injections[request.faults - 1];
      if (fault?.point.kind === 'calls' && table?.tried.has(fault.id))
        this.#suspects.set(request, fault);
    }
    return [...this.#suspects].flatMap(([request, fault]) => {
      // With patience, the request has had its full time.
      if (open.includes(request) || table?.get(fault.point.id)?.needsPatience) return [];
      this.#suspects.delete(request);
      return fault === injections.at(-1) ? [] : fault;
    });
  }

  get suspicions(): readonly Suspicion[] {
    return [...new Set(this.#suspects.values())].map((fault) => ({
      signature: 'recovery/unanswered',
      faults: [keyOf(fault)],
    }));
  }
}
