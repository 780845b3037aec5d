// Selects the signal of a graceful stop as Docker does, for the runtimes that send it themselves.

import type { GracefulStop } from '../implementation.ts';

/** Linux's signals from number 1. This machine may number them differently. */
const NUMBERED = `HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD
  CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS`.split(/\s+/);

/** Returns a full name: `int` and `2` become `SIGINT`. `ofImage` is the image's `STOPSIGNAL`. */
export function stopSignalOf({ signal, prefersImage }: GracefulStop, ofImage?: string): string {
  const text = (prefersImage && ofImage) || signal;
  return `SIG${NUMBERED[Number(text) - 1] ?? text.toUpperCase().replace(/^SIG/, '')}`;
}
