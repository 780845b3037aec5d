// Follows the pods of the selector. Without the right to watch them, it polls: slowly by default, and
// quickly while a caller waits for a change.

import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { type Clock, sleep } from '../../../base/clock.ts';
import type { PodApi } from './pod-api.ts';
import type { Pod } from './pods.ts';

const IDLE_MS = 3_000;
/** Beside a stream of changes, a poll only makes up for one that hangs. */
const STREAMING_MS = 10_000;
const WAITING_MS = 400;
const CHECK_MS = 50;
const FAILURES_MAX = 5;

export class PodWatch {
  pods: readonly Pod[];
  readonly #api: Pick<PodApi, 'list' | 'stream'>;
  readonly #clock: Clock;
  readonly #onPoll: () => void;
  #waiting = 0;
  #started = 0;
  #applied = 0;
  #isOver = false;
  #stream: ChildProcess | null = null;
  #isStreaming = false;
  /** By UID, what the stream has said since the latest poll began. Null for a deleted pod. */
  readonly #changes = new Map<string, { readonly pod: Pod | null; readonly afterPoll: number }>();

  constructor(
    api: Pick<PodApi, 'list' | 'stream'>,
    clock: Clock,
    pods: readonly Pod[],
    onPoll: () => void,
  ) {
    this.#onPoll = onPoll;
    this.#api = api;
    this.#clock = clock;
    this.pods = pods;
  }

  /** Resolves after `stop`. Rejects if the pods cannot be listed any more. */
  async run(): Promise<void> {
    let failures = 0;
    this.#follow();
    while (!this.#isOver) {
      try {
        await this.poll();
        failures = 0;
      } catch (error) {
        if (++failures < FAILURES_MAX) await sleep(this.#clock, IDLE_MS);
        else {
          this.stop();
          throw error;
        }
      }
      for (let ms = 0; !this.#isOver && ms < this.#intervalMs; ms += CHECK_MS) {
        await sleep(this.#clock, CHECK_MS);
        // The stream of a log may have ended without any change of its pod.
        if (this.#isStreaming && ms % WAITING_MS === 0) this.#onPoll();
      }
    }
  }

  /** A stream begins with all pods, so one that has said nothing was refused. */
  #follow(): void {
    const child = this.#api.stream();
    this.#stream = child;
    child.stderr.resume();
    createInterface({ input: child.stdout }).on('line', (line) => {
      const { type, object: pod } = eventIn(line);
      if (pod?.metadata?.uid === undefined || this.#isOver) return;
      this.#isStreaming = true;
      const change = { pod: type === 'DELETED' ? null : pod, afterPoll: this.#started };
      this.#changes.set(pod.metadata.uid, change);
      this.#publish(this.pods);
    });
    child.on('close', () => {
      const mayFollow = this.#isStreaming && !this.#isOver;
      this.#isStreaming = false;
      if (mayFollow) this.#follow();
    });
  }

  #publish(listed: readonly Pod[]): void {
    const changed = [...this.#changes.values()].flatMap(({ pod }) => pod ?? []);
    this.pods = [...listed.filter(({ metadata }) => !this.#changes.has(metadata.uid)), ...changed];
    this.#onPoll();
  }

  /** Resolves when `pods` is up to date. */
  async refresh(): Promise<void> {
    if (!this.#isStreaming) await this.poll();
  }

  get #intervalMs(): number {
    if (this.#isStreaming) return STREAMING_MS;
    return this.#waiting > 0 ? WAITING_MS : IDLE_MS;
  }

  /** The latest state of a pod, unless it is gone. */
  latest({ metadata: { uid } }: Pod): Pod | undefined {
    return this.pods.find(({ metadata }) => metadata.uid === uid);
  }

  /** Whether the condition held before the limit, the signal and the end of the watch. */
  async until(condition: () => boolean, limitMs: number, signal?: AbortSignal): Promise<boolean> {
    const deadline = this.#clock.now() + limitMs * 1e6;
    this.#waiting++;
    try {
      while (!condition()) {
        if (this.#isOver || signal?.aborted || this.#clock.now() >= deadline) return false;
        await sleep(this.#clock, CHECK_MS);
      }
      return true;
    } finally {
      this.#waiting--;
    }
  }

  /** Lists the pods now. An answer that a later poll has overtaken is ignored. */
  async poll(): Promise<void> {
    const number = ++this.#started;
    const pods = await this.#api.list();
    if (number < this.#applied) return;
    this.#applied = number;
    for (const [uid, { afterPoll }] of this.#changes)
      if (afterPoll < number) this.#changes.delete(uid);
    this.#publish(pods);
  }

  stop(): void {
    this.#isOver = true;
    this.#stream?.kill('SIGKILL');
  }
}

/** Empty for the last line of a stream that was cut off. */
function eventIn(line: string): { readonly type?: string; readonly object?: Pod } {
  try {
    return JSON.parse(line);
  } catch {
    return {};
  }
}
