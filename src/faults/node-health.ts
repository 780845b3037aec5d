// What faults have done to one node's data, and which of its crashes they explain.

import type { DiskState } from '../runtime/abilities/disks.ts';
import type { NodeExit } from '../runtime/types.ts';

/** How long after the last I/O error any crash of the node may still be due to it. */
const ERRORS_LINGER_NS = 10e9;
/** A damaged server is beyond repair after this many exits on a disk that works. */
const DAMAGED_EXITS_MAX = 3;

export class NodeHealth {
  /** It was told to die at a sync, and has not started since. */
  isDoomed = false;
  /** It crashed by itself, and has not started since. */
  isCrashed = false;
  /** It lost synced data, so it may refuse to start. */
  isDamaged = false;
  /** It is damaged, and did refuse. */
  isBeyondRepair = false;
  /** When the restart check covers it: `always` after a storage fault. */
  restartCheck: 'always' | 'if-crashed' | null = null;
  readonly #isServer: boolean;
  /** In nanoseconds; infinite while its disk returns errors, and null if it never has. */
  #excusedUntil: number | null = null;
  /** The same for a stalled disk, until the last delayed sync has returned. */
  #stalledUntil = Number.NEGATIVE_INFINITY;
  #stallMs: number | undefined;
  #damagedExits = 0;

  constructor(isServer: boolean) {
    this.#isServer = isServer;
  }

  get mustRestart(): boolean {
    if (this.isDamaged || this.restartCheck === null) return false;
    return this.restartCheck === 'always' || this.isCrashed;
  }

  get #isDiskFailing(): boolean {
    return this.#excusedUntil === Number.POSITIVE_INFINITY;
  }

  noteDisk(state: DiskState, now: number): void {
    const fails =
      state.full === true ||
      (state.syncFailPercent ?? state.readFailPercent ?? state.writeFailPercent) !== undefined;
    if (fails && this.#isServer) this.restartCheck = 'always';
    if (fails) this.#excusedUntil = Number.POSITIVE_INFINITY;
    else if (this.#isDiskFailing) this.#excusedUntil = now + ERRORS_LINGER_NS;
    if (state.mayExit) this.#stalledUntil = Number.POSITIVE_INFINITY;
    else if (this.#stallMs !== undefined) this.#stalledUntil = now + this.#stallMs * 1e6;
    this.#stallMs = state.mayExit ? state.syncDelayMs : undefined;
    if (state.syncLiePercent !== undefined || state.dropsPages === true) this.isDamaged = true;
  }

  /** A stall that has ended does not excuse the node's next incarnation. */
  noteRestart(): void {
    this.isDoomed = false;
    if (this.#stallMs === undefined) this.#stalledUntil = Number.NEGATIVE_INFINITY;
  }

  noteDoom(): void {
    this.isDoomed = true;
    if (this.#isServer) this.restartCheck = 'always';
  }

  noteCrash(): void {
    this.isCrashed = true;
    // The restart of a server succeeds at once; its refusal to start arrives later, as an exit.
    if (!this.#isServer || !this.isDamaged || this.#isDiskFailing) return;
    if (++this.#damagedExits >= DAMAGED_EXITS_MAX) this.isBeyondRepair = true;
  }

  noteFailedStart(): void {
    this.isCrashed = true;
    if (this.isDamaged) this.isBeyondRepair = true;
  }

  /** Whether a disk fault explains a crash, or without `exit` a failed start. */
  mayCrash(now: number, exit?: NodeExit): boolean {
    return this.#stalledUntil >= now || this.hasDiskError(now, exit);
  }

  hasDiskError(now: number, exit?: NodeExit): boolean {
    if (this.isDamaged) return true;
    if (this.#excusedUntil === null) return false;
    // A paused node learns of a failed sync when it resumes, however late that is.
    return this.#excusedUntil >= now || exit?.isRefusedSync === true;
  }
}
