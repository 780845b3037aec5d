// Finds the processes that a breakpoint would change: when a thread traps while SIGTRAP is ignored
// or blocked, Linux resets the signal's action to the default.

import { readdirSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';

export function wouldLoseSigtrapAction(pid: number): boolean {
  const statusOf = (thread: number | string): string =>
    unlessGone(() => readFileSync(`/proc/${pid}/task/${thread}/status`, 'latin1'), '');
  const status = statusOf(pid);
  if (hasSigtrap(status, 'SigIgn')) return true;
  if (!hasSigtrap(status, 'SigCgt')) return false;
  // Only sleeping threads count, because Go's runtime blocks all signals for short periods.
  return unlessGone(() => readdirSync(`/proc/${pid}/task`), [])
    .map(statusOf)
    .some((each) => /^State:\tS/m.test(each) && hasSigtrap(each, 'SigBlk'));
}

function hasSigtrap(status: string, field: string): boolean {
  const [, mask = '0'] = new RegExp(`^${field}:\\t(\\w+)`, 'm').exec(status) ?? [];
  return ((BigInt(`0x${mask}`) >> BigInt(constants.signals.SIGTRAP - 1)) & 1n) === 1n;
}

function unlessGone<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}
