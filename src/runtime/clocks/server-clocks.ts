// Skews the wall clocks of real servers, and measures them by the servers' own reads of the time.

import { type Clock, sleep } from '../../base/clock.ts';
import type { NodeId } from '../../node/types.ts';
import type { ClockOffset, ClockSetting, Clocks } from '../abilities/clocks.ts';
import { isRight } from './wrong-clocks.ts';

/** Access to the processes of one server. */
export interface ClockPatch {
  /** See `Clocks.prepare`. */
  prepareClock?(): Promise<void>;
  /** Also applies to later processes. Returns why a process could not be patched, or null. */
  setClock(setting: ClockSetting): Promise<string | null>;
  /** When the server last read its clock under this setting, in real epoch milliseconds. */
  lastClockRead(): Promise<number | null>;
}

interface Applied {
  readonly setting: ClockSetting;
  /** `setting.sinceMs` on the clock of the run, in nanoseconds. */
  readonly since: number;
  readonly refusal: string | null;
}

/** A strobe is measured only as each pulse begins, so a measurement waits for the first read. */
const FIRST_READ_NS = 200e6;
const POLL_MS = 20;

/** `wallMs` is the real time on the servers' machine. */
export function createServerClocks(
  patchOf: (id: NodeId) => ClockPatch,
  clock: Clock,
  wallMs: () => number,
): Clocks {
  const applied = new Map<NodeId, Applied>();
  return {
    prepare: async (id) => patchOf(id).prepareClock?.(),
    async setClock(id, state) {
      const [setting, since] = [{ ...state, sinceMs: wallMs() }, clock.now()];
      applied.delete(id);
      applied.set(id, { setting, since, refusal: await patchOf(id).setClock(setting) });
    },
    async clockOffset(id) {
      const current = applied.get(id);
      if (current === undefined) return null;
      for (;;) {
        // The next `setClock` reports a lost agent.
        const readMs = await patchOf(id)
          .lastClockRead()
          .catch(() => null);
        if (applied.get(id) !== current) return null;
        if (readMs !== null) return offsetOfRead(current, readMs);
        if (isRight(current.setting) || clock.now() > current.since + FIRST_READ_NS) return null;
        await sleep(clock, POLL_MS);
      }
    },
    refusal: (id) => applied.get(id)?.refusal ?? null,
  };
}

function offsetOfRead({ setting, since }: Applied, readMs: number): ClockOffset {
  // A coarse clock lags by a few milliseconds.
  const elapsedMs = Math.max(0, readMs - setting.sinceMs);
  const offsetMs = setting.offsetMs + elapsedMs * (setting.ratePpm / 1_000_000 - 1);
  return { time: since + Math.round(elapsedMs * 1e6), offsetMs, uncertaintyMs: 1 };
}
