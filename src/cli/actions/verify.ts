// The action of `ordeal verify SOURCE`.

import { hostMonotonicMs } from '../../base/clock.ts';
import { count } from '../../base/text.ts';
import { policyOf } from '../../campaign/applied-known.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { projectFolder } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { partsOf } from '../../run/parts.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { idOf, PASSED } from '../../verdict/outcome.ts';
import { assumedRate, rateOf, trialsFor } from '../../verify/confidence.ts';
import { undecided } from '../../verify/repeat-finding.ts';
import { priorReservationOf, reservationOf } from '../../verify/reservations.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import type { ExitCode } from '../exit-codes.ts';
import { findKnownFile, prepareGate } from '../gate/prepare.ts';
import type { VerifyOptions } from '../options/verify.ts';
import { listUnhealedAtExit } from '../run/unhealed.ts';
import { reportVerification } from '../verify/report.ts';
import { saveResults } from '../verify/save.ts';
import { keptFlags, overrideArguments, readSubject } from '../verify/subject.ts';
import { rateText } from '../verify/terminal.ts';
import { performTrials } from '../verify/trials.ts';

const ADAPTED =
  'a fault on all nodes, or on all but one, follows that change, and the earlier rate saves no trial';

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  options: VerifyOptions,
): Promise<ExitCode> {
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const subject = await readSubject(name, options);
  const { reproduction, registry } = subject;
  const { spec, finding, change } = reproduction;
  const known = options.known ?? findKnownFile(projectFolder(registry));
  const reporting = prepareGate({ ...options, known }, [registry.config?.path, subject.path]);
  const rate = rateOf(reproduction);
  const needed = trialsFor(options.confidence, assumedRate(reproduction, options.confidence));
  if (change?.isRunnable === false) {
    const untried = undecided({ trials: [], outcome: PASSED }, change.misfit ?? change.text);
    const regression = subject.regression ? subject.path : null;
    const verified = { ...untried, subject, needed, regression, durationMs: 0 };
    return reportVerification(output, verified, { ...options, reporting });
  }
  const kind = nodeKindOf(partsOf(spec, registry).system, spec);
  const { runtime } = await chooseRuntime(spec.runtime, [kind], {
    mayAttach: true,
    progress: note,
    continueInside,
  });
  if (runtime.name === 'attach') listUnhealedAtExit(output);

  const prior = priorReservationOf(reproduction);
  const trials = count(needed, 'trial');
  if (prior === null) note(`verifying ${idOf(finding)}: ${rateText(rate)}, so ${trials} must pass`);
  else note(`${trials} can show that ${idOf(finding)} is still there, but not that it is gone`);
  if (change !== undefined) note(change.misfit ? change.text : `${change.text}; ${ADAPTED}`);
  const kept = keptFlags(subject);
  if (kept !== '') note(`keeping the stored ${kept}; pass the same flag to override a value`);

  // Other settings or nodes may fail more often than those to which a later fix is applied.
  const measures = overrideArguments(subject).length === 0 && change === undefined;
  const began = hostMonotonicMs();
  const tried = await performTrials(output, subject, { ...options, runtime, needed, measures });
  const durationMs = Math.round(hostMonotonicMs() - began);
  const reservation = reservationOf(reproduction, tried, policyOf(reporting));
  const verification =
    reservation === null ? tried : undecided(tried, `${trials} passed, but ${reservation}`);
  const regression = saveResults(subject, measures ? tried.measurement : null, {
    isGone: verification.answer === 'gone',
    savesTest: options.save === 'on',
    note,
  });
  const verified = { ...verification, subject, needed, regression, durationMs };
  return reportVerification(output, verified, { ...options, reporting });
}
