// Notes on how a history was read and checked. They go to stderr.

import { span } from '../../report/line.ts';
import type { Output } from '../output.ts';

export function printNotes(output: Output, sentences: readonly string[]): void {
  for (const sentence of sentences) output.progress([span('dim', 'note  '), ` ${sentence}`]);
}
