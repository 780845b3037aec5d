// Decides when a breakpoint of a repeating delay is set again, and for how long it then holds.

import type { SiteHit } from './tracer-process.ts';

/**
 * Each hold lasts this share of the previous one. The holds then try several timings, and add up to at
 * most four times the first, so a loop or a lagging node always gets past them.
 */
const DECAY = 0.75;
/** A busy host causes shorter delays by itself. */
const HOLD_MS_MIN = 10;
/** A released thread needs some time to leave its breakpoint. */
const GAP_MS = 50;

interface NextHold {
  readonly dueMs: number;
  /** The tracer's `sites` line. */
  readonly line: string;
}

export class RepeatedHolds {
  #waiting: NextHold[] = [];

  note({ file, fileOffset, heldMs }: SiteHit, nowMs: number): void {
    const holdMs = Math.floor(heldMs * DECAY);
    if (holdMs < HOLD_MS_MIN) return;
    const line = `sites ${file} 1 ${fileOffset} ${holdMs}`;
    this.#waiting.push({ dueMs: nowMs + heldMs + GAP_MS, line });
  }

  /** Returns the tracer's lines for the breakpoints whose holds have ended. */
  takeDue(nowMs: number): readonly string[] {
    const due = this.#waiting.filter(({ dueMs }) => dueMs <= nowMs);
    this.#waiting = this.#waiting.filter(({ dueMs }) => dueMs > nowMs);
    return due.map(({ line }) => line);
  }
}
