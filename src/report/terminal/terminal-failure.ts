// The short explanation of a failing run: its diagnoses or else its first anomaly, the operations
// involved, the active faults, and the violated guarantee.

import type { Anomaly, Diagnosis } from '../../../checkers/checker.ts';
import { filesOfFault } from '../../../nemeses/index.ts';
import { formatMoment } from '../../base/duration.ts';
import { unreachable } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { adviceOfRun, causeText } from '../../run/findings/findings.ts';
import { isInside } from '../../run/findings/signature.ts';
import { checkerName, INSIDE } from '../../system/invariant.ts';
import type { PlantedBug } from '../../system/system.ts';
import {
  type Account,
  accountOf,
  causeOf,
  findingsOf,
  leadingFindings,
} from '../failure/account.ts';
import { contradictionReasons, type Finding } from '../failure/anomaly-details.ts';
import { occurrencesText, unclassifiedOf } from '../failure/diagnoses.ts';
import type { FaultGroup } from '../failure/rule-faults.ts';
import { cycleLines, modelLines } from '../failure/transactions.ts';
import { type FaultsThen, someFaultLines } from '../faults.ts';
import { indent, type Line, span } from '../line.ts';
import { operationLines } from '../operations.ts';

/** One bug often causes many kinds of anomaly, so the others are only named. */
const UNCLASSIFIED_SHOWN_MAX = 2;

export interface ExplainOptions {
  /** Shows the operations of every diagnosis, and every cycle in full. */
  readonly showsAll: boolean;
  /** Where everything else is to be found. */
  readonly rest: string;
  /** Omits the guarantee after a diagnosis of operations, so that a run's result fits a screen. */
  readonly isBrief?: boolean;
}

/** `bugs` are the planted bugs that were switched on. Empty where no checker objects. */
export function explain(
  results: RunResults,
  history: History,
  bugs: readonly PlantedBug[],
  { showsAll = false, rest = 'in results.json', isBrief }: Partial<ExplainOptions> = {},
): Line[] {
  const findings = findingsOf(results);
  const leading = leadingFindings(results);
  if (leading.length === 0) return [];
  const hasDiagnosis = leading[0]?.diagnosis !== undefined;
  const brief = showsAll ? [] : leading.slice(1).filter(({ diagnosis }) => diagnosis);
  const accounts = leading
    .filter((each) => !brief.includes(each))
    .map((each) => accountOf(each, results, history));
  const others = findings.filter(
    ({ checker, anomaly }) =>
      !leading.some((each) => each.checker === checker && each.anomaly === anomaly),
  );
  const isCompact = isBrief === true && causeLines(leading[0] as Finding, results).length > 0;
  return [
    [span('heading', 'What broke')],
    ...accounts.flatMap((account, index) => [
      ...(index === 0 ? [] : [[]]),
      ...findingLines(account, history, { showsAll, rest }),
      ...causeLines(account.finding, results),
      ...(results.causes ? [] : account.losses.map(({ text }) => indent([text], 2))),
      ...(index === 0 ? insideLines(account) : []).map((line) => indent(line, 2)),
      ...circumstanceLines(account, isCompact).map((line) => indent(line, 2)),
      ...(isBrief && account.finding.diagnosis?.ops.length
        ? []
        : guaranteeLines([account.finding, ...others], account.promise)
      ).map((line) => indent(line, 2)),
    ]),
    ...brief.flatMap((each) =>
      each.diagnosis ? [...diagnosisLines(each.diagnosis), ...causeLines(each, results)] : [],
    ),
    ...(hasDiagnosis ? unclassifiedLines(results, leading) : []),
    ...adviceOfRun(results).map((text) => indent([span('strong', 'Advice'), `: ${text}`], 2)),
    ...bugs.map((bug) =>
      indent([`planted bug ${bug.name} is enabled and violates: ${bug.breaks}`], 2),
    ),
    ...(hasDiagnosis && !showsAll ? [] : otherCycles(others, showsAll, history)),
    ...modelLines(results).map((line) => indent(line, 2)),
    ...(others.length === 0 || (isCompact && findings.length === 1)
      ? []
      : [
          indent(
            [span('dim', `${othersText(others, others.length === findings.length)} ${rest}`)],
            2,
          ),
        ]),
  ];
}

function causeLines({ checker, anomaly, diagnosis }: Finding, results: RunResults): Line[] {
  const text = causeText(results, diagnosis?.id ?? `${checker}/${anomaly.kind}`);
  return text === undefined ? [] : [indent([span('strong', 'Cause'), `: ${text}`], 2)];
}

function othersText(others: readonly Finding[], areAll: boolean): string {
  const more = (number: number): string => count(number, 'more anomaly', 'more anomalies');
  if (!areAll) return more(others.length);
  const rest = others.length > 1 ? ` and ${more(others.length - 1)}` : '';
  return `detected as ${others[0]?.anomaly.kind}${rest}; details`;
}

function diagnosisLines(diagnosis: Diagnosis): Line[] {
  const { id, title, summary } = diagnosis;
  return [
    indent(
      [span('invalid', id), ': ', span('strong', title), ` (${occurrencesText(diagnosis)})`],
      2,
    ),
    indent([...keyPrefix(diagnosis), summary], 4),
  ];
}

