// Carries packets in one direction between two hosts. The profile, faults and probes each have
// their own random streams, as do data and control packets, so that removing a fault from a plan
// changes little else.

import type { ClockTimer } from '../../../base/clock.ts';
import type { Random } from '../../../base/random.ts';
import type { LinkState, ProbeOptions, Transit } from '../../abilities/links.ts';
import type { Link } from '../../faults.ts';
import { drawLatencyNs, meanLatencyNs } from '../latency.ts';
import { faultDelayNs, percent } from '../link.ts';
import type { NetworkProfile } from '../profile.ts';
import { durationNs, scheduleForHarness } from '../scheduler.ts';
import { fateOf, type World } from '../world.ts';
import type { SegmentTrace } from './segment-trace.ts';

const MILLION = 1_000_000;
const HEADER_BYTES = 40;
const PROBE_PACKETS = 20;
/** Without a minimum, two processes that answer each other at once would stop virtual time. */
const LATENCY_NS_MIN = 50_000;

/** Packets that keep their order, unless the profile or a fault reorders them. */
export interface Flow {
  lastArrival: number;
}

export interface Packet {
  readonly flow: Flow;
  readonly payloadBytes: number;
  readonly trace: SegmentTrace | null;
  arrive(): void;
  lost(): void;
}

interface Trip {
  readonly packet: Packet;
  readonly latencyNs: number;
  /** An additional delay during which later packets pass. */
  readonly overtakenNs: number;
}

export class PacketLink implements Link {
  readonly from: string;
  readonly to: string;
  /** What faults did to packets and probes so far. */
  readonly counts = { dropped: 0, duplicated: 0, reordered: 0 };
  /** The open connections that use this link. */
  readonly connections = new Set<{ abort(): void }>();
  readonly #world: World;
  readonly #profile: NetworkProfile;
  readonly #random: Readonly<Record<'data' | 'control' | 'faults' | 'probes', Random>>;
  readonly #sharedFlow: Flow | null;
  /** Packets that wait because the link is clogged or slow. */
  readonly #queue = new Set<Trip>();
  #sending: ClockTimer | null = null;
  #nextReset: { readonly at: number; readonly timer: ClockTimer } | null = null;
  #fault: LinkState | null = null;
  #inFlight = 0;
  #cloggedUntil = 0;

