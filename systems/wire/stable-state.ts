// Keeps a node's whole state on disk, for nodes whose state is small: written in one piece, so that
// a crash leaves what was or what is, and nothing in between. What depends on a change is done once
// the disk has it.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import { frame, unframe } from './framing.ts';

export const FILE = 'state';
/**
 * After the disk refused. The whole state is written anew, so nothing depends on what it kept. A
 * node that has other files must not retry: see `stoppingOnDiskFailure`.
 */
const AGAIN_MS = 100;

export class StableState<State extends Json> {
  readonly #env: NodeEnv;
  readonly #capture: () => State;
  readonly #bug: string | undefined;
  #waiting: (() => void)[] = [];
  #isWriting = false;
  #last: State | null = null;

  /**
   * `capture` returns the state as it is, which is not changed afterwards. With the planted bug of
   * this name, if there is one, nothing waits for the disk.
   */
  constructor(env: NodeEnv, capture: () => State, bug?: string) {
    this.#env = env;
    this.#capture = capture;
    this.#bug = bug;
  }

  /** What a crash would leave; null before anything was written. */
  get last(): State | null {
    return this.#last;
  }

  /** What the last life left, or null. Throws `CorruptRecordError` where that is damaged. */
  load(): State | null {
    const [json] = unframe(this.#env.storage.read(FILE) ?? '').records;
    this.#last = json === undefined ? null : (JSON.parse(json) as State);
    return this.#last;
  }

  /** The state was changed in this turn; `act` is called once the disk has the change. */
  changed(act: () => void): void {
    if (this.#bug !== undefined && this.#env.bugs.has(this.#bug)) this.#env.clock.setTimer(0, act);
    else this.#waiting.push(act);
    if (!this.#isWriting) void this.#write();
  }

  async #write(): Promise<void> {
    this.#isWriting = true;
    // The turn that called may have more to change.
    await null;
    const acts = this.#waiting;
    this.#waiting = [];
    const state = this.#capture();
    const { storage, clock } = this.#env;
    storage.replace(FILE, frame(JSON.stringify(state)));
    const isStored = await storage.sync().then(
      () => true,
      () => false,
    );
    this.#isWriting = false;
    if (isStored) {
      this.#last = state;
      for (const act of acts) act();
      if (this.#waiting.length > 0 && !this.#isWriting) void this.#write();
    } else {
      this.#waiting = [...acts, ...this.#waiting];
      this.#isWriting = true;
      clock.setTimer(AGAIN_MS, () => void this.#write());
    }
  }
}
