// A workload: what clients ask for, and the checkers that judge the answers. The clients themselves
// belong to the system, which lists the workloads it can serve.

import type { Checker } from '../checkers/checker.ts';
import type { Json, JsonObject } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import type { Generator } from '../src/generator/generator.ts';
import type { LoadShape } from './load-shape.ts';

/**
 * What a run may ask of its workload beyond the load; a workload names those that mean something to
 * it.
 */
export interface WorkloadSettings {
  /** Consistency models that must hold, all of them; the workload's own unless given. */
  readonly consistency?: readonly string[];
  /** Accounts may be below zero. */
  readonly negativeBalances?: boolean;
  /** Elements may come out of a queue more than once. */
  readonly atLeastOnce?: boolean;
  /** How long ago a value may have been replaced that is read; milliseconds. */
  readonly maxStaleness?: number;
  /** How many later versions of it there may be. */
  readonly maxVersionsBehind?: number;
}

/** What a run wants of its workload. */
export interface WorkloadOptions {
  readonly random: Random;
  readonly concurrency: number;
  /** Operations on one key before it is retired. */
  readonly operationsPerKeyMax: number;
  /** Keys in use at one time. */
  readonly keys: number;
  /** The system's own settings for this run: what is promised may depend on them. */
  readonly systemOptions: JsonObject;
  readonly settings?: WorkloadSettings;
  readonly shape?: LoadShape;
}

/** One run's worth of a workload. */
export interface WorkloadRun {
  /** The main phase, with no pace and no end: the run adds rate and time limit. */
  readonly generator: Generator;
  /** Asked after everything is healed; finite. Null where the workload needs no final reads. */
  readonly final: (() => Generator) | null;
  /** How long the final reads may take, in milliseconds; default: 20,000. */
  readonly finalTimeoutMs?: number;
  readonly checkers: readonly Checker[];
  /** Kinds of operation (`f`) of which at least one must succeed, or the run shows nothing. */
  readonly required: readonly string[];
}

/** The code of the `fail` with which an operation is answered that a client does not have. */
export const NOT_OFFERED = 'not-offered';

/** An operation that a workload asks for: what it gives a client, and what it wants back. */
export interface OperationShape {
  /** A few words, lower case: `adds an element`. */
  readonly summary: string;
  /** Whether it concerns one key. */
  readonly key: boolean;
  /**
   * What the invocation's value is, in words; null where it has none. One of several parts begins
   * with their names, `{owner, wait}`, by which clients by mapping know them.
   */
  readonly takes: string | null;
  /** What an `ok` must carry, in words; null: nothing, the value that was asked for is recorded. */
  readonly gives: string | null;
  /** Whether an answer can be that at all; a client that gives another ends the run. */
  readonly fits?: (value: Json) => boolean;
  /** It has no effect: one that failed or got no answer is a `fail`, never an `info`. */
  readonly idempotent?: boolean;
  /** When a `fail` is a regular answer, in words. */
  readonly refused?: string;
  /** A client may lack it: it is answered by a `fail` with the code `not-offered`, and left out. */
  readonly optional?: boolean;
}

/** What clients ask for, and the checkers that judge the answers. */
export interface Workload {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  /** What a system promises that it is for; goes on after "it promises that". */
  readonly promise: string;
  /** The run performs its operations by itself, so every system can serve it. */
  readonly needsNoClient?: true;
  /** Nodes can serve it without a word to each other, so that none need be cut off either. */
  readonly servedAlone?: true;
  /** By `f`: every operation that its clients may be asked for, in the end too. */
  readonly operations: Readonly<Record<string, OperationShape>>;
  /** The settings that mean something to it. */
  readonly settings?: readonly (keyof WorkloadSettings)[];
  create(options: WorkloadOptions): WorkloadRun;
}

/** The models to judge by, as the transactional checkers take them. */
export function consistencyOf(settings: WorkloadSettings | undefined): {
  readonly consistency: readonly string[];
} {
  return { consistency: settings?.consistency ?? ['strict-serializable'] };
}
