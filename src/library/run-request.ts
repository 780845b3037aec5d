// What a program asks of `run`, and what it gets.

import type { Verdict } from '../../checkers/checker.ts';
import type { JsonObject } from '../base/json.ts';
import type { SystemDefinition } from '../config/definition.ts';
import type { RuntimeName } from '../runtime/types.ts';

/** What to run. Whatever is absent is as `ordeal run` has it. */
export interface RunRequest {
  /**
   * A system's definition; or its name, for one that comes with Ordeal or of `ordeal.config.ts`.
   */
  // biome-ignore lint/suspicious/noExplicitAny: its own workloads are nothing to a run.
  readonly system: string | SystemDefinition<any>;
  readonly workload?: string;
  /** Kinds of faults; empty for none. */
  readonly nemesis?: readonly string[];
  readonly runtime?: RuntimeName | 'auto';
  readonly nodes?: number;
  readonly concurrency?: number;
  /** Operations per second over all clients; null for as fast as they can. */
  readonly rate?: number | null;
  /** Length of the main phase. */
  readonly timeLimitMs?: number;
  readonly seed?: number;
  /** The system's own settings. */
  readonly options?: JsonObject;
  /** Where runs are stored. */
  readonly out?: string;
}

/** What a run came to. */
export interface RunReport {
  readonly verdict: Verdict;
  /** What `results.json` in its folder holds. */
  readonly results: JsonObject;
  readonly seed: number;
  /** The run's folder: `ordeal report` and `ordeal explain` take it. */
  readonly directory: string;
}
