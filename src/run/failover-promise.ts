// Decides whether a missing failover makes a run `unknown`, or is only a limit of its verdict.

import type { NodeId } from '../node/types.ts';
import { promisesFailover } from '../system/replication.ts';
import { isCandidateRole, isLeaderRole } from '../system/roles.ts';
import type { LiveRun } from './live-run.ts';
import { coreOf } from './parts.ts';
import type { PreparedRun } from './stages/prepare.ts';

export const PROMISED_REMEDY =
  'raise failoverWithin, list the coordination service among the nodes, or set automaticFailover: false';
export const UNPROMISED_REMEDY =
  'set automaticFailover: true to require a failover, or false to skip this wait';

export function soleVoterRemedy(leader: NodeId): string {
  return `${leader} kept acknowledging writes while it was isolated, so its peers may not vote yet; wait for them in \`setup\` or \`ready\`, ${PROMISED_REMEDY}`;
}

/** Whether the config, or its bundled client, says that a lost leader is replaced. */
export function declaresFailover({ dependencies }: PreparedRun): boolean {
  const { system, nemeses } = dependencies;
  // `deposesLeader` is a promise about one fault, so it applies only to the runs that select it.
  const isDeposed = (system.faults ?? []).some(
    ({ name, deposesLeader }) => deposesLeader && nemeses.some((each) => each.name === name),
  );
  return system.recovery?.automaticFailover ?? (promisesFailover(system) || isDeposed);
}

/** Whether the config promises a failover, or the nodes have shown that they hold elections. */
export function mustFailOver(run: PreparedRun, { reactions, topology, monitor }: LiveRun): boolean {
  const { system } = run.dependencies;
  const stated = topology.target.automaticFailover ?? system.recovery?.automaticFailover;
  if (stated !== undefined) return stated;
  return (
    declaresFailover(run) ||
    coreOf(system, run.spec) === 'majority' ||
    system.roles.some(isCandidateRole) ||
    // An election does not show that an undeclared gateway is meant to follow it.
    (reactions.hasSeenElections && monitor.gateways.length === 0)
  );
}

/** Whether the config names a leader's role. A run in which no node has that role is `unknown`. */
export function declaresLeader({ dependencies: { system } }: PreparedRun): boolean {
  return system.recovery?.leaderRole !== undefined || system.roles.some(isLeaderRole);
}
