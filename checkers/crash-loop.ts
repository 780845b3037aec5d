// The rule for a crash loop, which applies to first starts, to recovery and to the `restart` check.

/** Fewer exits than this may be bad luck. */
const EXITS_MIN = 3;

/** `exits` counts one service's consecutive exits after a fault. */
export function isCrashLoop(exits: number): boolean {
  return exits >= EXITS_MIN;
}
