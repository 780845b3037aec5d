// What somebody who follows a run has chosen to see over time, of all that its nodes measure.

import { clip, sanitize } from '../base/text.ts';

/** One figure on all nodes. */
export interface FigurePlot {
  readonly name: string;
  /** By node: seconds of the run, and what it was then. */
  readonly nodes: Readonly<Record<string, readonly (readonly [seconds: number, value: number])[]>>;
}

/** More than these nobody looks at at one time. */
const CHOSEN_MAX = 6;
const NAMES_MAX = 300;
const NAME_LENGTH_MAX = 100;
/** One a second: what is older is in the report. */
const POINTS_MAX = 120;
/** Where nothing was chosen. */
const USUAL = ['messages_received_total a second', 'disk_sync_seconds on average'];

/** A node may call it anything. */
export const shownName = (name: string): string => sanitize(clip(name, NAME_LENGTH_MAX));

export class ChosenFigures {
  readonly #names = new Set<string>();
  readonly #plots: ReadonlyMap<string, Map<string, (readonly [number, number])[]>>;

  constructor(chosen: readonly string[]) {
    const names = (chosen.length === 0 ? USUAL : chosen).slice(0, CHOSEN_MAX);
    this.#plots = new Map(names.map((name) => [name, new Map()]));
  }

  take(node: string, seconds: number, figures: readonly (readonly [string, number])[]): void {
    for (const [full, value] of figures) {
      const name = shownName(full);
      if (this.#names.size < NAMES_MAX) this.#names.add(name);
      const nodes = this.#plots.get(name);
      if (nodes === undefined) continue;
      const points = nodes.get(node) ?? [];
      nodes.set(node, points);
      points.push([seconds, value]);
      if (points.length > POINTS_MAX) points.shift();
    }
  }

  /** All that there is to choose from. */
  get names(): readonly string[] {
    return [...this.#names].sort();
  }

  /** Of the chosen ones those that there are. */
  get plots(): readonly FigurePlot[] {
    return [...this.#plots].flatMap(([name, nodes]) =>
      nodes.size === 0 ? [] : [{ name, nodes: Object.fromEntries([...nodes].sort()) }],
    );
  }
}
