// Runs the cells of a campaign that have not run yet, with a limit for simulations and one for
// clusters in real time, and writes down each before the next begins.

import pLimit from 'p-limit';
import { createRealClock, hostMonotonicMs } from '../base/clock.ts';
import { InterruptedError } from '../base/errors.ts';
import type { RunSpec } from '../run/types.ts';
import { endingOfCodes } from '../verdict/journal-codes.ts';
import { gateOf } from '../verdict/status.ts';
import { gateCell, isEndOfHunt, isUnfinishedSweep } from './cell-gate.ts';
import { isHookMistake } from './hook-mistake.ts';
import type {
  Attempt,
  CampaignBudget,
  CellResult,
  NotRunReason,
  PlannedCell,
  RunEnd,
} from './types.ts';

/** Told of what goes on; for views. */
export interface CampaignObserver {
  started(cell: PlannedCell, attempt: number): void;
  /** After the last attempt of a cell, and for each that will not run. */
  finished(cell: PlannedCell, result: CellResult): void;
}

/** Where runs are kept and written down. */
export interface CellStore {
  /** Makes the folder of a run, and writes down that it begins. */
  begin(cell: PlannedCell): string;
  /** Writes down what came of it. `directory` is what `begin` gave. */
  end(cell: PlannedCell, directory: string, end: RunEnd, durationMs: number): Attempt;
}

export interface RunnerOptions {
  readonly cells: readonly PlannedCell[];
  /** Attempts of earlier sessions, by cell. */
  readonly before: ReadonlyMap<string, readonly Attempt[]>;
  readonly budget: CampaignBudget;
  /** Simulations at one time, and clusters in real time at one time. */
  readonly jobs: { readonly sim: number; readonly cluster: number };
  /** Further attempts at a cell that does not pass; simulations would only repeat themselves. */
  readonly retries: number;
  /** Starts no more cells after one that does not pass. */
  readonly bail: boolean;
  /** UTC day, for known failures. */
  readonly today: string;
  readonly store: CellStore;
  /**
   * One run, or one hunt, which tells `found` what is to be kept. Rejects with an
   * `InterruptedError` where `signal` aborts, and with nothing else.
   */
  readonly perform: (
    cell: PlannedCell,
    directory: string,
    signal: AbortSignal,
    found: (spec: RunSpec) => void,
  ) => Promise<RunEnd>;
  readonly observer: CampaignObserver;
  /**
   * Told once that the store has failed. What runs is ended, and what was seen up to then is
   * reported still.
   */
  readonly storeFailed: (error: unknown) => void;
  readonly signal: AbortSignal;
}

/**
 * Results in the order of `cells`. Rejects with what `perform` must not reject with, and with
 * nothing else.
 */
export async function runCells(options: RunnerOptions): Promise<readonly CellResult[]> {
  return new Runner(options).run();
}

class Runner {
  readonly #options: RunnerOptions;
  readonly #results = new Map<string, CellResult>();
  readonly #stop = new AbortController();
  /** Why no more cells are started; the first reason stays. */
  #stopped: NotRunReason | null = null;
  #runs = 0;
  #failures = 0;
  #deadline = Number.POSITIVE_INFINITY;

