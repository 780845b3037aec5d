// The output of `ordeal shrink` for real clusters, and the lines that simulations share with it.

import { scenarioOf } from '../../../nemeses/index.ts';
import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { stepCount } from '../../../nemeses/scenario/fewer-steps.ts';
import { faultsIn } from '../../../nemeses/scenario/step-faults.ts';
import { eventFaultText } from '../../../nemeses/scenario/words.ts';
import { formatDuration, formatElapsed } from '../../base/duration.ts';
import { intervalOf, intervalText, type Proportion } from '../../base/proportion.ts';
import { count } from '../../base/text.ts';
import { repetitionOf } from '../../faults/plan/repetition.ts';
import { type Line, span } from '../../report/line.ts';
import { replayCommand, verifyCommand } from '../../report/repeat-command.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import { closestTo } from '../../run/findings/same-bug.ts';
import { readStoredRun } from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import type { CandidateClusters } from '../../search/shrink/real/clusters.ts';
import { type RealShrunk, rateOfResult } from '../../search/shrink/real/search.ts';
import { injectionsOf } from '../../search/shrink/real/variants.ts';
import { scenarioStepsOf } from '../../search/shrink/size.ts';
import { scenarioPoint } from '../../sweep/events/scenario-points.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';
import { shownPath } from '../shown-path.ts';

/** A longer plan is easier to read in its file. */
const PLAN_LINES_MAX = 20;

/** The size of a spec, and how often it showed the finding. */
interface Measured {
  readonly faults: number;
  /** Only for scenarios. */
  readonly steps?: number;
  /** Set if the plan repeats its faults on one cluster. `faults` and `steps` count all of them. */
  readonly repetitions?: number;
  readonly timeLimitMs: number;
  readonly threads: number;
  readonly keys: number;
  readonly failed: number;
  readonly runs: number;
  /** The 95 % confidence interval of the failure rate. */
  readonly interval: readonly [low: number, high: number];
}

export interface RealReport extends Pick<Finding, 'signature' | 'id'> {
  readonly before: Measured;
  readonly after: Measured | null;
  /** Set if the result is one of a sweep's scenarios, or a part of one. */
  readonly trigger?: { readonly scenario: string; readonly text: string };
  /** Why the result is not smaller. */
  readonly notes: readonly string[];
  readonly attempts: number;
  readonly wallMs: number;
}

type Runs = Pick<CandidateClusters, 'runs' | 'otherIds' | 'isClosed'>;

export function realReportOf(
  { signature, id }: Pick<Finding, 'signature' | 'id'>,
  shrunk: RealShrunk,
  clusters: Runs,
  wallMs: number,
): RealReport {
  const { original, smallest } = shrunk;
  return {
    signature,
    ...(id !== undefined && { id }),
    before: measured(original),
    after: smallest && measured({ ...smallest, ...rateAfter(shrunk, smallest) }),
    ...triggerOf(shrunk),
    notes: notesOf(shrunk, clusters),
    attempts: clusters.runs,
    wallMs: Math.round(wallMs),
  };
}

/** The saved run has failed, so a rate without a hit gives way to that of all runs of its plan. */
function rateAfter(shrunk: RealShrunk, { hits, of }: Proportion): Proportion {
  const rate = rateOfResult(shrunk);
  return rate.hits > 0 ? rate : { hits, of: of + shrunk.confirmation.of };
}

/** A scenario loses its name with its first step, so the name comes from the plan before that. */
function triggerOf({ smallest, tried }: RealShrunk): Pick<RealReport, 'trigger'> {
  const only = ({ plan }: RunSpec): PlannedFault | undefined => {
    const { trigger } = repetitionOf(plan ?? []);
    return trigger.length === 1 ? trigger[0] : undefined;
  };
  const result = smallest && only(smallest.spec);
  const kept = result && scenarioOf(result);
  if (!kept || (kept.trigger ?? kept.race)) return {};
  const [source] = [smallest, ...tried.filter(({ hits }) => hits > 0)]
    .flatMap(({ spec }) => only(spec) ?? [])
    .flatMap((fault) => (fault.id === result.id && scenarioOf(fault)) || [])
    .filter(
      ({ name = '', steps }) =>
        scenarioNamed(name) && kept.steps.every((step) => steps.includes(step)),
    )
    .sort((a, b) => stepCount(a) - stepCount(b));
  if (source?.name === undefined) return {};
  const text =
    faultsIn(kept).length < faultsIn(source).length
      ? `${count(faultsIn(kept).length, 'fault')} of the scenario ${source.name}`
      : eventFaultText(scenarioPoint(source.name, !source.ignoreRoles), 'scenario');
  return { trigger: { scenario: source.name, text } };
}

