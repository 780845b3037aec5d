// The table of warning codes. A warning never decides a verdict, but the verdict line names the
// warnings that mean that something was not tested.

import type { RunWarning } from '../results/run.ts';

/** A limit that does not change the verdict: a warning of a run, or something that the sweep left out. */
export interface SweepWarning extends Omit<RunWarning, 'code'> {
  readonly code:
    | RunWarning['code']
    | 'scenario-skipped'
    | 'repeats-finding'
    | 'events-unseen'
    | 'races-omitted'
    | 'race-not-reached'
    | 'regression-skipped'
    | 'regression-ambiguous'
    | 'points-not-swept'
    | 'fuse-unavailable'
    | 'start-abandoned'
    | 'group-too-small'
    | 'node-restarted'
    | 'only-unmatched'
    | 'failover-repeated';
  /** Set if it concerns only this one of the sweep's `workloads`. */
  readonly workload?: string;
}

export interface FootprintLimit {
  readonly code: 'write-skipped' | 'duplicate-unchecked' | 'state-unobserved' | 'timeout-untested';
  readonly text: string;
  /** The statement, the tables, the action, the link or the service. */
  readonly subject: string;
}

export interface CoverageLimit {
  readonly code:
    | 'level-not-covered'
    | 'opaque-link'
    | 'point-not-reached'
    | SweepWarning['code']
    | 'software-changed'
    | 'deployment-varies'
    | FootprintLimit['code'];
  readonly text: string;
  readonly subject?: string;
  readonly isUnrequested?: true;
}

export type LimitCode = RunWarning['code'] | CoverageLimit['code'];

export interface Limit {
  /** A stored result of another release may have a code that is not in the table. */
  readonly code: string;
  readonly text: string;
  /** The name of the action, node or nemesis that was not tested. */
  readonly subject?: string | undefined;
  /** Set if other runs of the same search did not have it, so the verdict line leaves it out. */
  readonly isOccasional?: true;
  /** Set for a level that the user's list of levels leaves out. Only JSON results list it. */
  readonly isUnrequested?: true;
}

/** The limits that reports show. */
export function shownLimits<Each extends Limit>(limits: readonly Each[] = []): readonly Each[] {
  return limits.filter(({ isUnrequested }) => !isUnrequested);
}

interface Label {
  /** The words for a warning without a subject. */
  readonly general: string;
  /** The words for a warning with one. */
  readonly of?: (subject: string) => string;
}

