// How far the judging of a large file has come: what is read is counted, and how long it takes to
// judge is told by how long it took to read.

import type { HistorySource } from '../history/import/history-source.ts';
import { chunksAt } from '../history/import/source.ts';

/** Told of a check as it goes on. */
export interface CheckObserver {
  /** So many bytes more have been read. */
  read(bytes: number): void;
  /** Everything is read; to judge it takes about `effort` times as long as that. */
  judging(operations: number, effort: number): void;
}

/** For a check whose process is killed if it overruns its deadline. */
export interface Checkpoints<Result> {
  /** Saves a violation, which is reported if the check does not finish. */
  save(result: Result): Promise<void>;
  /** The checkers have finished, so the process is left to report their results. */
  finish(): void;
}

/**
 * What most checkers take, as a multiple of reading: they look at each operation a few times.
 * Measured with a million operations.
 */
export const USUAL_EFFORT = 0.4;

/** The history at `path`; `-` is standard input, which is called `stdinName`. */
export function watchedSource(
  path: string,
  stdinName: string,
  observer: CheckObserver | undefined,
): HistorySource {
  if (path === '-') return { name: stdinName, chunks: process.stdin };
  if (observer === undefined) return path;
  return { name: path, chunks: counted(chunksAt(path), observer) };
}

async function* counted(
  chunks: AsyncIterable<Uint8Array>,
  observer: CheckObserver,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    observer.read(chunk.length);
    yield chunk;
  }
}
