// Sends the result of a run, a search or a sweep to its reporters.

import { hostWallMs, timestampOf } from '../../base/clock.ts';
import { type CommandResult, summarizeCommand } from '../../campaign/command-summary.ts';
import { type ExitCode, exitCodeOf } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import type { Reporting } from './prepare.ts';
import { type ReportContext, report } from './reporters.ts';

export interface CommandReport
  extends CommandResult,
    Pick<ReportContext, 'folder' | 'terminal' | 'document' | 'junit'> {}

export interface ReportSettings {
  readonly json: boolean;
  readonly reporting: Reporting;
}

export function reportCommand(
  output: Output,
  result: CommandReport,
  { json, reporting }: ReportSettings,
): ExitCode {
  const { gated, durationMs } = result;
  const exitCode = exitCodeOf(gated);
  const summary = summarizeCommand(result, exitCode, timestampOf(hostWallMs() - durationMs));
  const document = { ...result.document, exitCode, gate: gated, limits: gated.limits };
  return report(reporting.reporters, json, { ...result, output, summary, document, out: '.' })
    .exitCode;
}
