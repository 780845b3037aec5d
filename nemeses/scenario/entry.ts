// An entry in the catalogs of scenarios, and the steps that they share.

import type { ScenarioStep } from '../../src/faults/vocabulary/scenario.ts';

/**
 * - `fixed`: the leader is known, the config declares no failover, and no other node has taken over.
 * - `hidden`: no leader was found, but the config does not say that there is none.
 */
export type LeaderKind = 'known' | 'fixed' | 'hidden' | 'none';

export interface Scenario {
  readonly name: string;
  /** A clause that follows "if" or "when". It states only what the steps do, and their premises verify. */
  readonly clause: string;
  /** The clause for a cluster without a known leader, if renaming the roles would garble it. */
  readonly withoutRoles?: string;
  /** The rule of consensus protocols that it tests. */
  readonly rule?: string;
  readonly steps: readonly ScenarioStep[];
  /** Scenarios that stop no known bug which the others miss. Where it applies, only `--only` selects them. */
  readonly replaces?: readonly string[];
  /** Default: 2. */
  readonly votersMin?: number;
  /** Two members suffice despite `votersMin`, if other nodes elect their leader. */
  readonly suitsPair?: true;
  /** The clusters that it applies to. Default: those with a known or hidden leader. */
  readonly leaders?: readonly LeaderKind[];
  /** It is a plain failover, which can be measured. */
  readonly isRehearsal?: true;
  /** A transition of races that has no survey, and delays what the others have learned. */
  readonly reusesSurveys?: true;
  /** It only takes the group's quorum away for a while. */
  readonly losesQuorum?: true;
  /** Without a known leader it needs `afterOutage`, because Galera, for one, then waits for an operator. */
  readonly mayNeedOperator?: true;
  /** It only restarts one gateway, or a group with one voter. */
  readonly restarts?: 'gateway' | 'group';
  /** From the target in its name. See `ScenarioParams`. */
  readonly group?: string;
  readonly gateway?: string;
}

export const writes: ScenarioStep = { await: 'writes' };
export const recovery: readonly ScenarioStep[] = [{ heal: 'all' }, { await: 'recovery' }];
export const instant: ScenarioStep = { await: 'time', failovers: 0.1, brief: true };
export const reads: ScenarioStep = { await: 'reads' };
export const failover: readonly ScenarioStep[] = [{ await: 'failover' }, writes];
/** A correct cluster may keep its leader. */
export const possibleFailover: readonly ScenarioStep[] = [
  { await: 'failover', failovers: 2 },
  writes,
];
/** Afterwards, only a bare majority has the latest writes. */
export const lag: readonly ScenarioStep[] = [{ inject: 'isolate', on: 'minority' }, writes];
export const isolateLeader: ScenarioStep = { inject: 'isolate', on: 'leader' };
export const snapshot: ScenarioStep = { await: 'snapshot', restart: true };

/** Only a bare majority has the latest writes. It loses power while a part of it waits for its disk. */
export function stalledSyncs(
  stalled: 'leader' | 'others',
  failovers = 0.3,
): readonly ScenarioStep[] {
  return [
    ...lag,
    { inject: 'stall-disk', on: stalled },
    { await: 'time', failovers, brief: true },
    { inject: 'power', on: 'leader' },
    { inject: 'power', on: 'others' },
    instant,
  ];
}

export const FIXED: readonly LeaderKind[] = ['fixed'];
/** Those of the default, and a fixed primary. */
export const ANY_LEADER: readonly LeaderKind[] = ['known', 'hidden', ...FIXED];
export const WITH_LEADER: readonly LeaderKind[] = ['known'];
export const WITHOUT_LEADER: readonly LeaderKind[] = ['hidden', 'none'];
export const ANY: readonly LeaderKind[] = ['known', ...WITHOUT_LEADER];
