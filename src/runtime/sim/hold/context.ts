// The state of one hold fault that its datagrams and its connections share.

import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { HoldRule } from '../../abilities/holds.ts';
import type { Held, ReceiverChange } from '../../observation/message-trace.ts';
import { durationNs, scheduleForHarness } from '../scheduler.ts';
import type { World } from '../world.ts';
import { Receiver } from './receiver.ts';
import type { Envelope } from './types.ts';

/** The range of delays before a release, from within one round trip to beyond most timeouts. */
const DELAY_MS = { minimum: 1, maximum: 3_000 };
/** Each key is sampled in bursts of up to this size, and once per interval on average. */
const SAMPLE_BURST = 5;
const SAMPLE_INTERVAL_NS = 150e6;

export class HoldContext {
  readonly world: World;
  readonly random: Random;
  readonly rule: HoldRule;
  readonly receivers: ReadonlyMap<NodeId, Receiver>;
  readonly late: Record<ReceiverChange, number> = {
    restart: 0,
    'role-change': 0,
    'later-request': 0,
  };
  isolated: readonly NodeId[] = [];
  isolatedSince = 0;
  isOver = false;
  readonly #sampledUntil = new Map<string, number>();

  constructor(world: World, nodes: readonly NodeId[], rule: HoldRule, random: Random) {
    this.world = world;
    this.rule = rule;
    this.random = random;
    this.receivers = new Map(nodes.map((node) => [node, new Receiver()]));
  }

  get now(): number {
    return this.world.scheduler.now;
  }

  /** Clients still reach an isolated node, so that they can see what it does wrong. */
  isSeparated({ src, dest }: Envelope): boolean {
    return this.isolated.includes(src) !== this.isolated.includes(dest) && this.receivers.has(src);
  }

  /** All clients count as one sender. */
  senderOf({ src }: Envelope): string {
    return this.receivers.has(src) ? src : '';
  }

  /** A token bucket for each key: it accepts every vote, but only a few of many heartbeats. */
  samples(key: string): boolean {
    const until = Math.max(this.now, this.#sampledUntil.get(key) ?? 0) + SAMPLE_INTERVAL_NS;
    if (until > this.now + SAMPLE_BURST * SAMPLE_INTERVAL_NS) return false;
    this.#sampledUntil.set(key, until);
    return true;
  }

  /** The first messages after a change matter most, because they reuse ids and log positions. */
  refillSamples(): void {
    this.#sampledUntil.clear();
  }

  withholds(): boolean {
    return this.random.chance(this.rule.withholdPercent, 100);
  }

  /** Runs an action in an event of its own, unless the fault is healed first. */
  after(delayMs: number, action: () => void): void {
    scheduleForHarness(this.world.scheduler, durationNs(delayMs), () => {
      if (!this.isOver) action();
    });
  }

  /** Every order of magnitude is equally likely. */
  drawDelayMs(): number {
    return DELAY_MS.minimum * (DELAY_MS.maximum / DELAY_MS.minimum) ** this.random.float();
  }

  /** Counts a release as evidence if the message was stale and `deliver` succeeds. */
  release(change: ReceiverChange | null, heldAt: number, deliver: (held: Held) => boolean): void {
    const held: Held = { after: change ?? 'timeout', ms: Math.round((this.now - heldAt) / 1e6) };
    if (deliver(held) && change !== null) this.late[change]++;
  }
}
