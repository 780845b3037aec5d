// Decides whether the result of a combination is right. The correct store must pass, unless its test
// was empty. A flawed store must not pass, unless its first gap names what hid the flaw. Ordeal cannot
// know which of several disguises that was, so a gap that names another one of them is passed over.

import type { Outcome } from '../build-under-test.ts';
import type { Combination, Disguise, Flaw } from './combinations.ts';
import { lastMemberOf } from './project.ts';

/** For each flaw, the disguises that can hide it, with the codes of the gaps that say so. See also `excusesOf`. */
const EXCUSES: Record<Flaw, Partial<Record<Disguise, readonly string[]>>> = {
  'stale-reads': {
    // Only the last member has this flaw and the next.
    'forgotten-member': ['service-unlisted'],
    'one-client': ['node-untested'],
    'low-rate': ['rate-too-low'],
  },
  'dropped-records': {
    'forgotten-member': ['service-unlisted'],
    'one-client': ['node-untested', 'copies-unread'],
    gateway: ['copies-unread'],
    // Without a leader or a declared group, Ordeal does not know which copies must be equal.
    'no-status': ['copies-unread'],
  },
  'no-fsync': {
    'outside-volumes': ['files-outside-volumes'],
    'mostly-outside': ['files-outside-volumes'],
    // Unlike the gate, a run chooses its power losses at random.
    run: ['power-loss-partial'],
    'short-run': ['power-loss-partial'],
  },
  'no-failover': {
    'short-run': ['no-failover'],
    'no-status': ['no-failover', 'topology-unknown'],
  },
  'split-brain': {
    'short-run': ['no-failover'],
    'no-status': ['no-failover', 'topology-unknown'],
    // One client cannot be on both sides of a partition.
    'one-client': ['node-untested'],
    'low-rate': ['rate-too-low'],
  },
};

/** The gaps that a disguise causes with any store. */
const OWN_GAPS: Partial<Record<Disguise, readonly string[]>> = {
  'forgotten-member': ['service-unlisted'],
  'outside-volumes': ['files-outside-volumes'],
  'mostly-outside': ['files-outside-volumes'],
  'short-run': ['no-failover', 'quorum-untested'],
  'low-rate': ['rate-too-low'],
  'no-status': ['topology-unknown'],
};

/** The reason for `unknown` if none of the requested faults can test anything, whatever the store. */
function reasonOfEmptyTest({ flaw, disguises }: Combination): string | null {
  const has = (disguise: Disguise): boolean => disguises.includes(disguise);
  if (flaw === 'no-fsync' && (has('outside-volumes') || has('mostly-outside')))
    return 'data-outside-volumes';
  return has('low-rate') && has('short-run') ? 'no-operation-under-fault' : null;
}

/** The last member has stale reads only as a follower. A short run can end before a fault deposes it. */
function excusesOf(combination: Combination, { nodes, gaps }: Outcome): (typeof EXCUSES)[Flaw] {
  const { flaw } = combination;
  const last = lastMemberOf(combination);
  const isUntested = gaps.some(
    ({ code, subject }) => code === 'service-untested' && subject === last,
  );
  if (flaw !== 'stale-reads' || !isUntested || nodes[last]?.role !== 'leader') return EXCUSES[flaw];
  return { ...EXCUSES[flaw], 'short-run': ['service-untested'] };
}

export interface Assessment {
  readonly isRight: boolean;
  /** The same for all combinations with the same kind of result. */
  readonly cause: string;
}

export function assess(combination: Combination, outcome: Outcome): Assessment {
  const { flaw, isCorrect, disguises } = combination;
  if (outcome.exitCode !== 0) {
    const cause = `${isCorrect ? 'correct' : flaw}: ${describeFailure(outcome)}`;
    const isEmpty = outcome.exitCode === 2 && outcome.reasons[0] === reasonOfEmptyTest(combination);
    // A timeout or a signal is no result.
    return { isRight: isCorrect ? isEmpty : outcome.exitCode !== undefined, cause };
  }
  if (isCorrect) return { isRight: true, cause: 'correct: valid' };
  const hiders = excusesOf(combination, outcome);
  const suspects = disguises.filter((disguise) => disguise in hiders);
  const excuses = suspects.flatMap((disguise) => hiders[disguise]);
  const others = disguises.flatMap((disguise) => OWN_GAPS[disguise] ?? []);
  const first = outcome.gaps.find(({ code }) => excuses.includes(code) || !others.includes(code));
  const rank = first === outcome.gaps[0] ? 'first' : 'later';
  const hider = suspects.find((disguise) => hiders[disguise].includes(first?.code));
  const passed = `${flaw}: valid with ${first ? `the ${rank} gap ${first.code}` : 'no gap'}`;
  if (hider !== undefined) return { isRight: true, cause: `${passed}, which names ${hider}` };
  return {
    isRight: false,
    cause: `${passed}; may be hidden by ${suspects.join(', ') || 'nothing'}`,
  };
}

function describeFailure({ exitCode, reasons, output }: Outcome): string {
  if (exitCode === 1) return 'invalid';
  if (exitCode === 2) return `unknown (${reasons.join(', ')})`;
  const kind = exitCode === 254 ? 'refused' : `harness failure (exit code ${exitCode})`;
  return `${kind}: ${/^error: (?:\S+:\d+:\d+: )?(.*)/m.exec(output)?.[1] ?? 'no error message'}`;
}
