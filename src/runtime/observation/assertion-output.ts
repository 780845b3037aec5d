// What runtimes collect of the assertions in a program (docs/reference/assertions.md). They only carry
// lines; src/run/assertions parses them.

import { createLineSplitter } from '../../node/line-splitter.ts';
import type { NodeId } from '../../node/types.ts';

/** Names the file to which the Antithesis SDKs write. */
export const ASSERTION_VARIABLE = 'ANTITHESIS_SDK_LOCAL_OUTPUT';
/** In containers and simulated processes. /dev is never read-only, and never holds a node's data. */
export const ASSERTION_DIRECTORY = '/dev/ordeal';
export const SIMULATED_ASSERTION_FILE = `${ASSERTION_DIRECTORY}/assertions.jsonl`;
/** In UTF-16 units. */
export const ASSERTION_LENGTH_MAX = 1024 * 1024;

export interface AssertionOutput {
  /**
   * - `line`: `text` is a line from the SDK's file or from the log.
   * - `dropped`: output was lost, and `text` is the reason.
   * - `redirected`: the user has set the variable to `text`.
   * - `reused`: a process has overwritten a file that an earlier one may still be using.
   */
  readonly kind: 'line' | 'dropped' | 'redirected' | 'reused';
  readonly text: string;
}

export type ReportAssertion = (output: AssertionOutput) => void;

/** `time` is in nanoseconds since the start of the run. It must not throw. */
export type RecordAssertion = (node: NodeId, time: number, output: AssertionOutput) => void;

const TOO_LONG: AssertionOutput = { kind: 'dropped', text: 'a line is longer than 1 MiB' };
const ASSERTION_KEY = /"antithesis_assert"\s*:/;

export function assertionLine(text: string): AssertionOutput {
  return text.length > ASSERTION_LENGTH_MAX ? TOO_LONG : { kind: 'line', text };
}

/** Reports a log line if it has an assertion, and returns whether it has. */
export function scanLogLine(line: string, report: ReportAssertion): boolean {
  const isAssertion = ASSERTION_KEY.test(line);
  if (isAssertion) report(assertionLine(line));
  return isAssertion;
}

/** Takes chunks of an SDK's file. */
export function createAssertionSplitter(report: ReportAssertion): (chunk: string) => void {
  return createLineSplitter(
    (line) => report(assertionLine(line)),
    () => report(TOO_LONG),
  );
}

/** Reports the user's own value of the variable, and returns whether there is one. */
export function reportRedirection(value: string | undefined, report: ReportAssertion): boolean {
  if (value !== undefined) report({ kind: 'redirected', text: value });
  return value !== undefined;
}
