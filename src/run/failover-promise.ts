// Decides whether a missing failover makes a run `unknown`, or is only a limit of its verdict.

import { isCandidateRole, isLeaderRole } from '../system/roles.ts';
import type { LiveRun } from './live-run.ts';
import { coreOf } from './parts.ts';
import type { PreparedRun } from './stages/prepare.ts';

export const PROMISED_REMEDY =
  'raise failoverWithin, list the coordination service among the nodes, or set automaticFailover: false';
export const UNPROMISED_REMEDY =
  'set automaticFailover: true to require a failover, or false to skip this wait';

/** Whether the config, or its bundled client, says that a lost leader is replaced. */
export function declaresFailover({ dependencies }: PreparedRun): boolean {
  const { system, nemeses } = dependencies;
  const { automaticFailover, failoverWithinMs } = system.recovery ?? {};
  // `deposesLeader` is a promise about one fault, so it applies only to the runs that select it.
  const isDeposed = (system.faults ?? []).some(
    ({ name, deposesLeader }) => deposesLeader && nemeses.some((each) => each.name === name),
  );
  return automaticFailover ?? (failoverWithinMs !== undefined || isDeposed);
}

/** Whether the config promises a failover, or the nodes have shown that they hold elections. */
export function mustFailOver(run: PreparedRun, { reactions }: LiveRun): boolean {
  const { system } = run.dependencies;
  if (system.recovery?.automaticFailover === false) return false;
  return (
    declaresFailover(run) ||
    coreOf(system, run.spec) === 'majority' ||
    system.roles.some(isCandidateRole) ||
    reactions.hasSeenElections
  );
}

/** Whether the config names a leader's role. A run in which no node has that role is `unknown`. */
export function declaresLeader({ dependencies: { system } }: PreparedRun): boolean {
  return system.recovery?.leaderRole !== undefined || system.roles.some(isLeaderRole);
}
