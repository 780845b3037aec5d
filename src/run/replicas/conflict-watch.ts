// Supplies the search for conflicting copies with the facts of a live run.

import { type Conflict, ConflictSearch } from '../../../checkers/copy-conflicts.ts';
import type { FaultController } from '../../faults/controller.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { Group } from '../../system/cluster-map.ts';
import type { LiveRun } from '../live/live-run.ts';
import { exemptionOf } from '../stages/recover.ts';
import type { CopyComparison } from './copy-comparison.ts';
import { claimants } from './rival-leaders.ts';

export type FindConflicts = (group: Group, pass: CopyComparison) => Promise<readonly Conflict[]>;

/** It finds none after a fault that may have spread wrong data to the intact nodes. */
export function watchConflicts(live: LiveRun, faults: FaultController): FindConflicts {
  const search = new ConflictSearch(() => eventsBetween(live.recording.recorder.history, 0));
  return async (group, comparison) => {
    const differences = comparison.differences.map(([, difference]) => difference);
    if (exemptionOf(live, faults) !== null) return [];
    return search.find(differences, {
      events: live.recording.recorder.history.length,
      hasLeader: group.topology === 'leader',
      leader: claimants(group, live, faults)[0],
    });
  };
}
