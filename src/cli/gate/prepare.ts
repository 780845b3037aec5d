// Reads `--known` and checks the paths of `--reporter`, before a command starts anything.

import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import type { AppliedKnown } from '../../campaign/applied-known.ts';
import { readKnownFile } from '../../campaign/read-file.ts';
import { KNOWN_FILE } from '../../software/own-output.ts';
import { shownPath } from '../shown-path.ts';
import { type GateOptions, gateOptions, type ReporterChoice, STDOUT } from './options.ts';

export interface Reporting extends AppliedKnown {
  readonly reporters: readonly ReporterChoice[];
  /** The known file and the reports. They are not part of the tested software. */
  readonly files: readonly string[];
}

type Path = string | null | undefined;

/** The UTC day that decides which known failures have expired. */
function today(): string {
  return hostTimestamp().slice(0, 10);
}

/** The default known file of `sweep` and `verify`: in `folder`, or else in the working directory. */
export function findKnownFile(folder: string): string | undefined {
  return [resolve(folder, KNOWN_FILE), KNOWN_FILE].find((path) => existsSync(path));
}

/** No report may overwrite one of the `inputs`. */
export function prepareGate(
  { known, reporter: reporters = gateOptions.reporter.initial }: Partial<GateOptions>,
  inputs: readonly Path[] = [],
): Reporting {
  const file = known === undefined ? null : shownPath(resolve(known));
  const entries = file === null ? [] : readKnownFile(file);
  const files = known === undefined ? [] : [resolve(known)];
  for (const { path } of reporters) {
    if (path === null || path === STDOUT) continue;
    requireWritable('--reporter', path, [...inputs, ...files]);
    files.push(resolve(path));
  }
  return { file, known: entries, today: today(), reporters, files };
}

/** Creates the file's directory. Throws a `UsageError`. */
export function requireWritable(flag: string, path: string, taken: readonly Path[]): void {
  const refusal = (reason: string): UsageError =>
    new UsageError({
      message: `${flag}: cannot write ${path}: ${reason}`,
      hint: 'name a file in a writable directory, such as reports/junit.xml',
    });
  if (taken.some((other) => other && realPathOf(other) === realPathOf(path)))
    throw refusal('it is an input of this command, or another of its reports');
  if (path === STDOUT || path.endsWith('/') || (existsSync(path) && !statSync(path).isFile()))
    throw refusal('it is not a regular file');
  let existing = dirname(resolve(path));
  while (!existsSync(existing)) existing = dirname(existing);
  try {
    // Permissions say nothing for root, and a recursive mkdir below /proc never returns.
    rmdirSync(mkdtempSync(join(existing, '.ordeal-')));
    mkdirSync(dirname(resolve(path)), { recursive: true });
  } catch (error) {
    throw refusal(`${existing}: ${messageOf(error).split(',')[0]}`);
  }
}

function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : resolve(path);
}