/** Omits internal invariants and the `shown` findings, which have their own lines. */
function unclassifiedLines(results: RunResults, shown: readonly Finding[]): Line[] {
  const signatures = shown.map(
    ({ checker, anomaly, diagnosis }) => !diagnosis && `${checker}/${anomaly.kind}`,
  );
  const open = unclassifiedOf(results).filter(
    ({ signature }) => !isInside(signature) && !signatures.includes(signature),
  );
  const more = open.slice(UNCLASSIFIED_SHOWN_MAX).map(({ signature }) => signature);
  return [
    ...open
      .slice(0, UNCLASSIFIED_SHOWN_MAX)
      .map(({ signature, summary }): Line => [span('invalid', signature), `: ${summary}`]),
    ...(more.length === 0 ? [] : [[span('invalid', more.join(', '))]]),
  ].map((line) => indent(['not classified: ', ...line], 2));
}

function findingLines(
  account: Account,
  history: History,
  { showsAll, rest }: ExplainOptions,
): Line[] {
  const { anomaly, diagnosis } = account.finding;
  const cycle = cycleLines(anomaly, showsAll, history);
  return [
    ...(diagnosis ? diagnosisLines(diagnosis) : []),
    // A cycle names its transactions itself.
    ...(cycle.length > 0
      ? shownCycle(anomaly, cycle)
      : [
          ...(diagnosis?.ops.length
            ? []
            : [indent(headline(anomaly, causeOf(anomaly, history)), diagnosis ? 4 : 2)]),
          ...shownOperations(account, rest).map((line) => indent(line, 4)),
        ]),
    ...exitLines(account).map((line) => indent(line, 2)),
  ];
}

/** `promise` is that of the first finding's checker. */
function guaranteeLines(findings: readonly Finding[], promise: string | null): Line[] {
  const checkers = [...new Set(findings.map(({ checker }) => checker))];
  const source = checkerName(checkers[0] ?? '');
  if (promise !== null) return [[`violated guarantee (${source}): ${promise}`]];
  const names = checkers.filter((checker) => checker !== INSIDE);
  if (names.length === 0) return [];
  return [[`violated ${names.length === 1 ? 'check' : 'checks'}: ${names.join(', ')}`]];
}

function exitLines({ exit }: Account): Line[] {
  if (exit === null || exit.lastLines.length === 0) return [];
  return [[`last log lines of ${exit.node}:`], ...exit.lastLines.map((text) => indent([text], 2))];
}

/** Where an invariant was broken: that clients have not seen it, or what they have not seen. */
function insideLines({ finding, inside }: Account): Line[] {
  if (inside === null) return [];
  const when = `internal invariant violated at ${formatMoment(inside.time)}`;
  if (finding.checker === INSIDE) return [[`${when}; no client has observed it yet`]];
  return [[`${when}: `, span('invalid', inside.kind), `: ${inside.summary}`]];
}

/** Every other cycle is explained as well: none of them follows from the first. */
function otherCycles(findings: readonly Finding[], showsAll: boolean, history: History): Line[] {
  return findings.flatMap(({ anomaly }) => {
    const lines = cycleLines(anomaly, showsAll, history);
    return lines.length === 0 ? [] : shownCycle(anomaly, lines);
  });
}

function shownCycle(anomaly: Anomaly, lines: readonly Line[]): Line[] {
  const head: Line =
    contradictionReasons(anomaly).length > 0
      ? headline(anomaly)
      : [span('invalid', anomaly.kind), ': no valid order exists for these transactions'];
  return [indent(head, 2), ...lines.map((line) => indent(line, 4))];
}

export function headline(anomaly: Anomaly, cause: string = anomaly.summary): Line {
  return [...keyPrefix(anomaly), span('invalid', anomaly.kind), `: ${cause}`];
}

function keyPrefix({ key }: Pick<Anomaly, 'key'>): Line {
  return key === undefined ? [] : [span('strong', `key ${key}`), ': '];
}

function shownOperations({ operations, hidden }: Account, rest: string): Line[] {
  if (hidden === 0) return operationLines(operations);
  return [
    [span('dim', `${count(hidden, 'earlier operation')} ${rest}`)],
    ...operationLines(operations),
  ];
}

/** A cause takes a line of the screen, so a single fault then shares the line of its title. */
function circumstanceLines({ faultGroups, faults }: Account, isCompact: boolean): Line[] {
  const lines = faultGroups?.flatMap(groupLines) ?? faultsLines(faults);
  return isCompact && lines.length === 2 ? [lines.flat()] : lines;
}

function faultsLines(then: FaultsThen): Line[] {
  switch (then.when) {
    case 'none-planned':
      return [];
    case 'not-yet':
      return [['no fault had been injected yet']];
    case 'then':
    case 'before': {
      const head =
        then.when === 'then' ? 'active faults' : 'no fault was active; the most recent fault';
      return groupLines({ title: head, faults: then.faults });
    }
    default:
      return unreachable(then);
  }
}

function groupLines({ title, faults }: FaultGroup): Line[] {
  // The evidence of a storage fault on a server names the files.
  const hasFiles = faults.some((fault) => filesOfFault(fault).length > 0);
  return [[`${title}:`], ...someFaultLines(faults, hasFiles).map((line) => indent(line, 2))];
}
