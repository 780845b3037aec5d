// The network from one node to another. What the profile does to a message is drawn first and
// always, faults or not, from a stream of the link's own; faults draw from another. So the k-th
// message of a link takes the same time whatever is injected, and taking one fault out of a plan
// moves nothing else.

import type { Random } from '../../base/random.ts';
import type { Message, NodeId } from '../../node/types.ts';
import type { LinkState, ProbeOptions, Transit } from '../abilities/links.ts';
import { RECONNECT_MS } from '../links/link-gate.ts';
import { Arrival, datagramOf } from './arrival.ts';
import { copyJson } from './copy-json.ts';
import { drawLatencyNs, meanLatencyNs } from './latency.ts';
import type { NetworkProfile } from './profile.ts';
import { durationNs } from './scheduler.ts';
import type { SimNode } from './sim-node.ts';
import { fateOf, reportMessage, type World } from './world.ts';

const MILLION = 1_000_000;
/** Harmless messages that a probe sends down a link that loses some. */
const PROBE_MESSAGES = 20;
/** Bytes of a message beside its body: names, framing. */
const ENVELOPE_BYTES = 40;

/** A message that was sent over a link that a fault has made narrow. Times in nanoseconds. */
interface InLine {
  readonly id: number;
  readonly message: Message;
  /** Null where it is lost on the way, which does not spare it the wait. */
  readonly arrival: Arrival | null;
  readonly latencyNs: number;
  /** When its last byte is out. */
  readonly leavesAt: number;
  /** When the message before it arrives, where the link keeps the order. */
  readonly behind: number;
}

export class SimLink {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Messages dropped by faults so far. */
  dropped = 0;
  /** Messages that faults sent twice, and that they let others overtake, so far. */
  duplicated = 0;
  reordered = 0;
  readonly #world: World;
  readonly #target: SimNode;
  readonly #weather: Random;
  readonly #faults: Random;
  readonly #probes: Random;
  #fault: LinkState | null = null;
  #inFlight = 0;
  #lastArrival = 0;
  #busyUntil = 0;
  #cloggedUntil = 0;
  /**
   * When resets began, and the messages that the first of them met on their way: all those with
   * lesser numbers.
   */
  #resetSince = 0;
  #resetBelow = 0;
  /** What a clogged link holds back, with the time it takes from its release on. */
  #held: { readonly arrival: Arrival; readonly delayNs: number }[] = [];
  #line: InLine[] = [];

  constructor(world: World, from: NodeId, target: SimNode, random: Random) {
    this.#world = world;
    this.from = from;
    this.to = target.id;
    this.#target = target;
    this.#weather = random.fork('weather');
    this.#faults = random.fork('faults');
    this.#probes = random.fork('probes');
  }

  /** Sets or, with null, clears the fault of this link. */
  setFault(fault: LinkState | null): void {
    if (fault?.resetEveryMs !== undefined && this.#fault?.resetEveryMs !== fault.resetEveryMs) {
      this.#resetSince = this.#world.scheduler.now;
      this.#resetBelow = this.#world.messages;
    }
    const isWidthNew = fault?.bytesPerSecond !== this.#fault?.bytesPerSecond;
    this.#fault = fault;
    if (isWidthNew) this.#lineUpAnew();
    if (fault?.clogged === true) return;
    const held = this.#held;
    this.#held = [];
    for (const { arrival, delayNs } of held) this.#world.scheduler.after(delayNs, arrival);
  }

  /**
   * What still waits its turn goes at the speed that the link has now. Else a few seconds of a
   * narrow link would keep it shut for minutes after it was healed.
   */
  #lineUpAnew(): void {
    const { scheduler, profile } = this.#world;
    const waiting = this.#line.filter(({ leavesAt }) => leavesAt > scheduler.now);
    this.#line = [];
    if (waiting[0] === undefined) return;
    this.#busyUntil = scheduler.now;
    this.#lastArrival = waiting[0].behind;
    for (const { id, message, arrival, latencyNs } of waiting) {
      if (arrival === null) continue;
      arrival.cancelled = true;
      scheduler.queue.noteCancelled();
      this.#inFlight--;
      const behind = this.#lastArrival;
      const start = Math.max(this.#leavesAt(profile.network, message), this.#cloggedUntil);
      this.#lastArrival = Math.max(start + latencyNs, behind);
      const next = this.#deliver(id, message, this.#lastArrival - scheduler.now);
      if (!this.#hasLine()) continue;
      this.#line.push({ id, message, arrival: next, latencyNs, leavesAt: this.#busyUntil, behind });
    }
  }

  /** What a clog holds back takes its time from the release on. */
  #hasLine(): boolean {
    return this.#fault?.bytesPerSecond !== undefined && this.#fault.clogged !== true;
  }

