// The steps of a scenario as instructions that a person can follow.
import { roundText } from '../../../nemeses/scenario/churn/words.ts';
import { raceText } from '../../../nemeses/scenario/race-words.ts';
import { eventText, INJECTIONS, partText, subjectText } from '../../../nemeses/scenario/words.ts';
import type { EventPoint } from '../../faults/vocabulary/point.ts';
import type { RaceParams } from '../../faults/vocabulary/race.ts';
import type {
  AwaitStep,
  CastRole,
  ScenarioParams,
  ScenarioStep,
  StepFault,
} from '../../faults/vocabulary/scenario.ts';

export interface StepList {
  /** Names the target of the steps, or the event that they follow. */
  readonly lead?: string;
  readonly steps: readonly string[];
}

const NODES: Readonly<Record<CastRole, readonly [withRoles: string, without?: string]>> = {
  leader: ['the initial leader', 'the chosen node'],
  follower: ['the chosen follower', 'the second node'],
  minority: ['the minority group of followers', 'the minority group of the other nodes'],
  others: [
    'the followers outside the minority group',
    'the other nodes outside the minority group',
  ],
  'leader-side': [
    'a minority that includes the initial leader',
    'a minority that includes the chosen node',
  ],
  all: ['all nodes'],
  successor: ['the new leader', 'the second node'],
  'outside-quorum': [
    'the followers that a quorum does not need',
    'the nodes that a quorum does not need',
  ],
  electors: ['the followers of the new leader', 'the remaining nodes'],
  there: ["the event's node"],
  gateways: ['the gateways'],
};

/** Every scenario ends like this, although its plan does not say so. */
const LAST_STEP = 'Heal any remaining faults, and wait until the cluster serves again';

/** `point` caused the violation. If it is a whole scenario, the plan's trigger did not fire. */
export function stepLists(
  { steps, trigger, race = {} }: ScenarioParams,
  point: EventPoint,
): readonly StepList[] {
  const hasRoles = !point.hasNoRoles;
  const texts = (list: readonly ScenarioStep[]): readonly string[] => [
    // Without a leader, a promotion does nothing.
    ...list.flatMap((step) =>
      'promote' in step && !hasRoles ? [] : stepText(step, hasRoles, race),
    ),
    LAST_STEP,
  ];
  const part = partText(point);
  if (part !== undefined)
    return [{ lead: `These steps target only ${part}:`, steps: texts(steps) }];
  if (trigger === undefined || point.phase === 'scenario') return [{ steps: texts(steps) }];
  const target = trigger.on === 'there' ? nodesText('there', hasRoles) : 'the current leader';
  return [
    { steps: texts(steps) },
    {
      lead: `Just after ${eventText(point)} on ${subjectText(point)}, replace the remaining steps with these:`,
      steps: [
        `${injectionText(trigger.inject, target)}, and heal the earlier faults`,
        ...texts(trigger.steps ?? []),
      ],
    },
  ];
}

function nodesText(role: CastRole, hasRoles: boolean): string {
  const [withRoles, without = withRoles] = NODES[role];
  return hasRoles ? withRoles : without;
}

function injectionText(fault: StepFault, nodes: string, peers = 'all other nodes'): string {
  return INJECTIONS[fault](nodes, peers);
}

function raceStepText(race: RaceParams, nodes: string): string {
  const text = raceText(race);
  if (text === null) return `Observe ${nodes}`;
  const where = race.functions ? 'any node' : nodes;
  const holds = race.repeat ? 'at first, and less in each later call' : 'for each hold';
  const length = race.delayMs === undefined ? '' : ` (${race.delayMs} ms ${holds})`;
  return `Until the next recovery, on ${where}: ${text}${length}`;
}

function stepText(step: ScenarioStep, hasRoles: boolean, race: RaceParams): string {
  const nodes = (role: CastRole): string => nodesText(role, hasRoles);
  if ('await' in step) return waitText(step, hasRoles);
  if ('race' in step) return raceStepText(race, nodes(step.race));
  if ('promote' in step) return `Use partitions to try to get ${nodes(step.promote)} elected`;
  if ('transfer' in step)
    return `Run \`${step.transfer}\` on the leader, and wait for its successor`;
  if ('round' in step) return roundText(step.round, hasRoles);
  if ('inject' in step) {
    const text = injectionText(step.inject, nodes(step.on), step.from && nodes(step.from));
    if (step.inTurn) return `${text}, one at a time, and heal each one before the next`;
    return step.failovers === undefined ? text : `${text}, by ${durationText(step.failovers)}`;
  }
  const faults = step.only === undefined ? 'faults' : `\`${step.only}\` faults`;
  return step.heal === 'all' ? `Heal all ${faults}` : `Heal the ${faults} of ${nodes(step.heal)}`;
}

function durationText(failovers: number): string {
  return `${failovers === 1 ? '' : `${failovers} times `}the duration of a failover`;
}

function waitText(
  { await: condition, failovers, restart, idle }: AwaitStep,
  hasRoles: boolean,
): string {
  const time = durationText(failovers ?? 1);
  switch (condition) {
    case 'time':
      return `Wait for ${time}`;
    case 'writes':
      return `Wait for some acknowledged writes${idle ? ', and stop the clients after the last one' : ''}`;
    case 'reads':
      return 'Wait for some successful reads';
    case 'snapshot':
      return `Wait for a snapshot${restart ? ', and restart the serving nodes if they log one' : ''}`;
    case 'recovery':
      return 'Wait until the cluster serves again';
    case 'leader':
      return 'Wait until a remaining node reports that it leads';
    case 'repair':
      return 'Wait until the cluster serves again, without a snapshot for the initial leader';
    case 'failover':
      if (!hasRoles) return 'Wait for the remaining nodes to serve a write';
      return `Wait for a leader to serve a write${failovers === undefined ? '' : `, at most for ${time}`}`;
  }
}
