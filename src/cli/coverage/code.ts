// Code coverage for the commands: stores it after a run or search, and merges it for the report.

import { writeFileSync } from 'node:fs';
import { HarnessError, InputError, messageOf } from '../../base/errors.ts';
import { type FileCounts, LineCounts } from '../../coverage/code/line-counts.ts';
import { hashOfSource } from '../../coverage/code/source-lines.ts';
import { type StoredCode, storeCode } from '../../coverage/code/stored-code.ts';
import { lcovText } from '../../report/code-coverage.ts';
import { span } from '../../report/line.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';

const NO_SOURCES =
  'no JavaScript outside node_modules ran; bundled systems need a checkout of Ordeal';

export interface MergedCode {
  /** One version of each file, sorted by its displayed path. */
  readonly files: readonly FileCounts[];
  readonly notes: readonly string[];
}

/** A problem is only reported, so that it cannot hide the verdict. */
export function saveCode(
  output: Output,
  directory: string,
  system: string,
  files: readonly FileCounts[],
): void {
  const warn = (why: string): void =>
    output.progress([span('unknown', 'code coverage not stored: '), why]);
  try {
    if (files.length === 0) warn(NO_SOURCES);
    else storeCode(directory, system, files);
  } catch (error) {
    if (!(error instanceof HarnessError)) throw error;
    warn(error.message);
  }
}

/** Uses the runs of each file's current version or, if there are none, those of its latest. */
export function mergeCode(stored: readonly StoredCode[]): MergedCode {
  const inOrder = stored.toSorted((a, b) => a.storedAt.localeCompare(b.storedAt));
  const all = new LineCounts().add(inOrder.flatMap(({ files }) => files)).files;
  const latest = [...new Map(all.map((file) => [file.path, file])).values()];
  const notes: string[] = [];
  const files = latest.map((file) => {
    const path = shownPath(file.path);
    const hash = hashOfSource(file.path);
    const versions = all.filter((other) => other.path === file.path);
    const current = versions.find(({ sha256 }) => sha256 === hash);
    if (current === undefined) {
      notes.push(`${path} has changed or is missing: lines refer to the last version that ran`);
    } else if (versions.length > 1) {
      notes.push(`${path}: runs of other versions of this file are not counted`);
    }
    return { ...(current ?? file), path };
  });
  return { files: files.sort((a, b) => (a.path < b.path ? -1 : 1)), notes };
}

export function writeLcov(path: string, stored: readonly StoredCode[]): void {
  if (stored.length === 0) {
    throw new InputError({
      message: '--lcov: none of these runs recorded code coverage',
      hint: 'pass --code-coverage to `ordeal run` or `ordeal hunt`',
    });
  }
  const text = lcovText(mergeCode(stored).files);
  try {
    writeFileSync(path, text);
  } catch (cause) {
    throw new InputError({ message: `--lcov: cannot write ${path}: ${messageOf(cause)}`, cause });
  }
}
