// Describes a round of churn as an instruction that a person can follow.

import type { ChurnRound, RoundAbsence, RoundCrash } from '../../../src/faults/vocabulary/churn.ts';
import { INJECTIONS } from '../words.ts';

const OPENINGS: Readonly<Record<NonNullable<ChurnRound['after']>, string>> = {
  healing: 'Heal all faults',
  recovery: 'Heal all faults, and wait until the cluster serves again',
  idle: 'Heal all faults, wait until the cluster serves again, and stop the clients for a while',
};

export function roundText(round: ChurnRound, hasRoles: boolean): string {
  const { after, followerCrashes = [], stall, transfer, voterCrash, leave, writes } = round;
  const [leader, follower] = hasRoles
    ? ['the leader', 'a follower']
    : ['the chosen node', 'a node'];
  const minority = `a minority ${leave?.on === 'minority' ? 'without' : 'with'} ${leader}`;
  const others = 'the other nodes';
  const parts = [
    after && OPENINGS[after],
    ...followerCrashes.map((crash) => `${faultText(crash, follower)}, and restart it`),
    stall && INJECTIONS['stall-disk'](stall.on === 'leaving' ? minority : others, ''),
    transfer && `Run \`${transfer}\` on the leader`,
    voterCrash && faultText(voterCrash, 'the nodes that will stay'),
    leave && faultText(leave, minority),
    leave && (leave.returns ? 'Heal all faults' : 'Heal the earlier faults'),
    round.slowSyncs !== undefined && `Slow down the syncs of ${others}`,
    round.lossy && INJECTIONS['lose-packets'](others, 'their peers'),
    leave && hasRoles && 'Wait for a leader',
    writes !== undefined && `Wait for ${writes} acknowledged writes`,
    round.progress && `Wait for ${others} to serve a write`,
  ];
  return parts.filter(Boolean).join('. ') || 'Wait';
}

function faultText(
  { inject, sync = 1, unsynced }: RoundCrash | RoundAbsence,
  nodes: string,
): string {
  const text = INJECTIONS[inject](nodes, 'all other nodes');
  return unsynced === undefined ? text : `${text} (sync ${sync}; unsynced data is ${unsynced})`;
}
