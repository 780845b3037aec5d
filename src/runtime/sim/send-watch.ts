// Reports the messages that simulated nodes send to the faults that react to them.

import type { NodeId } from '../../node/types.ts';
import type { Send } from '../abilities/observation.ts';
import { asHarness } from './host-guard.ts';

/** Answers to the harness's status requests are not part of the test. */
const MONITOR = 'monitor';

export class SendWatch {
  readonly #listeners = new Set<(send: Send) => void>();

  watch(listener: (send: Send) => void, signal: AbortSignal): void {
    this.#listeners.add(listener);
    signal.addEventListener('abort', () => this.#listeners.delete(listener), { once: true });
  }

  sent(from: NodeId, to: string, type: string): void {
    if (to === from || to === MONITOR) return;
    for (const listener of this.#listeners) asHarness(listener, { from, to, type });
  }
}

export function watchSends(
  world: { sends?: SendWatch },
  listener: (send: Send) => void,
  signal: AbortSignal,
): void {
  world.sends ??= new SendWatch();
  world.sends.watch(listener, signal);
}