function notesOf(shrunk: RealShrunk, { otherIds, isClosed }: Runs): readonly string[] {
  const { smallest, confirmation, isUnfinished } = shrunk;
  const rate = rateOfResult(shrunk);
  const { times } = repetitionOf(smallest?.spec.plan ?? []);
  const timesMax = Math.max(
    1,
    ...shrunk.tried.map(({ spec }) => repetitionOf(spec.plan ?? []).times),
  );
  return [
    times > 1
      ? `The plan repeats its trigger ${times} times on one cluster. Its rate counts clusters.`
      : whyUnreduced(shrunk),
    !smallest &&
      timesMax > 1 &&
      `The likeliest faults were repeated up to ${timesMax} times on one cluster.`,
    smallest &&
      confirmation.hits === 0 &&
      'The result was not confirmed, so its rate may be lower.',
    rate.hits === 0 &&
      rate.of > 0 &&
      'It failed only once, so verify must see it recur on the unfixed code before it can answer "gone".',
    isClosed
      ? 'The search was stopped early.'
      : isUnfinished && 'Some candidates were not tried for lack of time; --budget allows more.',
    otherIds.size > 0 && `Some runs showed only other findings: ${[...otherIds].join(', ')}.`,
  ].filter((note) => typeof note === 'string');
}

/** Null if the plan has shrunk. */
function whyUnreduced({ original, smallest, tried, isUnfinished }: RealShrunk): string | null {
  const isSmaller = ({ spec }: { readonly spec: RunSpec }): boolean =>
    injectionsOf(spec) < injectionsOf(original.spec) ||
    scenarioStepsOf(spec) < scenarioStepsOf(original.spec);
  if (smallest && isSmaller(smallest)) return null;
  if (original.spec.plan?.length === 0) return 'The run has no fault to remove.';
  const smaller = tried.filter(isSmaller);
  if (smaller.length === 0) return 'No fault was removed, because no smaller plan could be run.';
  const total = (field: keyof Proportion): number =>
    smaller.reduce((sum, each) => sum + each[field], 0);
  const rate = `${total('hits')} of ${count(total('of'), 'run')}`;
  const why = isUnfinished ? ' in the time available;' : ', because';
  return `No fault was removed${why} ${count(smaller.length, 'smaller plan')} showed the finding in ${rate}.`;
}

export function measured({ spec, hits, of }: Proportion & { readonly spec: RunSpec }): Measured {
  const { plan, timeLimitMs, concurrency: threads, keys } = spec;
  const steps = scenarioStepsOf(spec);
  const { times } = repetitionOf(plan ?? []);
  return {
    faults: plan?.length ?? 0,
    ...(steps > 0 && { steps }),
    ...(times > 1 && { repetitions: times }),
    ...{ timeLimitMs, threads, keys },
    ...{ failed: hits, runs: of, interval: intervalOf({ hits, of }) },
  };
}

/** `fails 7 of 10 (95 %: 40–89 %), 1 fault, 12s, 2 clients, 1 key`. */
export function measuredText(size: Measured): string {
  const {
    failed: hits,
    runs: of,
    faults,
    steps,
    repetitions = 1,
    timeLimitMs,
    threads,
    keys,
  } = size;
  const once = (total: number, noun: string): string => count(Math.ceil(total / repetitions), noun);
  return [
    ...(of === 0 ? [] : [`fails ${hits} of ${of} ${intervalText({ hits, of })}`]),
    ...(steps === undefined
      ? [once(faults, 'fault'), formatDuration(timeLimitMs)]
      : [once(faults, 'scenario'), once(steps, 'step')]),
    ...(repetitions > 1 ? [count(repetitions, 'repetition')] : []),
    count(threads, 'client'),
    count(keys, 'key'),
  ].join(', ');
}

