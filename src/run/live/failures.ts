// Collects the failures of a live run, and ends the run on those that it cannot survive.

import {
  HarnessError,
  InputError,
  messageOf,
  NodeError,
  type OrdealError,
  StuckNodeError,
} from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import type { Doubt } from '../../results/run.ts';
import { hasRuntimeStopped } from '../../verdict/run-facts.ts';
import { doubtOfFullDisk } from '../stored/run-files.ts';
import type { RunSignals } from './run-signals.ts';

export class Failures {
  readonly #signals: RunSignals;
  readonly #doubts: Doubt[] = [];
  /** A call to the runtime that failed, and ended the run. */
  #failure: Doubt | null = null;
  #broken: OrdealError | null = null;
  #clientError: OrdealError | null = null;
  readonly #refusals = new Map<string, OrdealError>();
  #hasServed = false;

  constructor(signals: RunSignals) {
    this.#signals = signals;
  }

  /** A mistake in the setup, after which the history proves nothing. */
  get broken(): OrdealError | null {
    return this.#broken;
  }

  /** Why the clients cannot continue. The history up to then can still be checked. */
  get clientError(): OrdealError | null {
    return this.#clientError;
  }

  /** The error for a login that the servers have only refused so far. */
  get refusal(): OrdealError | null {
    const [first = null] = this.#refusals.values();
    return first;
  }

  noteRefusal(id: string, error: OrdealError | null): void {
    if (error === null) this.#refusals.delete(id);
    else this.#refusals.set(id, error);
  }

  get doubts(): readonly Doubt[] {
    // The cause of a failed call is more useful than the call's own error.
    const isExplained = hasRuntimeStopped({ doubts: this.#doubts });
    if (this.#failure === null || isExplained) return this.#doubts;
    return [...this.#doubts, this.#failure];
  }

  get hasServed(): boolean {
    return this.#hasServed;
  }

  /** From now on, a node that fails to start is the system's failure, not a setup error. */
  noteServed(): void {
    this.#hasServed = true;
  }

  /** Records a reason for `unknown`; the run continues. */
  note(doubt: Doubt): void {
    this.#doubts.push(doubt);
  }

  /** Ends the run, with the reason why it shows nothing. */
  give(doubt: Doubt): void {
    this.note(doubt);
    this.#signals.abort();
  }

  /**
   * Ends the run because what it stands on failed. Throws where that is a mistake of ours, or the
   * user's doing before the cluster has served.
   */
  fail(error: unknown): void {
    const expected = expectedError(error);
    if (expected instanceof NodeError && this.#hasServed) {
      // The system's own doing, as if it had stopped later: what it did until then can be judged.
      this.give({ code: 'no-recovery', text: expected.message });
      return;
    }
    if (error instanceof InputError && this.#hasServed) {
      this.failClient(error);
      return;
    }
    if (!(expected instanceof HarnessError)) throw error;
    this.#failure ??= doubtOfFullDisk(error) ?? lossOf(expected);
    this.#signals.abort();
  }

  /** Ends the run because a client or hook cannot work. Keeps the first error as `clientError`. */
  failClient(error: OrdealError): void {
    if (this.#clientError !== null) return;
    this.#clientError = error;
    this.give({ code: 'client-misspoke', text: error.message, endedRun: true });
  }

  /** Ends the run without a verdict. The first error is kept as `broken`. */
  giveUp(error: OrdealError): void {
    this.#broken ??= error;
    this.#signals.abort();
  }
}

/** The runtime below the nodes failed; what to do about it belongs to that. */
export function lossOf(error: Error): Doubt {
  const hint = error instanceof HarnessError ? error.hint : undefined;
  const text = hint === undefined ? messageOf(error) : `${messageOf(error)}; ${hint}`;
  return { code: error instanceof StuckNodeError ? 'node-stuck' : 'engine-lost', text };
}
