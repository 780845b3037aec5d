// The action of `ordeal verify SOURCE`.

import { hostMonotonicMs } from '../../base/clock.ts';
import { count } from '../../base/text.ts';
import { policyOf } from '../../campaign/applied-known.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { projectFolder } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { partsOf } from '../../run/parts.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { idOf } from '../../verdict/outcome.ts';
import { acceptedLookalike } from '../../verify/assess-trial.ts';
import { lacksRate, rateOf, trialsFor } from '../../verify/confidence.ts';
import { undecided } from '../../verify/repeat-finding.ts';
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

const NO_RATE =
  'passed, but a failure from a search or a shrunk simulation can be far rarer, and this one has not recurred on another seed; run ordeal verify on the unfixed code to measure its rate';

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  options: VerifyOptions,
): Promise<ExitCode> {
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const subject = await readSubject(name, options);
  const { reproduction, registry } = subject;
  const { spec, finding } = reproduction;
  const known = options.known ?? findKnownFile(projectFolder(registry));
  const reporting = prepareGate({ ...options, known }, [registry.config?.path, subject.path]);
  const kind = nodeKindOf(partsOf(spec, registry).system, spec);
  const { runtime } = await chooseRuntime(spec.runtime, [kind], {
    mayAttach: true,
    progress: note,
    continueInside,
  });
  if (runtime.name === 'attach') listUnhealedAtExit(output);

  const rate = rateOf(reproduction);
  const isUnrated = lacksRate(reproduction);
  // Without a rate, more trials would not change the answer.
  const needed = trialsFor(options.confidence, isUnrated ? { hits: 0, of: 0 } : rate);
  note(`verifying ${idOf(finding)}: ${rateText(rate)}, so ${count(needed, 'trial')} must pass`);
  const kept = keptFlags(subject);
  if (kept !== '') note(`keeping the stored ${kept}; pass the same flag to override a value`);

  // Other settings may fail more often than those to which a later fix is applied.
  const measures = overrideArguments(subject).length === 0;
  const began = hostMonotonicMs();
  const tried = await performTrials(output, subject, { ...options, runtime, needed, measures });
  const durationMs = Math.round(hostMonotonicMs() - began);
  const lookalike = acceptedLookalike(tried.trials, finding, policyOf(reporting));
  const doubt = isUnrated
    ? `${count(needed, 'trial')} ${NO_RATE}`
    : lookalike && `${idOf(lookalike)} is accepted, but may be another form of ${idOf(finding)}`;
  const verification = doubt && tried.answer === 'gone' ? undecided(tried, doubt) : tried;
  const regression = saveResults(subject, measures ? tried.measurement : null, {
    isGone: verification.answer === 'gone',
    savesTest: options.save === 'on',
    note,
  });
  const verified = { ...verification, subject, needed, regression, durationMs };
  return reportVerification(output, verified, { ...options, reporting });
}