  constructor(options: RunnerOptions) {
    this.#options = options;
    // A hunt is one run, however many findings it stores.
    const isFinding = ({ end }: Attempt): boolean =>
      end.kind === 'judged' && end.spec !== undefined;
    this.#runs = options.cells
      .flatMap((cell) => this.#earlier(cell))
      .filter((each) => !isFinding(each)).length;
  }

  async run(): Promise<readonly CellResult[]> {
    const { cells, budget, signal, jobs } = this.#options;
    const onAbort = (): void => this.#end('interrupted');
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
    const { timeMs } = budget;
    if (timeMs !== null) this.#deadline = hostMonotonicMs() + timeMs;
    const timer =
      timeMs === null ? null : createRealClock().setTimer(timeMs, () => this.#end('time-budget'));
    const isSim = ({ spec }: PlannedCell): boolean => spec.runtime === 'sim';
    const ordinary = cells.filter(({ regression }) => regression === undefined);
    try {
      await this.#runAll(
        cells.filter(({ regression }) => regression !== undefined),
        1,
      );
      // One after the other: a cluster that simulations starve of processor time is a different
      // experiment.
      await this.#runAll(ordinary.filter(isSim), jobs.sim);
      await this.#runAll(
        ordinary.filter((cell) => !isSim(cell)),
        jobs.cluster,
      );
    } finally {
      timer?.cancel();
      signal.removeEventListener('abort', onAbort);
    }
    return cells.flatMap(({ id }) => this.#results.get(id) ?? []);
  }

  async #runAll(cells: readonly PlannedCell[], jobs: number): Promise<void> {
    const limit = pLimit(jobs);
    const ends = await Promise.allSettled(cells.map((cell) => limit(() => this.#runCell(cell))));
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }

  /** Ends what runs, and starts nothing more. */
  #end(reason: NotRunReason): void {
    this.#stopped ??= reason;
    this.#stop.abort();
  }

  async #runCell(cell: PlannedCell): Promise<void> {
    const attempts = this.#earlier(cell);
    let refusal: NotRunReason | null = null;
    while (this.#needsMore(cell, attempts) && refusal === null) {
      refusal = this.#refuse(cell);
      if (refusal !== null) break;
      this.#runs++;
      this.#options.observer.started(cell, attempts.length + 1);
      const found: Promise<Attempt | null>[] = [];
      const attempt = await this.#attempt(cell, (directory) =>
        this.#options.perform(cell, directory, this.#stop.signal, (spec) => {
          found.push(this.#keep(cell, spec));
        }),
      );
      attempts.push(...(await Promise.all(found)).filter((each) => each !== null));
      if (attempt === null || !this.#counts(cell, attempt))
        refusal = this.#stopped ?? 'interrupted';
      else attempts.push(attempt);
      if (attempt !== null && isHookMistake(attempt)) this.#end('bail');
    }
    // A cell that has run keeps what it has shown, though retries are missing.
    this.#settle(
      cell,
      attempts.length > 0
        ? { id: cell.id, ran: true, attempts }
        : { id: cell.id, ran: false, reason: refusal ?? 'interrupted' },
    );
  }

  #earlier(cell: PlannedCell): Attempt[] {
    return (this.#options.before.get(cell.id) ?? []).filter((each) => this.#counts(cell, each));
  }

  /** An interrupted run can fail the gate, but cannot pass it. */
  #counts(cell: PlannedCell, attempt: Attempt): boolean {
    const { end } = attempt;
    if (end.kind !== 'judged' || endingOfCodes(end.doubts) !== 'interrupted') return true;
    const result = { id: cell.id, ran: true, attempts: [attempt] } as const;
    return gateCell(cell, result, this.#options.today).status === 'invalid';
  }

  #needsMore(cell: PlannedCell, attempts: readonly Attempt[]): boolean {
    if (attempts.length === 0) return true;
    if (cell.hunt !== undefined) return !attempts.some(isEndOfHunt);
    if (cell.sweep !== undefined) {
      const isFirstInSession = attempts.length === this.#options.before.get(cell.id)?.length;
      return isFirstInSession && attempts.every(isUnfinishedSweep);
    }
    if (cell.spec.runtime === 'sim' || attempts.length > this.#options.retries) return false;
    return !this.#passes(cell, { id: cell.id, ran: true, attempts });
  }

  #passes(cell: PlannedCell, result: CellResult): boolean {
    return gateOf(gateCell(cell, result, this.#options.today).status) === 'valid';
  }

  /** Why a cell may not start now, or null. */
  #refuse({ spec, sweep, regression }: PlannedCell): NotRunReason | null {
    const { budget, signal } = this.#options;
    if (signal.aborted) return 'interrupted';
    if (this.#stopped !== null) return this.#stopped;
    if (budget.runs !== null && this.#runs >= budget.runs) return 'run-budget';
    // What cannot come to its end in time is not begun.
    const needsMs = spec.runtime === 'sim' || (sweep ?? regression) ? 0 : spec.timeLimitMs;
    return hostMonotonicMs() + needsMs > this.#deadline ? 'time-budget' : null;
  }

  /**
   * Runs once more, to be stored, what a hunt has found. At once, for the hunt may be ended at any
   * time, and to its end even then.
   */
  async #keep({ hunt: _, ...cell }: PlannedCell, spec: RunSpec): Promise<Attempt | null> {
    const run = { ...cell, spec };
    const { signal } = new AbortController();
    return this.#attempt(run, async (directory) => {
      const end = await this.#options.perform(run, directory, signal, () => undefined);
      if (end.kind !== 'judged') return end;
      // The hunt has counted what it reached.
      const { sightings: _, ...judged } = end;
      return { ...judged, spec };
    });
  }

  /** Null where it was ended from outside, or could not begin. */
  async #attempt(
    cell: PlannedCell,
    perform: (directory: string) => Promise<RunEnd>,
  ): Promise<Attempt | null> {
    const { store } = this.#options;
    const directory = this.#stored(() => store.begin(cell));
    if (directory === null) return null;
    const began = hostMonotonicMs();
    let end: RunEnd;
    try {
      end = await perform(directory);
    } catch (error) {
      if (error instanceof InterruptedError) return null;
      this.#end('interrupted');
      throw error;
    }
    const durationMs = Math.round(hostMonotonicMs() - began);
    // A violation that was seen is one, whether or not it could be written down.
    return (
      this.#stored(() => store.end(cell, directory, end, durationMs)) ?? {
        end,
        durationMs,
        directory: null,
      }
    );
  }

  /** Null where the store fails: what cannot be written down is not worth beginning. */
  #stored<T>(act: () => T): T | null {
    try {
      return act();
    } catch (error) {
      if (this.#stopped !== 'not-stored') this.#options.storeFailed(error);
      this.#stopped = 'not-stored';
      this.#stop.abort();
      return null;
    }
  }

  #settle(cell: PlannedCell, result: CellResult): void {
    const { bail, budget, observer } = this.#options;
    this.#results.set(cell.id, result);
    if (result.ran && !this.#passes(cell, result)) {
      this.#failures++;
      if (bail) this.#stopped ??= 'bail';
      if (budget.failures !== null && this.#failures >= budget.failures) {
        this.#stopped ??= 'failure-budget';
      }
    }
    observer.finished(cell, result);
  }
}