  /** Sends harmless messages that no node sees, and counts those that the fault drops. */
  probe(): void {
    const fault = this.#fault;
    if (fault === null) return;
    if (fault.cut) this.dropped++;
    for (let index = 0; index < PROBE_MESSAGES && !fault.cut; index++) {
      if (percent(this.#probes, fault.lossPercent)) this.dropped++;
      if (percent(this.#probes, fault.duplicatePercent ?? 0)) this.duplicated++;
      if (percent(this.#probes, fault.reorderPercent ?? 0)) this.reordered++;
    }
  }

  /**
   * How a harmless message would fare that is sent now: nothing else notices it. That is known at
   * once, and to wait for it would hold up the plan.
   */
  transit({ bytes, timeoutMs, holdMs = 0 }: ProbeOptions): Transit {
    const { scheduler, profile } = this.#world;
    const fault = this.#fault;
    const transferNs =
      fault?.bytesPerSecond === undefined ? 0 : Math.round((bytes * 1e9) / fault.bytesPerSecond);
    const start = Math.max(scheduler.now, transferNs > 0 ? this.#busyUntil : 0) + transferNs;
    const delayNs = faultDelayNs(fault, this.#probes) + holdMs * 1e6;
    const takesNs =
      start - scheduler.now + drawLatencyNs(profile.network.latency, this.#probes) + delayNs;
    const stopped = fault?.cut === true || fault?.clogged === true;
    const late = stopped || percent(this.#probes, fault?.lossPercent ?? 0);
    if (late || takesNs > timeoutMs * 1e6) return { kind: 'late' };
    return this.#meetsReset(takesNs) ? { kind: 'reset' } : { kind: 'arrived', ms: takesNs / 1e6 };
  }

  /** Whether a reset hits a message that is sent now and takes so long. */
  #meetsReset(takesNs: number): boolean {
    const everyMs = this.#fault?.resetEveryMs;
    if (everyMs === undefined) return false;
    const sinceLast = (this.#world.scheduler.now - this.#resetSince) % (everyMs * 1e6);
    return sinceLast < RECONNECT_MS * 1e6 || takesNs >= everyMs * 1e6 - sinceLast;
  }

  /** `addedNs` is added to the profile's latency. */
  send(message: Message, addedNs = 0): void {
    const id = this.#world.messages++;
    reportMessage(this.#world, 'sent', id, message);
    if (this.from !== this.to) this.#world.holds?.sent({ id, ...message });
    const { network } = this.#world.profile;
    const latencyNs = drawLatencyNs(network.latency, this.#weather) + addedNs;
    const lost = network.lossPpm > 0 && this.#weather.chance(network.lossPpm, MILLION);
    const twice = network.duplicatePpm > 0 && this.#weather.chance(network.duplicatePpm, MILLION);
    const behind = this.#lastArrival;
    const delayNs = this.#queueNs(network, message, latencyNs);
    const given = fateOf(this.#world, id);
    const fate = given?.fate;
    let arrival: Arrival | null = null;
    if (fate === 'lost') this.#lose(id, message, 'loss');
    else if (fate === 'delivered') {
      const direct = new Arrival(this.#world, id, message, this.#target, null, null);
      this.#world.scheduler.after(meanLatencyNs(network.latency) + addedNs, direct);
    } else if (this.#faultDrops())
      this.#lose(id, message, this.#fault?.cut === true ? 'cut' : 'loss');
    else if (this.#meetsReset(delayNs)) {
      this.dropped++;
      this.#lose(id, message, 'reset');
    } else if (lost) this.#lose(id, message, 'loss');
    else if (network.inFlightMax !== null && this.#inFlight >= network.inFlightMax) {
      this.#lose(id, message, 'full');
    } else {
      arrival = this.#deliver(id, message, delayNs + durationNs(given?.delayMs ?? 0));
      if (twice || this.#faultDuplicates()) this.#duplicate(id, message, latencyNs);
    }
    if (!this.#hasLine()) return;
    this.#line.push({ id, message, arrival, latencyNs, leavesAt: this.#busyUntil, behind });
  }

  /** A message has come to the end of the link; false where a fault stops it there. */
  arrive(id: number, message: Message): boolean {
    this.#inFlight--;
    const cut = this.#fault?.cut === true;
    const reset = this.#fault?.resetEveryMs !== undefined && id < this.#resetBelow;
    if (!cut && !reset) return !this.#isWithheld(id, message);
    this.dropped++;
    this.#lose(id, message, cut ? 'cut' : 'reset');
    return false;
  }

  /**
   * How long a message takes, given its latency: what the link's order, speed and clogs add to it.
   */
  #queueNs(network: NetworkProfile, message: Message, latencyNs: number): number {
    const { now } = this.#world.scheduler;
    const start = this.#leavesAt(network, message);
    if (network.clogPpm > 0 && this.#weather.chance(network.clogPpm, MILLION)) {
      const until = now + drawLatencyNs(network.clogDuration, this.#weather);
      this.#cloggedUntil = Math.max(this.#cloggedUntil, until);
    }
    let arrival =
      Math.max(start, this.#cloggedUntil) + latencyNs + faultDelayNs(this.#fault, this.#faults);
    const overtaken =
      (network.reorderPpm > 0 && this.#weather.chance(network.reorderPpm, MILLION)) ||
      this.#faultReorders();
    if (overtaken) arrival += drawLatencyNs(network.reorderDelay, this.#weather);
    else if (network.ordering === 'fifo') {
      arrival = Math.max(arrival, this.#lastArrival);
      this.#lastArrival = arrival;
    }
    return arrival - now;
  }

  /** When the last byte of a message is out, behind all that was sent before. */
  #leavesAt(network: NetworkProfile, message: Message): number {
    const { now } = this.#world.scheduler;
    const bytesPerSecond = this.#fault?.bytesPerSecond ?? network.bytesPerSecond;
    if (bytesPerSecond === null) return now;
    const bytes = JSON.stringify(message.body).length + ENVELOPE_BYTES;
    this.#busyUntil = Math.max(now, this.#busyUntil) + Math.round((bytes * 1e9) / bytesPerSecond);
    return this.#busyUntil;
  }

  #isWithheld(id: number, message: Message): boolean {
    const { holds } = this.#world;
    if (holds === undefined || this.from === this.to) return false;
    return holds.holdsDatagram(datagramOf(this.#world, id, message, this.#target));
  }

  #faultDrops(): boolean {
    const fault = this.#fault;
    if (fault === null) return false;
    const drops = fault.cut || percent(this.#faults, fault.lossPercent);
    if (drops) this.dropped++;
    return drops;
  }

  #faultDuplicates(): boolean {
    const twice = percent(this.#faults, this.#fault?.duplicatePercent ?? 0);
    if (twice) this.duplicated++;
    return twice;
  }

  #faultReorders(): boolean {
    const overtaken = percent(this.#faults, this.#fault?.reorderPercent ?? 0);
    if (overtaken) this.reordered++;
    return overtaken;
  }

  #deliver(id: number, message: Message, delayNs: number): Arrival {
    this.#inFlight++;
    const arrival = new Arrival(this.#world, id, message, this.#target, this, null);
    if (this.#fault?.clogged === true) this.#held.push({ arrival, delayNs });
    else this.#world.scheduler.after(delayNs, arrival);
    return arrival;
  }

  /** The second copy goes a way of its own. */
  #duplicate(id: number, message: Message, latencyNs: number): void {
    const copy = { ...message, body: copyJson(message.body) };
    reportMessage(this.#world, 'duplicated', id, copy);
    this.#deliver(
      id,
      copy,
      latencyNs + drawLatencyNs(this.#world.profile.network.latency, this.#faults),
    );
  }

  #lose(id: number, message: Message, reason: string): void {
    reportMessage(this.#world, 'lost', id, message, reason);
  }
}

/** Draws only where there is something to decide. Percentages may have fractions. */
export function percent(random: Random, percentage: number): boolean {
  return percentage > 0 && random.chance(Math.round(percentage * 10_000), MILLION);
}

/** Draws only where the fault has jitter. */
export function faultDelayNs(fault: LinkState | null, random: Random): number {
  if (fault === null) return 0;
  const jitterMs = fault.jitterMs === undefined ? 0 : random.float() * fault.jitterMs;
  return Math.round(((fault.delayMs ?? 0) + jitterMs) * 1e6);
}
