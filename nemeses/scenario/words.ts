// Describes scenarios, events, and the faults at them.

import { type EventPoint, type PointEffect, triggerOf } from '../../src/faults/vocabulary/point.ts';
import {
  type EventRole,
  type StepFault,
  splitEvent,
  type TriggerFault,
} from '../../src/faults/vocabulary/scenario.ts';
import { scenarioNamed } from './catalog.ts';
import { raceText } from './race-words.ts';
import { groupText } from './targets.ts';

export const FAULT_TITLES: Readonly<Record<TriggerFault, string>> = {
  power: 'power loss',
  kill: 'kill',
  isolate: 'isolate',
  pause: 'pause',
};

export const FAULT_NOUNS: Readonly<Record<TriggerFault, readonly [one: string, several: string]>> =
  {
    power: ['power loss', 'power losses'],
    kill: ['kill', 'kills'],
    isolate: ['isolation of a node', 'isolations'],
    pause: ['pause', 'pauses'],
  };

export const INJECTIONS: Readonly<Record<StepFault, (nodes: string, peers: string) => string>> = {
  isolate: (nodes, peers) => `Isolate ${nodes} from ${peers}`,
  'cut-outbound': (nodes, peers) => `Drop the packets from ${nodes} to ${peers}`,
  'cut-inbound': (nodes, peers) => `Drop the packets to ${nodes} from ${peers}`,
  kill: (nodes) => `Kill ${nodes}`,
  pause: (nodes) => `Pause ${nodes}`,
  power: (nodes) => `Cut the power of ${nodes}`,
  'clock-ahead': (nodes) => `Set the clock of ${nodes} ahead`,
  'clock-back': (nodes) => `Set the clock of ${nodes} back`,
  wipe: (nodes) => `Kill ${nodes}, and wipe the disk`,
  'add-node': () => 'Add a node to the cluster',
  'remove-node': (nodes) => `Remove ${nodes} from the cluster`,
  'rejoin-node': (nodes) =>
    `Remove ${nodes} from the cluster, wipe the disk, and add the node again`,
  stop: (nodes) => `Stop ${nodes} gracefully`,
  'stall-disk': (nodes) => `Delay each sync of ${nodes}`,
  delay: (nodes, peers) => `Delay the packets from ${nodes} to ${peers}`,
  upgrade: () => 'Restart the nodes one by one in the next version',
  'crash-in-sync': (nodes) => `Cut the power of ${nodes} during a sync`,
  'lose-packets': (nodes, peers) => `Drop some of the packets from ${nodes} to ${peers}`,
  'isolate-fully': (nodes, peers) =>
    `Isolate ${nodes} from ${peers}, and from the kubelet's probes`,
  'cut-api': (nodes) => `Cut ${nodes} off from the API server`,
  crash: (nodes) => `Kill ${nodes}, and leave the restart to the kubelet`,
  delete: (nodes) => `Delete the pods of ${nodes}`,
  rollout: (nodes) => `Begin a rollout of ${nodes}, and wait for its end`,
};

const SUBJECTS: Readonly<Record<EventRole, readonly [withRoles: string, without: string]>> = {
  leader: ['the leader', 'the chosen node'],
  'former-leader': ['a former leader', 'the disturbed node'],
  follower: ['a follower', 'another node'],
  'lagging-follower': ['a lagging follower', 'a lagging node'],
};

const PREDICATES: Readonly<Record<TriggerFault, string>> = {
  power: 'loses power',
  kill: 'is killed',
  isolate: 'is isolated',
  pause: 'is paused',
};

/** "a follower". */
export function subjectText({ role, hasNoRoles }: EventPoint): string {
  return role === undefined ? 'the cluster' : SUBJECTS[role][hasNoRoles ? 1 : 0];
}

/** "`installing snapshot`", or the clause of a scenario. */
export function eventText({ race, ...point }: EventPoint): string {
  const { event, scenario, hasNoRoles } = point;
  const raced = race && raceText(race);
  if (raced) return `${raced}, when ${eventText(point)}`;
  if (event === undefined) return scenarioText(scenario, !hasNoRoles);
  const [source, text] = splitEvent(event);
  if (source === 'becomes') return `becoming \`${text}\``;
  return source === 'moment' ? `the moment \`${text}\`` : `\`${text}\``;
}

/** `tests the rule "one vote in a term"`. It describes the scenario, and never a finding. */
export function ruleText({ scenario }: Pick<EventPoint, 'scenario'>): string | undefined {
  const rule = scenarioNamed(scenario)?.rule;
  return rule && `tests the rule "${rule}"`;
}

/** `eventText`, and the rule that a whole scenario tests. */
export function descriptionText(point: EventPoint): string {
  const rule = point.phase === 'scenario' && ruleText(point);
  return rule ? `${eventText(point)}; ${rule}` : eventText(point);
}

function scenarioText(name: string, hasRoles: boolean): string {
  const scenario = scenarioNamed(name);
  if (scenario === undefined) return name;
  if (scenario.gateway !== undefined) return `the gateway ${scenario.gateway} restarts`;
  const clause = hasRoles
    ? scenario.clause
    : (scenario.withoutRoles ??
      scenario.clause.replace(/the leader/g, 'one node').replace(/leader|follower/g, 'node'));
  const group = groupText(scenario);
  return group === undefined ? clause : `${clause} in ${group}`;
}

/** A clause that follows "if". */
export function eventFaultText(point: EventPoint, effect: PointEffect, isPromoted = false): string {
  const [event, subject] = [eventText(point), subjectText(point)];
  const trigger = triggerOf(effect);
  const context = `(scenario ${point.scenario})`;
  if (point.race) return `${event} ${context}`;
  const ending = `${isPromoted ? ', and then becomes leader' : ''} ${context}`;
  if (trigger === undefined) return event + ending;
  const fault = `${PREDICATES[trigger.inject]} just after ${event}`;
  if (trigger.on === 'there') return `${subject} ${fault}${ending}`;
  return `the leader ${fault} on ${subject}${isPromoted ? ', which then becomes leader' : ''} ${context}`;
}

/** The gateway or the group that a point targets, unless that is the main group. */
export function partText(point: EventPoint): string | undefined {
  const scenario = scenarioNamed(point.scenario);
  return scenario && (scenario.gateway ?? groupText(scenario));
}
