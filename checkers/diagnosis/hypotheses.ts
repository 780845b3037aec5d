// The assumptions that can make an invalid history valid. Their names are the ids of findings, which
// users list in known entries, so a name never changes. A name has no slash, unlike a signature.

/** With the title of each. Reports list findings in this order, the most harmful first. */
export const HYPOTHESES = {
  'diverged-nodes': 'Nodes serve diverging states',
  'lost-write': 'Acknowledged writes are lost',
  'partial-commit': 'A transaction takes effect only in part',
  'write-applied-twice': 'A write takes effect twice',
  'refused-write-applied': 'A refused write takes effect',
  'lost-grant': 'A granted lock is lost, ignored or ended early',
  'non-holder-accepted': 'A client releases or extends a lock that it does not hold',
  'token-regressed': 'Fencing tokens repeat or decrease',
  'outdated-token-accepted': 'A store accepts a write with an outdated fencing token',
  'release-applied-twice': 'A release takes effect twice',
  'refused-release-applied': 'A refused release takes effect',
  'refused-acquire-applied': 'A refused lock request takes effect',
  'lost-release': 'An acknowledged release is lost',
  'stale-read': 'Reads are stale',
} as const;

export type Hypothesis = keyof typeof HYPOTHESES;

const OR = '-or-';

/** For example `stale-read`, or `lost-write-or-stale-read` if both fit. */
export function idOfHypotheses(hypotheses: readonly Hypothesis[]): string {
  return [...new Set(hypotheses)].sort().join(OR);
}

/** Empty if the id does not consist of hypotheses. */
export function hypothesesOf(id: string): readonly Hypothesis[] {
  const parts = id.split(OR);
  return parts.every((part): part is Hypothesis => Object.hasOwn(HYPOTHESES, part)) ? parts : [];
}

/** The title of `lost-write` if no missing write was acknowledged. */
const UNACKNOWLEDGED_LOSS = 'Reads return uncommitted writes, or writes are lost after being read';

export function titleOf(hypotheses: readonly Hypothesis[], isUnacknowledged = false): string {
  return hypotheses
    .map((name) =>
      name === 'lost-write' && isUnacknowledged ? UNACKNOWLEDGED_LOSS : HYPOTHESES[name],
    )
    .map((title, index) => (index === 0 ? title : title.toLowerCase()))
    .join(', or ');
}