/** Null if the warning does not mean that something was left untested. In order of importance. */
export const limitLabels: Readonly<Record<LimitCode, Label | null>> = {
  'software-changed': { general: 'the current software in kept results' },
  'deployment-varies': { general: 'one deployment in all clusters' },
  'regression-skipped': { general: 'regression tests' },
  'regression-ambiguous': { general: 'regression tests', of: (name) => `regression test ${name}` },
  'service-unlisted': { general: 'some services', of: (name) => `service ${name}` },
  'requests-missing': { general: 'requests to some services', of: (name) => `requests to ${name}` },
  'setting-unused': { general: 'a client setting', of: (name) => `client setting \`${name}\`` },
  'guarantee-unchecked': { general: 'the stated guarantee', of: (name) => name },
  'new-keys-unreadable': { general: 'keys written only once' },
  'fuse-unavailable': { general: 'storage faults (no FUSE)' },
  'signals-unavailable': { general: 'crashes and pauses' },
  'machine-faults-unavailable': { general: 'power, disk and clock faults' },
  'files-outside-volumes': { general: 'files outside volumes' },
  'no-failover': { general: 'failover', of: (name) => `failover of ${name}` },
  'rate-too-low': { general: 'short faults under load' },
  'topology-unknown': { general: 'faults aimed at a leader' },
  'quorum-untested': { general: 'quorums' },
  'full-restart-untested': { general: 'restart of all nodes' },
  'power-loss-partial': { general: 'power loss of a majority' },
  'stop-forced': { general: 'graceful stops' },
  'action-untested': { general: 'some actions', of: (name) => `action ${name}` },
  'rule-untested': { general: 'part of a check' },
  'state-unobserved': { general: 'state of some services', of: (name) => `state of ${name}` },
  'duplicate-unchecked': {
    general: 'harm of duplicate changes',
    of: (name) => `harm of duplicate changes in ${name}`,
  },
  'timeout-untested': { general: 'some timeouts', of: (name) => `timeouts on ${name}` },
  'write-skipped': { general: 'some writes', of: (name) => `some calls of ${name}` },
  'node-untested': { general: 'individual nodes', of: (name) => `node ${name}` },
  'node-behind': { general: 'catch-up of a node', of: (name) => `catch-up of ${name}` },
  'copies-unread': { general: "followers' data", of: (name) => `data of ${name}` },
  'repeats-finding': { general: 'faults that repeat a finding', of: (name) => `further ${name}` },
  'level-not-covered': { general: 'some levels', of: (name) => `level ${name}` },
  'points-not-swept': { general: 'some points', of: (name) => `faults at ${name}` },
  'group-too-small': { general: 'scenarios for larger groups' },
  'scenario-skipped': { general: 'some faults at events', of: (name) => `scenario ${name}` },
  'scenario-not-reached': { general: 'some scenarios', of: (name) => `scenario ${name}` },
  'events-unseen': { general: 'some events', of: (name) => `faults at ${name}` },
  'races-omitted': { general: 'some races', of: (name) => `races with ${name}` },
  'race-not-reached': { general: 'some races', of: (name) => name },
  'point-not-reached': { general: 'points that did not recur' },
  'nemesis-untested': { general: 'some nemeses', of: (name) => `${name} faults` },
  'nemesis-unavailable': { general: 'some nemeses', of: (name) => `${name} faults` },
  'faults-omitted': { general: 'some planned faults' },
  'no-message-cut': { general: 'partition faults' },
  'moment-untested': { general: 'some moments', of: (name) => `moment ${name}` },
  'service-untested': { general: 'some services', of: (name) => `faults on ${name}` },
  'maintenance-failed': { general: 'maintenance', of: (name) => `maintenance command ${name}` },
  'mostly-failed': { general: 'most operations' },
  'assertions-unchecked': { general: 'some assertions' },
  'fallback-assumed': { general: 'native add-ons' },
  'sync-assumed': { general: 'loss of some unsynced data' },
  'unsent-data-kept': { general: 'loss of unsent data' },
  'opaque-link': {
    general: 'protocol faults on opaque links',
    of: (name) => `protocol faults on ${name}`,
  },
  'dependency-skipped': { general: 'optional services' },
  'detectors-shortened': { general: 'your timeouts' },
  'tracer-failed': { general: 'delayed functions' },
  'detectors-kept': null,
  'fixed-primary': null,
  'majority-stalled': null,
  'unexplained-election': null,
  'retries-exhausted': null,
  'start-abandoned': null,
  'node-restarted': null,
  'only-unmatched': null,
  'failover-repeated': null,
  'operator-step': null,
  'late-effect': null,
  'request-unanswered': null,
  'output-unverified': null,
  'syncs-untraced': null,
  'sync-undeclared': null,
  'agent-memory-low': null,
  'agent-memory-kill': null,
  'volumes-retained': null,
  'node-misspoke': null,
  'tunnel-stalled': null,
  'load-adjusted': null,
  'check-warning': null,
  'option-ignored': null,
  'not-replayed': null,
  'not-saved': null,
  'tls-unverified': null,
  'not-redacted': null,
  'not-removed': null,
};

/**
 * The warnings that also go to the observer at once, because they matter while the user waits, or if
 * the run ends without results. The terminal report does not repeat them.
 */
export const ANNOUNCED: ReadonlySet<string> = new Set<RunWarning['code']>([
  'agent-memory-low',
  'volumes-retained',
  'load-adjusted',
  'option-ignored',
  'node-misspoke',
  'tunnel-stalled',
  'not-replayed',
  'not-saved',
  'tls-unverified',
  'not-redacted',
  'not-removed',
]);

/** The verdict must stay readable as one line. The warnings below it list every subject. */
const SUBJECTS_MAX = 3;

/** For example "not tested: failover, action activate". Null if no warning has a label. */
export function limitsClause(limits: readonly Limit[]): string | null {
  const words = Object.entries(limitLabels).flatMap(([code, label]) => {
    const matching = shownLimits(limits).filter((each) => each.code === code && !each.isOccasional);
    return label === null ? [] : wordsFor(label, matching);
  });
  return words.length === 0 ? null : `not tested: ${[...new Set(words)].join(', ')}`;
}

function wordsFor({ general, of }: Label, limits: readonly Limit[]): readonly string[] {
  const words = [...new Set(limits.map(({ subject }) => (subject && of ? of(subject) : general)))];
  const hidden = words.length - SUBJECTS_MAX;
  return hidden > 1 ? [`${words.slice(0, SUBJECTS_MAX).join(', ')} and ${hidden} more`] : words;
}
