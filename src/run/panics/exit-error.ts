// Finds the error with which a process ended, in the same way on every runtime.

import { findErrorLine } from '../../runtime/lifecycle/error-line.ts';
import type { ProcessEnd } from '../../runtime/observation/process-output.ts';
import { fatalSignalOf, wasKilled } from './recognise.ts';
import type { PanicReport } from './report.ts';

/** Servers report routine failures, such as an unreachable peer, at these levels. */
const ROUTINE =
  /^[^a-z]*\b(TRACE|DEBUG|INFO|NOTICE|WARN(ING)?)\b|(level\W{1,4}|\[)(trace|debug|info|notice|warn(ing)?)\b|^[IW]\d{4} /;

export interface ExitError {
  /** As the node logged it, so it may contain secrets. */
  readonly text: string;
  readonly isPanic: boolean;
}

/** `lines` were logged shortly before the end. Null if they do not explain it. */
export function exitError(
  lines: readonly string[],
  end: ProcessEnd,
  panic: PanicReport | null,
): ExitError | null {
  if (panic !== null)
    return panic.text === fatalSignalOf(end) ? null : { text: panic.text, isPanic: true };
  if (end.code === 0 || wasKilled(end)) return null;
  const text = findErrorLine(lines.filter((line) => !ROUTINE.test(line)));
  return text === null ? null : { text, isPanic: false };
}
