// Checks `--known` and `--junit` before a sweep starts.

import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { messageOf, UsageError } from '../../base/errors.ts';
import type { FileKnown } from '../../campaign/file-types.ts';
import { readKnownFile } from '../../campaign/read-file.ts';
import { KNOWN_FILE } from '../../sweep/software/files.ts';
import type { ReportOptions } from '../options/sweep-report.ts';
import { shownPath } from '../shown-path.ts';

export interface Reporting {
  /** The known file, as it is shown. It may not exist yet. */
  readonly file: string;
  readonly known: readonly FileKnown[];
  readonly junit: string | undefined;
  /** The files that may change before `--resume`. */
  readonly files: readonly string[];
  /** The arguments that a resumed sweep needs. */
  readonly flags: readonly string[];
}

/** The default known file is in the project's `folder`, or else in the working directory. */
export function prepareReporting(
  { known, junit }: Partial<ReportOptions>,
  configPath?: string,
  folder: string = dirname(configPath ?? '.'),
): Reporting {
  const preferred = resolve(folder, KNOWN_FILE);
  const found = known ?? [preferred, KNOWN_FILE].find((path) => existsSync(path));
  const file = shownPath(resolve(found ?? preferred));
  const entries = found === undefined ? [] : readKnownFile(file);
  if (junit !== undefined) prepareJunit(junit, [file, configPath ?? file]);
  return {
    file,
    known: entries,
    junit,
    files: [known, junit].flatMap((path) => (path === undefined ? [] : resolve(path))),
    flags: [
      ...(found === undefined ? [] : ['--known', file]),
      ...(junit === undefined ? [] : ['--junit', junit]),
    ],
  };
}

function prepareJunit(path: string, inputs: readonly string[]): void {
  const refusal = (reason: string): UsageError =>
    new UsageError({
      message: `--junit: cannot write ${path}: ${reason}`,
      hint: 'name a file in a writable directory, such as junit.xml',
    });
  if (inputs.some((input) => resolve(input) === resolve(path)))
    throw refusal('it is an input of the sweep');
  if (path === '-' || path.endsWith('/') || (existsSync(path) && !statSync(path).isFile()))
    throw refusal('it is not a regular file');
  try {
    mkdirSync(dirname(path), { recursive: true });
    accessSync(dirname(path), constants.W_OK);
  } catch (error) {
    throw refusal(messageOf(error));
  }
}
