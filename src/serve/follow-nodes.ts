// How the nodes of a run that is going on are: what they said of themselves last, what they counted
// and measured, and the last line of each log.

import { join } from 'node:path';
import type { JsonObject } from '../base/json.ts';
import { clip, sanitize } from '../base/text.ts';
import { figuresOf } from '../report/overview/metrics.ts';
import type { MetricLine } from '../run/metrics/metric-log.ts';
import { logLineOf } from '../run/stored/stored-logs.ts';
import { RunFile } from '../run/stored/stored-run.ts';
import { type ChosenFigures, shownName } from './chosen-figures.ts';
import { Tail } from './tail.ts';

export interface NodeProgress {
  readonly node: string;
  /** With its membership and version, if these change. Null for a member that does not answer. */
  readonly role: string | null;
  /** By name; what only grows is by the second. */
  readonly figures: Readonly<Record<string, number>>;
  readonly log: string;
}

/** More than these fit on no screen. */
const FIGURES_MAX = 8;
const LOG_LENGTH_MAX = 120;
/** What the role says already. */
const KNOWN = ['up', 'leads'];

export class NodesFollower {
  readonly #statuses: Tail;
  readonly #metrics: Tail;
  readonly #logs: ReadonlyMap<string, Tail>;
  readonly #last = new Map<string, MetricLine>();
  readonly #nodes: Map<string, NodeProgress>;
  readonly #chosen: ChosenFigures;

  constructor(directory: string, nodes: readonly string[], chosen: ChosenFigures) {
    this.#chosen = chosen;
    this.#statuses = new Tail(join(directory, RunFile.status));
    this.#metrics = new Tail(join(directory, RunFile.metrics));
    this.#logs = new Map(
      nodes.map((node) => [node, new Tail(join(directory, 'nodes', `${node}.log`))]),
    );
    this.#nodes = new Map(nodes.map((node) => [node, { node, role: null, figures: {}, log: '' }]));
  }

  look(): readonly NodeProgress[] {
    this.#statuses.read(({ node, role, membership, version }) => {
      const words = [role, membership, role && version].filter((word) => typeof word === 'string');
      this.#note(String(node), { role: words.map((word) => shownName(word)).join(', ') || null });
    });
    this.#metrics.read((line) => this.#measure(line));
    for (const [node, tail] of this.#logs) {
      tail.read((line) => {
        const { event, text } = logLineOf(node, line);
        this.#note(node, { log: sanitize(clip(`${event} ${text}`.trim(), LOG_LENGTH_MAX)) });
      });
    }
    return [...this.#nodes.values()];
  }

  #measure(line: JsonObject): void {
    const { node, time, values } = line as unknown as MetricLine;
    if (typeof time !== 'number' || typeof values !== 'object' || values === null) return;
    const figures = figuresOf({ node, time, values }, this.#last.get(node)).map(
      ([name, value]) => [shownName(name), Number(value.toPrecision(3))] as const,
    );
    this.#last.set(node, { node, time, values });
    this.#chosen.take(node, time / 1e9, figures);
    const shown = figures.filter(([name]) => !KNOWN.includes(name)).slice(0, FIGURES_MAX);
    this.#note(node, { figures: Object.fromEntries(shown) });
  }

  #note(node: string, news: Partial<NodeProgress>): void {
    const known = this.#nodes.get(node);
    if (known !== undefined) this.#nodes.set(node, { ...known, ...news });
  }
}
