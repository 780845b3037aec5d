// The active hold faults of a simulation. Transports report their messages here, through
// `World.holds`, which is set only while such a fault is active.

import { assert } from '../../../base/errors.ts';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { HoldRule, Holds } from '../../abilities/holds.ts';
import { scheduleForHarness } from '../scheduler.ts';
import { fateOf, type World } from '../world.ts';
import { HeldConnections } from './connections.ts';
import { HoldContext } from './context.ts';
import { HeldDatagrams } from './datagrams.ts';
import type { Receiver } from './receiver.ts';
import type { Datagram, Envelope, MessageHolder, Resume } from './types.ts';

interface ActiveHold {
  readonly context: HoldContext;
  readonly datagrams: HeldDatagrams;
  readonly connections: HeldConnections;
}

export class SimHolds implements MessageHolder {
  readonly ability: Holds = {
    setHolds: (rules) => this.#set(rules),
    noteRole: (node, role, leader) => this.#noteRole(node, role, leader),
    lateDeliveries: (seed) => {
      const hold = this.#active.get(seed);
      assert(hold !== undefined, 'a hold fault is measured while it is active');
      return { ...hold.context.late };
    },
  };
  readonly #world: World;
  readonly #nodes: readonly NodeId[];
  readonly #random: Random;
  readonly #active = new Map<number, ActiveHold>();
  readonly #roles = new Map<NodeId, string>();
  #leader: NodeId | null = null;

  constructor(world: World, nodes: readonly NodeId[], random: Random) {
    this.#world = world;
    this.#nodes = nodes;
    this.#random = random;
  }

  sent(message: Envelope): void {
    for (const { context, datagrams, connections } of this.#active.values()) {
      const sender = context.receivers.get(message.src);
      if (sender === undefined) continue;
      datagrams.sent(message, sender.answer(message.dest));
      connections.changed(sender);
    }
  }

  holdsDatagram(message: Datagram): boolean {
    return this.#arrive(message, ({ datagrams }, to) => datagrams.offer(message, to, true));
  }

  holdsConnection(message: Envelope, resume: Resume): boolean {
    return this.#arrive(message, ({ connections }, to) => connections.offer(message, to, resume));
  }

  offerCopy(message: Datagram): void {
    this.#offer(message, ({ datagrams }, to) => datagrams.offer(message, to, false));
  }

  restarted(node: NodeId): void {
    this.#change(node, 'restarts');
  }

  #arrive(message: Envelope, takes: (hold: ActiveHold, to: Receiver) => boolean): boolean {
    if (this.#offer(message, takes)) return true;
    for (const { context } of this.#active.values()) {
      context.receivers.get(message.dest)?.received(message);
    }
    return false;
  }

  #offer(message: Envelope, takes: (hold: ActiveHold, to: Receiver) => boolean): boolean {
    if (fateOf(this.#world, message.id)?.fate === 'delivered') return false;
    for (const hold of this.#active.values()) {
      const receiver = hold.context.receivers.get(message.dest);
      if (receiver !== undefined && takes(hold, receiver)) return true;
    }
    return false;
  }

  #noteRole(node: NodeId, role: string, leader: NodeId | null): void {
    const before = this.#roles.get(node);
    const after = `${role} ${leader}`;
    if (before === after) return;
    this.#roles.set(node, after);
    if (role === 'leader' || leader === node) this.#leader = node;
    if (before !== undefined) this.#change(node, 'roleChanges');
  }

  #change(node: NodeId, counter: 'restarts' | 'roleChanges'): void {
    for (const { context, datagrams, connections } of this.#active.values()) {
      const receiver = context.receivers.get(node);
      if (receiver === undefined) continue;
      receiver[counter]++;
      if (counter === 'restarts') context.refillSamples();
      datagrams.changed(node);
      connections.changed(receiver);
    }
  }

  #set(rules: readonly HoldRule[]): void {
    for (const [seed, hold] of this.#active) {
      if (!rules.some((rule) => rule.seed === seed)) this.#end(hold);
    }
    for (const rule of rules) {
      const { context } = this.#active.get(rule.seed) ?? this.#begin(rule);
      if (rule.isolated.length === 0) context.isolated = [];
      else if (context.isolated.length === 0) {
        const leader = rule.followsLeader ? this.#leader : null;
        context.isolated = leader === null ? rule.isolated : [leader];
        context.isolatedSince = context.now;
        context.refillSamples();
      }
    }
    this.#world.holds = rules.length === 0 ? undefined : this;
  }

  #begin(rule: HoldRule): ActiveHold {
    const random = this.#random.fork(`hold ${rule.seed}`);
    const context = new HoldContext(this.#world, this.#nodes, rule, random);
    const hold = {
      context,
      datagrams: new HeldDatagrams(context),
      connections: new HeldConnections(context),
    };
    this.#active.set(rule.seed, hold);
    return hold;
  }

  #end({ context, datagrams, connections }: ActiveHold): void {
    this.#active.delete(context.rule.seed);
    context.isOver = true;
    scheduleForHarness(this.#world.scheduler, 0, () => {
      datagrams.releaseAll();
      connections.releaseAll();
    });
  }
}
