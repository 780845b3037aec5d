// Keeps one node's wall clock as wrong as it should be, through libfaketime where it works and else
// through the node host's own skew. A setting outlives the node: a machine's clock does not get
// right because a process died.

import type { Clock } from '../../../base/clock.ts';
import { HarnessError } from '../../../base/errors.ts';
import type { Body } from '../../../node/types.ts';
import type { ClockOffset, ClockSetting, ClockState } from '../../abilities/clocks.ts';
import { measureClock } from '../../clocks/measure-clock.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { CLOCK_PATH } from '../images/node-image.ts';
import { clockFileText, correctedStart, isDrifting, offsetAt } from './clock-file.ts';

export interface NodeClockParts {
  readonly id: string;
  /** The clock of the run. */
  readonly clock: Clock;
  /** The wall clock of the engine's machine. */
  readonly wallMs: () => number;
  readonly agent: Agent;
  /** Whether libfaketime works in the node's container. */
  readonly faketime: boolean;
  /** Asks the node's host; null where it does not answer. */
  readonly ask: (body: Body) => Promise<Body | null>;
}

/** A drifting clock that is off by more than this beyond the uncertainty is set once more. */
const CORRECTION_MIN_MS = 1;

export class NodeClockControl {
  readonly #parts: NodeClockParts;
  #setting: ClockSetting | null = null;
  /** When the node's process began, as far as known. Milliseconds since the epoch. */
  #startMs: number;

  constructor(parts: NodeClockParts) {
    this.#parts = parts;
    this.#startMs = parts.wallMs();
  }

  /** To be called before a life begins: the file must be right from its first moment. */
  async beforeStart(): Promise<void> {
    this.#startMs = this.#parts.wallMs();
    if (this.#setting !== null && this.#parts.faketime) await this.#writeFile(this.#setting);
  }

  /**
   * To be called when the node answers again, after a start or a pause: what it was told meanwhile
   * was a guess, or lost.
   */
  async enforce(): Promise<void> {
    if (this.#setting !== null) await this.#enforce(this.#setting);
  }

  /** Resolves once the clock is as it should be, or, where the node does not answer, will be. */
  async set(state: ClockState): Promise<void> {
    const setting = { ...state, sinceMs: this.#parts.wallMs() };
    this.#setting = isRight(state) ? null : setting;
    if (this.#parts.faketime) await this.#writeFile(setting);
    await this.#enforce(setting);
  }

  /** The node's clock minus its machine's, or null where it does not answer. */
  measure(): Promise<ClockOffset | null> {
    const { clock, ask, wallMs } = this.#parts;
    return measureClock(
      clock,
      async () => (await ask({ type: 'ordeal_ping' }))?.['wall_ms'],
      wallMs,
    );
  }

  async #enforce(setting: ClockSetting): Promise<void> {
    if (this.#parts.faketime) await this.#correct(setting);
    else await this.#tell(setting);
  }

  /**
   * Only a rate depends on when the process began, which the engine does not know to the
   * millisecond.
   */
  async #correct(setting: ClockSetting): Promise<void> {
    if (!isDrifting(setting)) return;
    const measured = await this.measure();
    // It may have been set anew meanwhile.
    if (measured === null || this.#setting !== setting) return;
    // A clock that drifts is off by more now than when it was read, and the quickest ping may be
    // long ago.
    const realMs = this.#parts.wallMs() - (this.#parts.clock.now() - measured.time) / 1e6;
    const error = measured.offsetMs - offsetAt(setting, realMs);
    if (Math.abs(error) <= measured.uncertaintyMs + CORRECTION_MIN_MS) return;
    this.#startMs = correctedStart(setting, this.#startMs, { ...measured, realMs });
    await this.#writeFile(setting);
  }

  async #writeFile(setting: ClockSetting): Promise<void> {
    await this.#parts.agent.write(CLOCK_PATH, clockFileText(setting, this.#startMs));
  }

  async #tell(setting: ClockSetting): Promise<void> {
    const reply = await this.#parts.ask({
      type: 'ordeal_set_clock',
      offset_ms: offsetAt(setting, this.#parts.wallMs()),
      rate_ppm: setting.ratePpm,
    });
    if (reply?.type === 'error') {
      throw new HarnessError({
        message: `${this.#parts.id} cannot skew its clock: ${JSON.stringify(reply['text'] ?? '')}`,
        hint: 'install libfaketime on this machine (on Debian: apt-get install libfaketime)',
      });
    }
  }
}
