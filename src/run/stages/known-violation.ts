// Finds out whether a run in progress is already invalid, so that it can skip its long waits.

import type { LiveRun } from '../live-run.ts';
import { crashesOf } from '../recovery/crashes.ts';
import { recoveryResult } from '../recovery/result.ts';
import type { PreparedRun } from './prepare.ts';
import { isGuaranteed } from './recover.ts';

/** Always false in an exploring run, which needs a result for each of its faults. */
export function isKnownInvalid(run: PreparedRun, live: LiveRun): boolean {
  if (run.spec.exploration) return false;
  const { recoverWithinMs: limitMs, exemption } = run;
  const { result: recovery } = recoveryResult({
    ...{ limitMs, exemption, faults: live.faults },
    failure: live.recovery?.failure ?? null,
    crashes: crashesOf(live.exits.unexpected, live.faults, limitMs),
    isGuaranteed: isGuaranteed(run),
    isOnlyCheck: false,
  });
  const results = [recovery, run.panics?.result(), run.assertions.addTo(run.invariants.result)];
  return (
    results.some((result) => result?.verdict === 'invalid') ||
    run.work.probes?.hasViolation() === true
  );
}
