// Streams the logs of running pods. A pod that is deleted prints its results as it stops, and its
// log is gone before the next poll.

import { createRealClock } from '../../base/clock.ts';
import type { Kubectl } from '../../runtime/host/kubectl.ts';
import { CONTAINER } from './manifests.ts';

/** Each stream is a kubectl process. Further pods lose their results if they are deleted. */
export const STREAMS_MAX = 64;
/** After this time, the next poll opens the stream again. */
const STREAM_MS_MAX = 24 * 3_600_000;
const LAST_LINES_MS = 5_000;

interface Stream {
  readonly stop: AbortController;
  readonly log: Promise<string>;
}

export class LogStreams {
  readonly #kubectl: Kubectl;
  /** By the pod's name. A stream's `stop` is also aborted when it has ended. */
  readonly #streams = new Map<string, Stream>();

  constructor(kubectl: Kubectl) {
    this.#kubectl = kubectl;
  }

  /** Opens a pod's stream, or reopens one that broke. False if too many are open. */
  follow(pod: string): boolean {
    const earlier = this.#streams.get(pod);
    if (earlier?.stop.signal.aborted === false) return true;
    if (earlier === undefined && this.#streams.size >= STREAMS_MAX) return false;
    const stop = new AbortController();
    const words = ['logs', '--follow', pod, `--container=${CONTAINER}`];
    const log = this.#kubectl
      .call(words, { signal: stop.signal, timeoutMs: STREAM_MS_MAX, isDetached: true })
      .catch(() => ({ stdout: '' }))
      .then(async ({ stdout }) => {
        stop.abort();
        const before = (await earlier?.log) ?? '';
        return stdout.length > before.length ? stdout : before;
      });
    this.#streams.set(pod, { stop, log });
    return true;
  }

  /** Ends the stream of a pod that has stopped, and returns its log; empty if there is none. */
  async take(pod: string): Promise<string> {
    const stream = this.#streams.get(pod);
    if (stream === undefined) return '';
    this.#streams.delete(pod);
    const timer = createRealClock().setTimer(LAST_LINES_MS, () => stream.stop.abort());
    return await stream.log.finally(() => timer.cancel());
  }
}
