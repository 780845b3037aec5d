// The local side of `ordeal submit`, for every scheduler: checks the log of each shard, and stores
// its blob and failing runs as soon as they arrive.

import { join, relative, resolve } from 'node:path';
import { type Clock, hostTimestamp } from '../base/clock.ts';
import { InputError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import { createRunDirectory, writeWholeFile } from '../run/stored/stored-run.ts';
import { gateOf } from '../verdict/status.ts';
import { type Blob, makeBlob, parseBlob } from './blob.ts';
import { unframeBlob } from './blob-frames.ts';
import { gateCell } from './cell-gate.ts';
import { mergeBlobs, type NamedBlob } from './merge.ts';
import { failingRuns, unframeRuns, writeRunFiles } from './run-frames.ts';
import { cellsOfShard } from './shard.ts';
import type { Attempt, CampaignPlan, CellResult, PlannedCell } from './types.ts';

export interface SubmissionParts {
  readonly plan: CampaignPlan;
  /** The plan's cells with the entries of `--known`. Default: as in the plan. */
  readonly cells?: readonly PlannedCell[];
  readonly shards: number;
  /** Where runs are stored. */
  readonly out: string;
  /** Where blobs are stored. */
  readonly folder: string;
  /** The UTC day, for known failures. */
  readonly today: string;
  readonly note: (text: string) => void;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

export class Submission {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Failures of the scheduler, which are reported together with the results so far. */
  readonly errors: unknown[] = [];
  /** The number of shards that are running now, for the progress line. */
  running = 0;
  readonly #parts: SubmissionParts;
  readonly #cells: ReadonlyMap<string, PlannedCell>;
  readonly #blobs = new Map<number, NamedBlob>();
  readonly #finished = new Set<number>();
  readonly #noted = new Set<string>();

  constructor(parts: SubmissionParts) {
    this.clock = parts.clock;
    this.signal = parts.signal;
    this.#parts = parts;
    this.#cells = new Map((parts.cells ?? parts.plan.cells).map((cell) => [cell.id, cell]));
  }

  /** Shards are counted from 1. */
  nameOf(shard: number): string {
    return `shard ${shard}/${this.#parts.shards}`;
  }

  isFinished(shard: number): boolean {
    return this.#finished.has(shard);
  }

  unfinished(): readonly number[] {
    const all = Array.from({ length: this.#parts.shards }, (_, index) => index + 1);
    return all.filter((shard) => !this.isFinished(shard));
  }

  /** Prints each text only once, so that a polling loop can repeat it. */
  note(text: string): void {
    if (!this.#noted.has(text)) this.#parts.note(text);
    this.#noted.add(text);
  }

  noteDeadline(): void {
    this.note('deadline exceeded; cells without a result count as unknown');
  }

  /**
   * Stores the results in a task's log, and returns null, or else what is wrong with the log. A task
   * that did not succeed may deliver results too, but its shard remains unfinished.
   */
  receive(shard: number, log: string, hasSucceeded: boolean): string | null {
    const blob = this.#readBlob(shard, log);
    if (typeof blob === 'string') return blob;
    const results = this.#withEarlier(shard, this.#storeRuns(shard, blob.results, log));
    const path = join(this.#parts.folder, `blob-${shard}.json`);
    const stored = makeBlob({ ...blob, results });
    // Shards share one plan object, because thousands of copies would not fit into memory.
    this.#blobs.set(shard, { path, blob: { ...stored, plan: this.#parts.plan } });
    writeWholeFile(path, `${JSON.stringify(stored)}\n`);
    if (!hasSucceeded || this.isFinished(shard)) return null;
    this.#finished.add(shard);
    const failed = results.filter((result) => this.#gateOf(result) !== 'valid').length;
    const detail = failed === 0 ? '' : `: ${count(failed, 'cell')} did not pass`;
    this.note(
      `${this.nameOf(shard)} finished (${this.#finished.size} of ${this.#parts.shards})${detail}`,
    );
    return null;
  }

  /** Empty if no shard has delivered a blob. */
  results(): readonly CellResult[] {
    const blobs = [...this.#blobs.values()];
    return blobs.length === 0 ? [] : mergeBlobs(blobs, this.#parts.plan.hash).results;
  }

  #readBlob(shard: number, log: string): Blob | string {
    const { plan, shards } = this.#parts;
    try {
      const text = unframeBlob(log, 'log');
      if (text === null) return 'the log contains no blob';
      const blob = parseBlob('log', text);
      if (blob.plan.hash !== plan.hash)
        return `the blob is of another plan, from Ordeal ${blob.plan.version}`;
      const ids = (items: readonly { id: string }[]): string =>
        items
          .map(({ id }) => id)
          .sort()
          .join();
      const cells = cellsOfShard(plan.cells, { index: shard, total: shards });
      return ids(blob.results) === ids(cells) ? blob : "the blob does not have this shard's cells";
    } catch (error) {
      if (error instanceof InputError) return error.message;
      throw error;
    }
  }

  /** Replaces the task's run directories with local ones, or with null. */
  #storeRuns(shard: number, results: readonly CellResult[], log: string): readonly CellResult[] {
    const { plan, out, today } = this.#parts;
    const runs = unframeRuns(log);
    const missing = failingRuns(plan.cells, results, today).filter((each) => !runs.has(each));
    if (missing.length > 0) {
      this.note(
        `${this.nameOf(shard)}: the files of ${count(missing.length, 'failing run')} did not fit into its log; the verdicts still count`,
      );
    }
    const store = (attempt: Attempt, cell?: PlannedCell): Attempt => {
      const files = runs.get(attempt.directory ?? '');
      if (files === undefined || cell === undefined) return { ...attempt, directory: null };
      const { seed } = (attempt.end.kind === 'judged' && attempt.end.spec) || cell.spec;
      const directory = createRunDirectory(out, cell.spec.system, hostTimestamp(), seed);
      writeRunFiles(directory, files);
      return { ...attempt, directory: relative(resolve(out), directory) };
    };
    return results.map((result) => {
      if (!result.ran) return result;
      const cell = this.#cells.get(result.id);
      return { ...result, attempts: result.attempts.map((attempt) => store(attempt, cell)) };
    });
  }

  /** A retry never hides a violation that an earlier task of the shard has delivered. */
  #withEarlier(shard: number, results: readonly CellResult[]): readonly CellResult[] {
    const earlier = new Map(this.#blobs.get(shard)?.blob.results.map((each) => [each.id, each]));
    return results.map((result) => {
      const before = earlier.get(result.id);
      if (before === undefined || this.#gateOf(result) === 'invalid') return result;
      const stands = this.isFinished(shard) || !result.ran || this.#gateOf(before) === 'invalid';
      return stands ? before : result;
    });
  }

  #gateOf(result: CellResult): ReturnType<typeof gateOf> {
    const cell = this.#cells.get(result.id);
    return cell === undefined
      ? 'unknown'
      : gateOf(gateCell(cell, result, this.#parts.today).status);
  }
}
