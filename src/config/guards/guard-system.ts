// Puts a guard around each function of a user's system definition. Clients, `setup`, `inject` and
// `heal` are not among them: they report their errors where they are called.

import type { Objection } from '../../system/invariant.ts';
import type { Invariant, LookAtStatuses } from '../../system/system.ts';
import { guardMembership } from '../changes/membership.ts';
import type { NemesisDefinition, SpeakerDefinition, SystemDefinition } from '../definition.ts';
import {
  CLUSTER,
  type DeclaredCluster,
  type DeclaredGroup,
  HAS_CLIENT_STATUS,
  MEMBER_STATUS,
  type ReadDefinition,
} from '../groups/declared.ts';
import type { Guard } from './guard.ts';

/** The role of a node whose status names none. */
const DEFAULT_ROLE = 'node';

/** The definition must have passed `checkConfig`. */
export function guardSystem(definition: ReadDefinition, guard: Guard): ReadDefinition {
  const { [CLUSTER]: cluster, [MEMBER_STATUS]: memberStatus } = definition;
  const { nodes, node, ready, status, clock, nemeses, invariants, membership } = definition;
  return {
    ...definition,
    ...(typeof nodes === 'object' && { nodes: guardNodes(nodes, guard.at('nodes', 'names')) }),
    ...('speaks' in node && { node: guardSpeaker(node, guard) }),
    ...(ready && { ready: guardReady(ready, guard.at('ready')) }),
    ...(status && { status: guardStatus(status, guard.at('status')) }),
    [HAS_CLIENT_STATUS]: status === Object(definition.client).status,
    ...(memberStatus && { [MEMBER_STATUS]: guardStatus(memberStatus, guard.at('status')) }),
    ...(cluster && { [CLUSTER]: guardGroups(cluster, guard) }),
    ...(clock && { clock: guardClock(clock, guard.at('clock')) }),
    ...(membership && { membership: guardMembership(membership, guard.at('membership')) }),
    ...(nemeses && { nemeses: nemeses.map((each) => guardNemesis(each, guard.at(each.name))) }),
    ...(invariants && { invariants: invariants.map((each) => sharedInvariant(each, guard)) }),
  };
}

type Field<Name extends keyof SystemDefinition> = NonNullable<SystemDefinition[Name]>;
type Nodes = Exclude<Field<'nodes'>, number>;

function guardNodes(nodes: Nodes, guard: Guard): Nodes {
  const { names } = nodes;
  if (names === undefined) return nodes;
  return {
    ...nodes,
    names(count) {
      const result = guard.call(() => names(count), 'names');
      if (result.length === count) return result;
      throw guard.wrongResult(`expected ${count} names, got ${result.length}`);
    },
  };
}

function guardSpeaker(node: SpeakerDefinition, guard: Guard): SpeakerDefinition {
  const [args, greetings, latency] = [
    guard.at('args'),
    guard.at('greetings'),
    guard.at('latencyMs'),
  ];
  return {
    ...node,
    argsOf: (options) => args.call(() => node.argsOf(options), 'args').map(String),
    greetings: (place) => greetings.call(() => node.greetings(place), 'greetings'),
    latencyMs: (options, random) => latency.call(() => node.latencyMs(options, random), 'duration'),
  };
}

function guardReady(ready: Field<'ready'>, guard: Guard): Field<'ready'> {
  return (statuses) => Boolean(guard.call(() => ready(statuses)));
}

/** A rejection is passed on as it is: it means that the node does not answer. */
function guardStatus(status: Field<'status'>, guard: Guard): Field<'status'> {
  return async (node, signal) => {
    const answer = guard.json(guard.checkResponse((await status(node, signal)) ?? null, 'status'));
    return answer === null ? null : { ...answer, role: answer.role ?? DEFAULT_ROLE };
  };
}

function guardGroups(cluster: DeclaredCluster, guard: Guard): DeclaredCluster {
  const guarded = ({ status, ...group }: DeclaredGroup): DeclaredGroup => ({
    ...group,
    status: status && { ...status, request: guardStatus(status.request, guard.at(...status.path)) },
  });
  const [main, ...others] = cluster.groups;
  return { ...cluster, groups: [guarded(main), ...others.map(guarded)] };
}

function guardClock(clock: Field<'clock'>, guard: Guard): Field<'clock'> {
  return async (node, signal) => guard.checkResponse(await clock(node, signal), 'clock');
}

function guardNemesis(nemesis: NemesisDefinition, guard: Guard): NemesisDefinition {
  const { draw } = nemesis;
  if (draw === undefined) return nemesis;
  const drawing = guard.at('draw');
  return {
    ...nemesis,
    draw: (random) => drawing.json(drawing.call(() => draw(random) ?? {}, 'draw')),
  };
}

/** Systems that share an invariant keep sharing it, so that `ordeal list` shows it once. */
const guardedInvariants = new WeakMap<Invariant, Invariant>();

function sharedInvariant(invariant: Invariant, guard: Guard): Invariant {
  const guarded =
    guardedInvariants.get(invariant) ?? guardInvariant(invariant, guard.at(invariant.name));
  guardedInvariants.set(invariant, guarded);
  return guarded;
}

/** Unchecked, any result but null would count as a violation. An error makes the run `unknown`. */
function guardInvariant(invariant: Invariant, guard: Guard): Invariant {
  const { ofStates, ofStatuses, ofExits, ofFiles, duty } = invariant;
  return {
    ...invariant,
    ...(ofStates && { ofStates: guardOfStates(ofStates, guard.at('ofStates')) }),
    ...(ofStatuses && { ofStatuses: guardOfStatuses(ofStatuses, guard.at('ofStatuses')) }),
    ...(ofExits && { ofExits: guardLook(ofExits, guard.at('ofExits')) }),
    ...(ofFiles && {
      ofFiles: { ...ofFiles, look: guardLook(ofFiles.look.bind(ofFiles), guard.at('look')) },
    }),
    ...(duty && {
      duty: {
        withinMs: (options) => guard.at('withinMs').call(() => duty.withinMs(options), 'duration'),
        undone: guardLook(duty.undone, guard.at('undone')),
      },
    }),
  };
}

type OfStates = NonNullable<Invariant['ofStates']>;

function guardOfStates(ofStates: OfStates, guard: Guard): OfStates {
  return () => {
    const watch = guard.call(ofStates, 'callable');
    return (node) => {
      const look = guard.call(() => watch(node), 'optionalCallable');
      return look === null ? null : guardLook(look, guard);
    };
  };
}

function guardOfStatuses(ofStatuses: () => LookAtStatuses, guard: Guard): () => LookAtStatuses {
  return () => guardLook(guard.call(ofStatuses, 'callable'), guard);
}

function guardLook<Arguments extends readonly unknown[]>(
  look: (...received: Arguments) => Objection | null,
  guard: Guard,
): (...received: Arguments) => Objection | null {
  return (...received) => {
    const objection = guard.call(() => look(...received));
    return objection === null ? null : guard.json(guard.check(objection, 'objection'));
  };
}
