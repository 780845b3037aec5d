// Notes on how a history was read and checked, for stderr, and the warnings below its verdict.

import { type Line, span } from '../../report/line.ts';
import { warningLine } from '../../report/overview/run-warnings.ts';
import type { RunWarning } from '../../results/run.ts';
import type { Output } from '../output.ts';

export function printNotes(output: Output, sentences: readonly string[]): void {
  for (const sentence of sentences) output.progress([span('dim', 'note  '), ` ${sentence}`]);
}

export function warningLines(warnings: readonly RunWarning[] = []): readonly Line[] {
  return warnings.map((warning) => ['  ', ...warningLine(warning)]);
}