export function idLines({ id }: Pick<Finding, 'id'>): readonly Line[] {
  return id === undefined ? [] : [['  id      ', id]];
}

function summaryLines(report: RealReport): readonly Line[] {
  const { before, after, trigger, notes, attempts, wallMs } = report;
  return [
    ...idLines(report),
    ...(trigger ? [['  trigger ', trigger.text]] : []),
    ['  before  ', measuredText(before)],
    ...(after === null ? [] : [['  after   ', measuredText(after)]]),
    [span('dim', `  ${count(attempts, 'run')} tried in ${formatElapsed(wallMs)}`)],
    ...notes.map((note) => [`  ${note}`]),
  ];
}

export function shrunkLines(report: RealReport, { plan }: RunSpec): readonly Line[] {
  const { trigger, times } = repetitionOf(plan ?? []);
  const texts = plan?.length ? trigger.flatMap(faultTexts) : ['The finding needs no fault.'];
  const shown = texts.length > PLAN_LINES_MAX ? ['See plan.json.'] : texts;
  return [
    [span('invalid', 'invalid'), `  ${report.signature}`],
    ...summaryLines(report),
    [],
    [span('heading', 'Plan'), ...(times > 1 ? [` (${times} times)`] : [])],
    ...shown.map((text) => [`  ${text}`]),
  ];
}

function faultTexts(fault: PlannedFault): readonly string[] {
  const scenario = scenarioOf(fault);
  if (scenario === undefined) {
    const { at, until, kind, targets = {}, params, moment } = fault;
    const words = [kind, ...Object.values(targets).flat(), fieldsText({ ...params, moment })];
    const [from, to] = [at, until].map((ms) => `${(ms / 1_000).toFixed(1)}s`);
    return [`${from} to ${to}  ${words.join(' ').trimEnd()}`];
  }
  const { steps = [], ...trigger } = scenario.trigger ?? {};
  const first = scenario.steps.map((step) =>
    'race' in step ? { ...step, ...scenario.race } : step,
  );
  const { group, gateway } = scenario;
  return [{ group, gateway }, ...first, trigger, ...steps]
    .map(fieldsText)
    .filter((text) => text !== '');
}

function fieldsText(fields: object): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(' ');
}

export function rareLines(report: RealReport): readonly Line[] {
  return [
    [span('unknown', 'unknown'), `  ${idOf(report)} reproduces too rarely to shrink the run`],
    ...summaryLines(report),
    ['  A larger --budget allows more runs, and more repetitions in each.'],
    ["  If you have already fixed the bug, remove the last entry of the run's recurrence.json."],
    ['  Otherwise ordeal verify counts these runs as passes of the unfixed code.'],
  ];
}

export function nextStepLines(
  directory: string,
  wanted: Finding,
  config: string | null,
): readonly Line[] {
  const {
    test: { spec },
    results,
  } = readStoredRun(directory);
  const path = shownPath(directory);
  const findings = results === null ? [] : findingsOfRun(results);
  const own = closestTo(wanted, findings, 'narrower');
  const isNarrower = own !== undefined && idOf(own) !== idOf(wanted);
  const id = own === undefined || (own === findings[0] && !isNarrower) ? null : idOf(wanted);
  const replay = replayCommand(spec, path, config) + (spec.runtime === 'sim' ? '' : ' --times 10');
  return [
    ...(isNarrower ? [[], [`In the saved run, ${id} has the more exact id ${idOf(own)}.`]] : []),
    [],
    [span('heading', 'Files'), `   ${path}`],
    [span('heading', 'Repeat'), '  ', span('command', replay)],
    [span('heading', 'Verify'), '  ', span('command', verifyCommand(spec, path, config, id))],
  ];
}
