// How a run that is going on stands, from the files that it writes: its history and its faults,
// read on from where they were read before.

import { join } from 'node:path';
import type { JsonObject } from '../base/json.ts';
import { faultText } from '../report/faults.ts';
import { storedProblem } from '../run/stored/stored-json.ts';
import { RunFile, readStoredRun } from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import type { ResolvedFault } from '../runtime/faults.ts';
import { nodeNames } from '../system/node-names.ts';
import { ChosenFigures, type FigurePlot } from './chosen-figures.ts';
import { type NodeProgress, NodesFollower } from './follow-nodes.ts';
import { Tail } from './tail.ts';

/** Seconds of the run; `until` is null while it is on. */
export interface FaultSpan {
  readonly from: number;
  readonly until: number | null;
}

export interface Progress {
  readonly phase: 'start' | 'main' | 'heal and final reads' | 'done';
  /** Seconds of the run that its history covers. */
  readonly seconds: number;
  readonly invoked: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** Completions per second over the last two seconds of the history. */
  readonly rate: number;
  /** Of what ended ok in these two seconds, milliseconds; null where nothing did. */
  readonly latency: { readonly p50: number; readonly p99: number } | null;
  readonly faults: readonly string[];
  readonly nodes: readonly NodeProgress[];
  /** Names of all figures that nodes measure. */
  readonly figures: readonly string[];
  readonly plots: readonly FigurePlot[];
  /** The most recent ones; the plots show only the last minutes. */
  readonly faultSpans: readonly FaultSpan[];
  /** Null until the run has been judged. */
  readonly verdict: string | null;
  /** The first violation that was found while it went on, in words; null where there is none. */
  readonly violation: string | null;
}

const RATE_WINDOW_NS = 2e9;
const FAULT_SPANS_MAX = 500;

export class Follower {
  readonly #directory: string;
  readonly #spec: RunSpec;
  readonly #history: Tail;
  readonly #faults: Tail;
  readonly #counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  readonly #active = new Map<string, string>();
  readonly #faultSpans = new Map<string, FaultSpan>();
  readonly #nodes: NodesFollower;
  readonly #chosen: ChosenFigures;
  /** When operations that are under way began, by process. */
  readonly #open = new Map<unknown, number>();
  /** The last completions; how long they took is null where they did not end ok. */
  #recent: { readonly time: number; readonly ms: number | null }[] = [];
  #firstNs: number | null = null;
  #lastNs = 0;

  /** `figures` are those to be seen over time. Throws an `InputError` where there is no run. */
  constructor(directory: string, figures: readonly string[] = []) {
    this.#directory = directory;
    const { spec, spares = [] } = readStoredRun(directory).test;
    this.#spec = spec;
    this.#history = new Tail(join(directory, RunFile.history));
    this.#faults = new Tail(join(directory, RunFile.faults));
    this.#chosen = new ChosenFigures(figures);
    this.#nodes = new NodesFollower(directory, [...nodeNames(spec), ...spares], this.#chosen);
  }

  /** Whether the history has more events than `look` has read so far. */
  get isBehind(): boolean {
    return this.#history.isBehind;
  }

  /** Reads what was written since the last time. */
  look(): Progress {
    this.#history.read((line) => this.#event(line));
    this.#faults.read((line) => this.#fault(line));
    const since = this.#lastNs - RATE_WINDOW_NS;
    this.#recent = this.#recent.filter(({ time }) => time > since);
    const { results } = readStoredRun(this.#directory);
    const { invoke, ok, fail, info } = this.#counts;
    const spanNs = Math.min(RATE_WINDOW_NS, this.#lastNs - (this.#firstNs ?? 0));
    return {
      phase: results !== null ? 'done' : this.#phase(),
      seconds: this.#lastNs / 1e9,
      invoked: invoke,
      ok,
      fail,
      info,
      rate: spanNs <= 0 ? 0 : this.#recent.length / (spanNs / 1e9),
      latency: this.#latency(),
      faults: [...this.#active.values()],
      nodes: this.#nodes.look(),
      figures: this.#chosen.names,
      plots: this.#chosen.plots,
      faultSpans: [...this.#faultSpans.values()],
      verdict: results?.verdict ?? null,
      violation: results?.stopped == null ? null : 'the run stopped at its first violation',
    };
  }

  #phase(): Progress['phase'] {
    if (this.#firstNs === null) return 'start';
    const mainNs = this.#lastNs - this.#firstNs;
    return mainNs > this.#spec.timeLimitMs * 1e6 ? 'heal and final reads' : 'main';
  }

  #event({ type, time, process }: JsonObject): void {
    if (process === 'nemesis' || typeof time !== 'number') return;
    this.#firstNs ??= time;
    this.#lastNs = time;
    if (type === 'invoke' || type === 'ok' || type === 'fail' || type === 'info') {
      this.#counts[type]++;
      if (type === 'invoke') this.#open.set(process, time);
      else {
        const began = this.#open.get(process) ?? time;
        this.#open.delete(process);
        this.#recent.push({ time, ms: type === 'ok' ? (time - began) / 1e6 : null });
      }
    }
  }

  #latency(): Progress['latency'] {
    const all = this.#recent.flatMap(({ ms }) => ms ?? []).sort((one, other) => one - other);
    const quantile = (part: number): number => all[Math.ceil(part * all.length) - 1] ?? 0;
    return all.length === 0 ? null : { p50: quantile(0.5), p99: quantile(0.99) };
  }

  #fault(line: JsonObject): void {
    // What is no line of a fault is left out here; a check of the run names it.
    if (storedProblem(line, 'faults') !== null) return;
    const { event, id, resolved, ...times } = line as unknown as {
      readonly event: string;
      readonly id: string;
      readonly resolved: ResolvedFault;
      /** When it began. */
      readonly time: number;
      /** The same, and when it ended, once it has. */
      readonly injectedAt: number;
      readonly healedAt: number;
    };
    const span =
      event === 'heal'
        ? { from: times.injectedAt / 1e9, until: times.healedAt / 1e9 }
        : { from: times.time / 1e9, until: null };
    this.#faultSpans.set(id, span);
    if (event === 'heal') this.#active.delete(id);
    else this.#active.set(id, `${id} ${faultText(resolved.kind, resolved)}`);
    for (const oldest of this.#faultSpans.keys()) {
      if (this.#faultSpans.size <= FAULT_SPANS_MAX) break;
      if (!this.#active.has(oldest)) this.#faultSpans.delete(oldest);
    }
  }
}
