// Skews the wall clocks of local programs, through control messages to Ordeal's node host.

import { hostWallMs } from '../../../base/clock.ts';
import type { Body, NodeId } from '../../../node/types.ts';
import type { ClockOffset, ClockState, Clocks } from '../../abilities/clocks.ts';
import type { HostParts } from '../node-host.ts';

const RIGHT_CLOCK_PPM = 1_000_000;

/** A skew, and when it was set: a host forgets it when it dies, and is told again. */
interface Skew extends ClockState {
  /** Nanoseconds. */
  readonly since: number;
}

export class HostClocks {
  readonly ability: Clocks = {
    setClock: (node, state) => this.#setClock(node, state),
    clockOffset: (node) => this.#clockOffset(node),
  };
  readonly #parts: HostParts;
  readonly #skews = new Map<NodeId, Skew>();
  /** Nodes whose clock may still be as it was before they were started or went on. */
  readonly #unsettled = new Set<NodeId>();

  constructor(parts: HostParts) {
    this.#parts = parts;
  }

  unsettle(node: NodeId): void {
    this.#unsettled.add(node);
  }

  async settle(node: NodeId): Promise<void> {
    await this.#tellClock(node);
    this.#unsettled.delete(node);
  }

  async #setClock(node: NodeId, state: ClockState): Promise<void> {
    this.#skews.set(node, { ...state, since: this.#parts.clock.now() });
    await this.#tellClock(node);
  }

  /** A node that is down or paused is told once it answers: by then its clock has drifted on. */
  async #tellClock(node: NodeId): Promise<void> {
    const skew = this.#skews.get(node);
    if (skew === undefined || !(await this.#parts.isRunning(node))) return;
    const elapsedMs = (this.#parts.clock.now() - skew.since) / 1e6;
    const drifted = elapsedMs * (skew.ratePpm / RIGHT_CLOCK_PPM - 1);
    await this.#answerOf(node, {
      type: 'ordeal_set_clock',
      offset_ms: skew.offsetMs + drifted,
      rate_ppm: skew.ratePpm,
    });
  }

  async #clockOffset(node: NodeId): Promise<ClockOffset | null> {
    if (this.#unsettled.has(node) || !(await this.#parts.isRunning(node))) return null;
    const before = hostWallMs();
    const asked = this.#parts.clock.now();
    const body = await this.#answerOf(node, { type: 'ordeal_ping' });
    const roundTripMs = (this.#parts.clock.now() - asked) / 1e6;
    if (body === null || typeof body['wall_ms'] !== 'number') return null;
    return {
      time: asked + (roundTripMs / 2) * 1e6,
      offsetMs: body['wall_ms'] - (before + roundTripMs / 2),
      // Half the round trip either way, and both wall clocks are read in whole milliseconds.
      uncertaintyMs: roundTripMs / 2 + 1,
    };
  }

  async #answerOf(node: NodeId, body: Body): Promise<Body | null> {
    const reply = await this.#parts.ask(node, body);
    return reply.kind === 'reply' ? reply.body : null;
  }
}
