// Describes a scenario's step in progress, for a user who waits for it.

import type { AwaitStep, ScenarioStep } from '../../faults/vocabulary/scenario.ts';
import type { Cast } from './cast.ts';

const WAITS: Readonly<Record<AwaitStep['await'], string>> = {
  time: 'holding the fault',
  writes: 'waiting for writes to succeed',
  reads: 'waiting for reads to succeed',
  snapshot: 'waiting for a snapshot',
  recovery: 'waiting for the cluster to recover',
  repair: 'waiting for the cluster to recover',
  failover: 'waiting for a failover',
  leader: 'waiting for a new leader',
};

export function activityOf(step: ScenarioStep, cast: Cast): string {
  if ('await' in step) return WAITS[step.await];
  if ('heal' in step) return 'healing the faults';
  if ('race' in step) return 'holding threads';
  if ('round' in step) return 'injecting random rounds of faults';
  if ('transfer' in step) return 'transferring the leadership';
  if ('promote' in step) return `making ${cast.nodesOf(step.promote).join(', ')} the leader`;
  const nodes = cast.nodesOf(step.on).join(', ');
  return `injecting ${step.inject} on ${nodes}${step.inTurn ? ' in turn' : ''}`;
}
