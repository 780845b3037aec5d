// Passes a verification through the gate, and sends the result to the reporters.

import { applyKnown } from '../../campaign/applied-known.ts';
import { commandLine, configArguments } from '../../report/repeat-command.ts';
import { countOf } from '../../search/trials/count-trial.ts';
import { idOf } from '../../verdict/outcome.ts';
import { assumedRate, confidenceAfter, excludedRate, rateOf } from '../../verify/confidence.ts';
import type { Verification } from '../../verify/types.ts';
import type { ExitCode } from '../exit-codes.ts';
import { type CommandReport, type ReportSettings, reportCommand } from '../gate/report-command.ts';
import type { VerifyOptions } from '../options/verify.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { overrideArguments, type Subject } from './subject.ts';
import { type VerifyDocument, verificationLines } from './terminal.ts';

export interface Verified extends Verification {
  readonly subject: Subject;
  readonly needed: number;
  readonly regression: string | null;
  readonly durationMs: number;
}

export function reportVerification(
  output: Output,
  verified: Verified,
  options: ReportSettings & Pick<VerifyOptions, 'confidence' | 'config' | 'out'>,
): ExitCode {
  const { subject, outcome, durationMs } = verified;
  const { finding, spec } = subject.reproduction;
  // A bug is usually still accepted while its fix is verified.
  const known = verified.answer === 'still-there' ? [] : options.reporting.known;
  // One plan cannot show that the finding of a strict entry is gone.
  const gated = applyKnown({ ...outcome, isWhole: false }, { ...options.reporting, known });
  const answer = gated.status === 'unknown' ? 'could-not-tell' : verified.answer;
  const repeat = commandLine([
    ...['verify', subject.sweep ?? subject.path, '--id', idOf(finding)],
    ...[...overrideArguments(subject), ...configArguments(options.config)],
  ]);
  const document = documentOf({ ...verified, answer }, options.confidence, repeat);
  const result: CommandReport = {
    ...{ command: 'verify', test: spec, gated, durationMs, document, folder: options.out },
    evidenceOf: (cause) => {
      const index = verified.trials.findIndex((trial) =>
        trial.outcome.violations.some((each) => [each.id, each.signature].includes(cause ?? '')),
      );
      return { directory: document.trials[index]?.directory ?? null, repeat };
    },
    terminal: () => verificationLines(document, gated),
  };
  return reportCommand(output, result, options);
}

function documentOf(verified: Verified, confidence: number, repeat: string): VerifyDocument {
  const { answer, subject, trials, needed, regression, durationMs } = verified;
  const { finding, spec } = subject.reproduction;
  const rate = rateOf(subject.reproduction);
  const assumed = assumedRate(subject.reproduction, confidence);
  const passed = countOf(trials, 'passed');
  return {
    ...{ answer, id: idOf(finding), signature: finding.signature, system: spec.system },
    confidence: answer === 'gone' ? Number(confidenceAfter(passed, assumed).toFixed(6)) : null,
    excludedRate: answer === 'gone' ? excludedRate(passed, confidence) : null,
    ...{ rate, needed, passed, failed: countOf(trials, 'failed') },
    ...{ source: subject.path, otherIds: subject.otherIds, regression, repeat, durationMs },
    trials: trials.map(({ result, reason, directory, outcome }) => ({
      result,
      reason,
      ids: [...new Set(outcome.violations.map(idOf))],
      directory: directory && shownPath(directory),
    })),
  };
}
