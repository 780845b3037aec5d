// What a sweep adds to `--known` and `--reporter`: a default known file, and `--junit`.

import { dirname, resolve } from 'node:path';
import { KNOWN_FILE } from '../../software/own-output.ts';
import { gateOptions } from '../gate/options.ts';
import { findKnownFile, prepareGate, type Reporting, requireWritable } from '../gate/prepare.ts';
import type { ReportOptions } from '../options/sweep-report.ts';
import { shownPath } from '../shown-path.ts';

export interface SweepReporting extends Reporting {
  /** The arguments that a resumed sweep needs. */
  readonly flags: readonly string[];
}

/** The default known file is in the project's `folder`, or else in the working directory. */
export function prepareReporting(
  { known, junit, reporter = gateOptions.reporter.initial }: Partial<ReportOptions>,
  configPath?: string,
  folder: string = dirname(configPath ?? '.'),
): SweepReporting {
  const found = known ?? findKnownFile(folder);
  const file = shownPath(found === undefined ? resolve(folder, KNOWN_FILE) : resolve(found));
  const shared = prepareGate({ known: found, reporter }, [file, configPath]);
  const named = reporter.map(({ name, path }) => (path === null ? name : `${name}=${path}`)).join();
  const flags = [
    ...(found === undefined ? [] : ['--known', file]),
    ...(named === 'terminal' ? [] : ['--reporter', named]),
  ];
  if (junit === undefined) return { ...shared, file, flags };
  requireWritable('--junit', junit, [file, configPath, ...shared.files]);
  return {
    ...shared,
    file,
    reporters: [...reporter, { name: 'junit', path: junit }],
    files: [...shared.files, resolve(junit)],
    flags: [...flags, '--junit', junit],
  };
}
