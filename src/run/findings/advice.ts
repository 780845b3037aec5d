// Selects the advice that explains a finding.

import { hypothesesOf } from '../../../checkers/diagnosis/hypotheses.ts';
import type { Advice } from '../../system/advice.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';

/** `all` is the advice for the settings that the cluster had. */
export function withAdvice(finding: Finding, all: readonly Advice[]): Finding {
  const names: readonly string[] = [
    idOf(finding),
    finding.signature,
    ...hypothesesOf(idOf(finding)),
  ];
  const kinds = finding.faultKinds?.flat() ?? [];
  const fitting = all.filter(
    ({ findings, faults }) =>
      findings.some((name) => names.includes(name)) &&
      (faults?.some((kind) => kinds.includes(kind)) ?? true),
  );
  const settings = fitting.filter(({ isDocumented }) => !isDocumented);
  const advice =
    settings.length > 0
      ? settings.map(({ text }) => text)
      : fitting.map(({ text, source }) => `${text} This is documented behaviour: ${source}`);
  return advice.length === 0 ? finding : { ...finding, advice };
}
