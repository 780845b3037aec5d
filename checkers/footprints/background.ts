// Explains the step of a row as that of some requests, plus the background work that follows a
// request without a fault, such as a fee.

import { type Episode, latestChanges, type Model, readingsOf, responsesIn } from './episodes.ts';
import { rounded } from './facts.ts';
import type { Reading } from './reading.ts';
import { observedStep, rowsIn, usualMoves } from './row-steps.ts';

/**
 * A row may get this multiple of the usual background work. A doubled request may cause it twice,
 * and a periodic job that ran once after the control may run twice in an equally long time.
 */
const REPEATS_MAX = 2;

/** A row of the control: how far the request moved it, and how far background work did afterwards. */
interface Drift {
  readonly row: string;
  readonly own: number;
  readonly later: number;
}

/** The background work in one column, and the trial that it is subtracted from. */
export class Background {
  readonly #trial: Episode;
  readonly #model: Model;
  readonly #effect: string;
  readonly #drifts: readonly Drift[];

  constructor(trial: Episode, model: Model, effect: string) {
    this.#trial = trial;
    this.#model = model;
    this.#effect = effect;
    this.#drifts = model.controls.flatMap((control) => {
      const [first, late] = readingsOf(control, 'first', 'late') as [Reading, Reading];
      return rowsIn([first, late], effect).map((row) => {
        const own = observedStep(first, effect, row);
        return { row, own, later: rounded(observedStep(late, effect, row) - own) };
      });
    });
  }

  get isActive(): boolean {
    return this.#drifts.some(({ later }) => later !== 0);
  }

  /** Whether it takes the request's step back, as with a reservation, and the trial ends like that. */
  get hasUndoneAll(): boolean {
    const latest = latestChanges(this.#trial) as Reading;
    return (
      rowsIn([latest], this.#effect).length === 0 &&
      this.#drifts.some(({ own, later }) => own !== 0 && own === -later)
    );
  }

  /**
   * The step that remains without the usual background work, so it includes any repair. `own` is the
   * request's step. Undefined unless exactly one whole number of requests explains the reading.
   */
  subtractFrom(reading: Reading, row: string, own: number): number | undefined {
    const observed = observedStep(reading, this.#effect, row);
    const users = this.#model.samples.filter((sample) =>
      rowsIn(readingsOf(sample, 'first'), this.#effect).includes(row),
    ).length;
    const sent = responsesIn(this.#trial).length;
    const explanations = usualMoves(this.#model, this.#effect).flatMap(({ step }) => {
      const most = Math.max(REPEATS_MAX, sent, Math.ceil(own / step));
      return Array.from({ length: most + 1 }, (_, times) => {
        const net = rounded(times * step);
        // The work for all earlier requests may be pending, except in a row that is new to this one.
        const isNew = users === 0 && (net !== 0 || own !== 0);
        const limit = REPEATS_MAX + (isNew ? 0 : this.#model.requests);
        const drifts = this.#driftsOf(row, net === 0 && own === 0 ? undefined : step);
        const rest = rounded(observed - net);
        const fits = rest === 0 || drifts.some((each) => rest / each > 0 && rest / each <= limit);
        return { net, fits, isExact: drifts.includes(rest) };
      }).filter(({ fits }) => fits);
    });
    const nets = new Set(explanations.map(({ net }) => net));
    if (nets.size === 1) return explanations[0]?.net;
    // Only one earlier request has used this row, so the work is for that request.
    if (users === 1 && nets.has(0)) return 0;
    // A row that nothing else uses gets exactly the control's work. Any other gets an unknown share.
    const isBusy = users > 0 || this.#drifts.some((each) => each.row === row);
    const exact = new Set(explanations.flatMap(({ net, isExact }) => (isExact ? net : [])));
    const isOver = reading === latestChanges(this.#trial);
    return isOver && !isBusy && exact.size === 1 ? [...exact][0] : undefined;
  }

  /** Of the rows that the control moved by `step`, or else of all rows. A row's own drift always counts. */
  #driftsOf(row: string, step: number | undefined): readonly number[] {
    const alike = this.#drifts.filter(
      (each) => step === undefined || each.own === step || each.row === row,
    );
    return [...new Set(alike.map(({ later }) => later))].filter((later) => later !== 0);
  }
}
