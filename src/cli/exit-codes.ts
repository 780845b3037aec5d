// Maps the gate's statuses, and errors, to exit codes (docs/reference/exit-codes.md).

import {
  CapabilityError,
  InputError,
  InterruptedError,
  OrdealError,
  UsageError,
} from '../base/errors.ts';
import type { Gated } from '../verdict/gate.ts';
import { gateOf, type Status } from '../verdict/status.ts';

export const exitCodes = {
  valid: 0,
  invalid: 1,
  unknown: 2,
  interrupted: 130,
  usage: 254,
  harness: 255,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** What each code means, in words; help and README print it. */
export const exitCodeMeanings: Readonly<Record<keyof typeof exitCodes, string>> = {
  valid: 'valid: no violation was found, and the run was conclusive',
  invalid: 'invalid: a checker found a violation',
  unknown: 'unknown: the run was inconclusive; the output gives the reason',
  interrupted: 'interrupted; the partial run is kept',
  usage: 'usage, configuration or input error',
  harness: 'harness failure: Ordeal could not complete the run',
};

/** A verdict is also a status: that of an outcome to which no known entry applies. */
export function exitCodeOfStatus(status: Status): ExitCode {
  return exitCodes[gateOf(status)];
}

/** The exit code of the command that produced the outcome. */
export function exitCodeOf({ status, ending }: Gated): ExitCode {
  const code = exitCodeOfStatus(status);
  return ending === 'interrupted' ? worstExitCode([code, exitCodes.interrupted]) : code;
}

/** Anything that is not an `OrdealError` is a bug, and counts as a failure of the harness. */
export function exitCodeOfError(error: unknown): ExitCode {
  if (!(error instanceof OrdealError)) return exitCodes.harness;
  const isUsage =
    error instanceof UsageError || error instanceof InputError || error instanceof CapabilityError;
  if (isUsage) return exitCodes.usage;
  return error instanceof InterruptedError ? exitCodes.interrupted : exitCodes.harness;
}

/** From worst to best: a failure can never be hidden by another outcome. */
const worstFirst: readonly ExitCode[] = [
  exitCodes.invalid,
  exitCodes.interrupted,
  exitCodes.harness,
  exitCodes.usage,
  exitCodes.unknown,
  exitCodes.valid,
];

/** The code of several runs together. Nothing at all is unknown, for nothing was shown. */
export function worstExitCode(codes: readonly ExitCode[]): ExitCode {
  return worstFirst.find((code) => codes.includes(code)) ?? exitCodes.unknown;
}
