// What is shown of a campaign while it goes on: a live table on a terminal, lines elsewhere.

import { hostMonotonicMs } from '../../base/clock.ts';
import { formatElapsed } from '../../base/duration.ts';
import { formatNumber } from '../../base/text.ts';
import { gateCell } from '../../campaign/cell-gate.ts';
import type { CampaignObserver } from '../../campaign/runner.ts';
import type { CellResult, PlannedCell } from '../../campaign/types.ts';
import { type Line, type Style, span } from '../../report/line.ts';
import { gateOf, type Status } from '../../verdict/status.ts';
import { type Standing, showWork } from '../long-work.ts';
import type { Output } from '../output.ts';

/** What starting and stopping a cluster adds to a run in real time. */
const CLUSTER_MS = 10_000;
/** How many times faster than real time a simulation is, or so. */
const SIMULATION_SPEED = 50;
const RUNNING_SHOWN_MAX = 8;

export interface CampaignView {
  readonly observer: CampaignObserver;
  close(): void;
}

/** What is known of a campaign before it begins. */
export interface Expected {
  readonly cells: readonly PlannedCell[];
  /** How many run at one time. */
  readonly jobs: { readonly sim: number; readonly cluster: number };
  /** UTC day, for known failures. */
  readonly today: string;
}

export function startCampaignView(output: Output, expected: Expected): CampaignView {
  const view = new View(output, expected);
  const work = showWork(output, 'cells', () => view.standing());
  return { observer: view, close: work.close };
}

class View implements CampaignObserver {
  readonly #output: Output;
  readonly #expected: Expected;
  readonly #running = new Map<string, { readonly attempt: number; readonly since: number }>();
  readonly #counts = new Map<Status, number>();
  #done = 0;
  /** Milliseconds that all cells of this session take, and those that are done. */
  #wholeMs: number;
  #doneMs = 0;

  constructor(output: Output, expected: Expected) {
    this.#output = output;
    this.#expected = expected;
    this.#wholeMs = expected.cells.reduce((sum, cell) => sum + this.#costMs(cell), 0);
  }

  started({ id }: PlannedCell, attempt: number): void {
    this.#running.set(id, { attempt, since: hostMonotonicMs() });
  }

  finished(cell: PlannedCell, result: CellResult): void {
    const { status, text, attempts, failed } = gateCell(cell, result, this.#expected.today);
    const began = this.#running.get(cell.id);
    this.#running.delete(cell.id);
    this.#done++;
    this.#counts.set(status, (this.#counts.get(status) ?? 0) + 1);
    const gate = gateOf(status);
    // Thousands of simulations that pass are a number; what takes its time or fails is a line.
    const isLong = cell.spec.runtime !== 'sim' || (cell.hunt ?? cell.sweep) !== undefined;
    const isTold = result.ran && (gate !== 'valid' || isLong);
    if (isTold) {
      const style: Style = gate === 'harness' ? 'invalid' : gate;
      const took = began === undefined ? 'earlier' : formatElapsed(hostMonotonicMs() - began.since);
      const tries = attempts > 1 ? ` (${failed} of ${attempts} attempts failed)` : '';
      this.#output.progress([
        span(style, status.padEnd(7)),
        `  ${cell.id}`,
        span('dim', `  ${took}${tries}${text === '' ? '' : `  ${text}`}`),
      ]);
    }
    // What ran in an earlier session takes no time in this one.
    if (began === undefined) this.#wholeMs -= this.#costMs(cell);
    else this.#doneMs += this.#costMs(cell);
  }

  #costMs({ spec: { runtime, timeLimitMs }, hunt, sweep }: PlannedCell): number {
    const { jobs } = this.#expected;
    if (hunt !== undefined) return hunt.timeMs / jobs.sim;
    if (sweep !== undefined) return sweep.timeMs / (runtime === 'sim' ? 1 : jobs.cluster);
    if (runtime === 'sim') return timeLimitMs / SIMULATION_SPEED / jobs.sim;
    return (timeLimitMs + CLUSTER_MS) / jobs.cluster;
  }

  standing(): Standing {
    const counts = [...this.#counts].map(([status, number]) => `${formatNumber(number)} ${status}`);
    return {
      done: `${formatNumber(this.#done)} of ${formatNumber(this.#expected.cells.length)}`,
      share: this.#wholeMs === 0 ? 1 : this.#doneMs / this.#wholeMs,
      detail: counts.join(', '),
      below: this.#runningLines(),
    };
  }

  #runningLines(): Line[] {
    const now = hostMonotonicMs();
    return [...this.#running]
      .slice(0, RUNNING_SHOWN_MAX)
      .map(([id, { attempt, since }]) => [
        span('command', 'active '),
        id,
        span(
          'dim',
          ` ${Math.floor((now - since) / 1_000)}s${attempt > 1 ? `, attempt ${attempt}` : ''}`,
        ),
      ]);
  }
}
