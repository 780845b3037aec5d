// Decides which groups of faults must wait for others before they start their next run.

/** The state of one group, or of one of its lanes. Events have only the first two fields. */
export interface GroupTurn {
  readonly hasWork: boolean;
  readonly isDriving: boolean;
  /** Whether each of its faults takes seconds. */
  readonly isSlow?: boolean;
  /** The most urgent of its next faults. Only the sweep of an application distinguishes `core`. */
  readonly priority?: 'core' | 'required' | 'optional';
  /** Includes the faults of a run that is still being checked, which may need another attempt. */
  readonly hasCoreLeft?: boolean;
}

export function mustWait(group: GroupTurn, groups: readonly GroupTurn[], jobs: number): boolean {
  if (wouldDelayCore(group, groups, jobs)) return true;
  // With one cluster, long faults go last, because a simple fault names a bug's step more directly.
  const goesFirst = (other: GroupTurn): boolean =>
    other !== group &&
    (other.isDriving || (other.hasWork && !other.isSlow && !wouldDelayCore(other, groups, jobs)));
  return jobs === 1 && group.isSlow === true && groups.some(goesFirst);
}

/** Another required level may use the stacks that `core` cannot use, since it must finish too. */
function wouldDelayCore(group: GroupTurn, groups: readonly GroupTurn[], jobs: number): boolean {
  if (group.priority === 'core' || !groups.some(({ hasCoreLeft }) => hasCoreLeft)) return false;
  if (group.priority === 'optional' || group.hasCoreLeft) return true;
  return groups.filter(({ hasCoreLeft, isDriving }) => hasCoreLeft || isDriving).length >= jobs;
}