  constructor(world: World, { from, to }: Link, profile: NetworkProfile, random: Random) {
    this.from = from;
    this.to = to;
    this.#world = world;
    this.#profile = profile;
    this.#sharedFlow = profile.ordering === 'fifo' ? { lastArrival: 0 } : null;
    this.#random = {
      data: random.fork('data'),
      control: random.fork('control'),
      faults: random.fork('faults'),
      probes: random.fork('probes'),
    };
  }

  get isIdle(): boolean {
    return this.#fault === null && this.connections.size === 0;
  }

  setFault(fault: LinkState | null): void {
    const before = this.#fault;
    this.#fault = fault;
    if (fault?.resetEveryMs !== before?.resetEveryMs) this.#resetPeriodically();
    if (fault?.bytesPerSecond !== before?.bytesPerSecond || fault?.clogged !== before?.clogged) {
      this.#sending?.cancel();
      this.#sending = null;
      this.#advanceQueue();
    }
  }

  send(packet: Packet): void {
    const profile = this.#profile;
    const random = packet.payloadBytes > 0 ? this.#random.data : this.#random.control;
    const happens = (ppm: number): boolean => ppm > 0 && random.chance(ppm, MILLION);
    const latencyNs = drawLatencyNs(profile.latency, random);
    const isLost = happens(profile.lossPpm);
    const isDuplicated = happens(profile.duplicatePpm);
    const overtakenNs = happens(profile.reorderPpm)
      ? drawLatencyNs(profile.reorderDelay, random)
      : 0;
    if (happens(profile.clogPpm)) {
      const until = this.#world.scheduler.now + drawLatencyNs(profile.clogDuration, random);
      this.#cloggedUntil = Math.max(this.#cloggedUntil, until);
    }
    const given = packet.trace === null ? undefined : fateOf(this.#world, packet.trace.id);
    if (given?.fate === 'delivered') {
      this.#after(Math.max(LATENCY_NS_MIN, meanLatencyNs(profile.latency)), packet.arrive);
    } else if (this.#faultDrops(this.#random.faults)) {
      lose(packet, this.#fault?.cut === true ? 'cut' : 'loss');
    } else if (isLost || given?.fate === 'lost') lose(packet, 'loss');
    else if (this.#inFlight >= (profile.inFlightMax ?? Infinity)) lose(packet, 'full');
    else {
      const lateNs = durationNs(given?.delayMs ?? 0);
      this.#admit({ packet, latencyNs, overtakenNs: overtakenNs + lateNs }, isDuplicated);
    }
  }

  /** Subjects packets that no process sees to the fault, and counts the effects. */
  probe(): void {
    const { probes } = this.#random;
    const packets = this.#fault?.cut === true ? 1 : PROBE_PACKETS;
    for (let index = 0; index < packets; index++) {
      if (this.#faultDrops(probes)) continue;
      this.#faultDuplicates(probes);
      this.#faultReorders(probes);
    }
  }

  /** Computes what would happen to a packet that is sent now. */
  transit({ bytes, timeoutMs, holdMs = 0 }: ProbeOptions): Transit {
    const fault = this.#fault;
    const { probes } = this.#random;
    const isStopped = fault?.cut === true || fault?.clogged === true;
    if (isStopped || percent(probes, fault?.lossPercent ?? 0)) return { kind: 'late' };
    let takesNs = this.#transferNs(bytes) + durationNs(holdMs) + faultDelayNs(fault, probes);
    takesNs += Math.max(LATENCY_NS_MIN, drawLatencyNs(this.#profile.latency, probes));
    for (const { packet } of this.#queue) takesNs += this.#transferNs(packet.payloadBytes);
    const untilResetNs = (this.#nextReset?.at ?? Infinity) - this.#world.scheduler.now;
    if (Math.min(takesNs, untilResetNs) > durationNs(timeoutMs)) return { kind: 'late' };
    return untilResetNs <= takesNs ? { kind: 'reset' } : { kind: 'arrived', ms: takesNs / 1e6 };
  }

  #admit({ packet, latencyNs, overtakenNs }: Trip, isDuplicated: boolean): void {
    const { faults } = this.#random;
    const { reorderDelay, latency } = this.#profile;
    const reorderNs = this.#faultReorders(faults) ? drawLatencyNs(reorderDelay, faults) : 0;
    const trip = {
      packet,
      latencyNs: Math.max(LATENCY_NS_MIN, latencyNs) + faultDelayNs(this.#fault, faults),
      overtakenNs: overtakenNs + reorderNs,
    };
    this.#enqueue(trip);
    if (!this.#faultDuplicates(faults) && !isDuplicated) return;
    // The copy is not reported as a message, because the receiver discards it.
    const copy = { ...packet, trace: null };
    const behindNs = trip.overtakenNs + drawLatencyNs(latency, faults);
    this.#enqueue({ ...trip, packet: copy, overtakenNs: behindNs });
  }

  #enqueue(trip: Trip): void {
    this.#inFlight++;
    this.#queue.add(trip);
    this.#advanceQueue();
  }

  #advanceQueue(): void {
    if (this.#sending !== null || this.#fault?.clogged === true) return;
    for (const trip of this.#queue) {
      const transferNs = this.#transferNs(trip.packet.payloadBytes);
      if (transferNs > 0) {
        this.#sending = this.#after(transferNs, () => {
          this.#sending = null;
          this.#depart(trip);
          this.#advanceQueue();
        });
        return;
      }
      this.#depart(trip);
    }
  }

  #depart(trip: Trip): void {
    this.#queue.delete(trip);
    const { packet, latencyNs, overtakenNs } = trip;
    const { now } = this.#world.scheduler;
    const flow = this.#sharedFlow ?? packet.flow;
    flow.lastArrival = Math.max(flow.lastArrival, Math.max(now, this.#cloggedUntil) + latencyNs);
    this.#after(flow.lastArrival + overtakenNs - now, () => {
      this.#inFlight--;
      if (this.#fault?.cut === true) {
        this.counts.dropped++;
        lose(packet, 'cut');
      } else packet.arrive();
    });
  }

  #transferNs(payloadBytes: number): number {
    const bytesPerSecond = this.#fault?.bytesPerSecond ?? this.#profile.bytesPerSecond ?? Infinity;
    return Math.round(((payloadBytes + HEADER_BYTES) * 1e9) / bytesPerSecond);
  }

  #resetPeriodically(): void {
    this.#nextReset?.timer.cancel();
    this.#nextReset = null;
    if (this.#fault?.resetEveryMs === undefined) return;
    const periodNs = durationNs(this.#fault.resetEveryMs);
    const timer = this.#after(periodNs, () => this.#resetPeriodically());
    this.#nextReset = { at: this.#world.scheduler.now + periodNs, timer };
    for (const connection of this.connections) connection.abort();
  }

  #faultDrops(random: Random): boolean {
    const drops = this.#fault?.cut === true || percent(random, this.#fault?.lossPercent ?? 0);
    if (drops) this.counts.dropped++;
    return drops;
  }

  #faultDuplicates(random: Random): boolean {
    const duplicates = percent(random, this.#fault?.duplicatePercent ?? 0);
    if (duplicates) this.counts.duplicated++;
    return duplicates;
  }

  #faultReorders(random: Random): boolean {
    const reorders = percent(random, this.#fault?.reorderPercent ?? 0);
    if (reorders) this.counts.reordered++;
    return reorders;
  }

  #after(delayNs: number, callback: () => void): ClockTimer {
    return scheduleForHarness(this.#world.scheduler, delayNs, callback);
  }
}

function lose(packet: Packet, reason: string): void {
  packet.trace?.report('lost', reason);
  packet.lost();
}
