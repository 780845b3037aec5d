// Runs the script of one fault: passes it the system's events, and stops it when the fault ends.

import type { JsonObject } from '../../base/json.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { Cluster } from '../../runtime/types.ts';
import { claimIn } from '../leadership.ts';
import { abilityOf } from '../vocabulary/ability-of.ts';
import type { Asks } from '../vocabulary/asks.ts';
import type { ScriptContext, ScriptEvent, ScriptStep } from '../vocabulary/script.ts';
import type { ControllerParts } from './parts.ts';

export interface ScriptOptions {
  readonly id: string;
  /** Aborts when the fault is healed. */
  readonly signal: AbortSignal;
  readonly steps: ScriptStep[];
  apply(asks: Asks): Promise<void>;
}

export class ScriptRunner implements ScriptContext {
  readonly cluster: Cluster;
  readonly random: Random;
  readonly #parts: ControllerParts;
  readonly #options: ScriptOptions;
  readonly #listeners = new Set<(event: ScriptEvent) => void>();

  constructor(parts: ControllerParts, options: ScriptOptions) {
    this.#parts = parts;
    this.#options = options;
    this.cluster = parts.cluster;
    this.random = parts.random.fork(options.id).fork('script');
  }

  async run(script: (context: ScriptContext) => Promise<void>): Promise<void> {
    const { signal } = this.#options;
    const emit = (event: ScriptEvent): void => {
      for (const listener of this.#listeners) listener(event);
    };
    const observation = abilityOf(this.cluster, 'observation');
    observation.watchSends?.((send) => {
      if (this.cluster.nodes.includes(send.from)) emit({ event: 'send', ...send });
    }, signal);
    this.#parts.reactions.watchWrites(
      (invokedAt) => emit({ event: 'write', invokedMs: invokedAt / 1e6 }),
      signal,
    );
    try {
      await script(this);
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
    }
  }

  nodes(): readonly NodeId[] {
    const voters = this.#parts.group?.()?.voters;
    return this.#parts.disturbance.worthHitting().filter((node) => voters?.includes(node) ?? true);
  }

  nowMs(): number {
    return this.cluster.clock.now() / 1e6;
  }

  tolerates(nemesis: string): boolean {
    return this.#parts.tolerates?.(nemesis) ?? true;
  }

  async claimOf(node: NodeId): Promise<string | null> {
    const status = (await this.#parts.statusOf?.(node)) ?? null;
    this.#options.signal.throwIfAborted();
    return status === null ? null : claimIn(status, node);
  }

  async set(asks: Asks): Promise<void> {
    await this.#options.apply(asks);
    this.#options.signal.throwIfAborted();
  }

  async sleep(ms: number): Promise<void> {
    await this.waitFor(() => false, ms);
  }

  listen(listener: (event: ScriptEvent) => void): void {
    this.#listeners.add(listener);
  }

  async waitFor(matches: (event: ScriptEvent) => boolean, limitMs: number): Promise<boolean> {
    const { clock } = this.cluster;
    const hasMatched = await new Promise<boolean>((resolve) => {
      const listener = (event: ScriptEvent): void => {
        if (!matches(event)) return;
        this.#listeners.delete(listener);
        limit.cancel();
        // The script must not continue inside the sender's turn.
        clock.setTimer(0, () => resolve(true));
      };
      const limit = clock.setTimer(Math.max(0, Math.ceil(limitMs)), () => {
        this.#listeners.delete(listener);
        resolve(false);
      });
      this.#listeners.add(listener);
    });
    this.#options.signal.throwIfAborted();
    return hasMatched;
  }

  record(step: JsonObject): void {
    this.#options.steps.push({ time: this.cluster.clock.now(), ...step });
  }
}
