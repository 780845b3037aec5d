// Signals the processes of pods, through one signal pod on each of their machines.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { createRealClock, sleep } from '../../../../base/clock.ts';
import { HarnessError, messageOf } from '../../../../base/errors.ts';
import { withDeadline } from '../../../host/with-deadline.ts';
import { LEASE_MS, RENEW_MS } from '../agent-container.ts';
import { containerIds, type Pod } from '../pods.ts';
import { awaitOwnPod, type OwnPodParts } from './await-own-pod.ts';
import { signalPod } from './own-pods.ts';

/** `LOOK` sends nothing. See `SIGNAL_PROGRAM`. */
export type Signal = 'SIGSTOP' | 'SIGCONT' | 'SIGKILL' | 'LOOK';

export class PodSignals {
  readonly #parts: OwnPodParts;
  readonly #machines = new Map<string, Promise<SignalLine>>();

  constructor(parts: OwnPodParts) {
    this.#parts = parts;
  }

  /** Starts the signal pod of this pod's machine, unless that has one. */
  prepare({ spec: { nodeName = '' } }: Pod): Promise<unknown> {
    return this.#lineTo(nodeName);
  }

  /** Resolves to the number of processes. Ephemeral containers, and so the agent, are spared. */
  async send(pod: Pod, signal: Signal): Promise<number> {
    const line = await this.#lineTo(pod.spec.nodeName ?? '');
    return await line.ask([signal, ...containerIds(pod)].join(' '));
  }

  async close(): Promise<void> {
    for (const result of await Promise.allSettled(this.#machines.values()))
      if (result.status === 'fulfilled') result.value.close();
  }

  #lineTo(machine: string): Promise<SignalLine> {
    return this.#machines.getOrInsertComputed(machine, async () => {
      const { namespace, image } = this.#parts;
      const name = `ordeal-signals-${this.#machines.size + 1}`;
      await namespace.create(`the signal pod on ${machine}`, signalPod(name, image, machine));
      await awaitOwnPod(name, this.#parts);
      const line = new SignalLine(namespace.kubectl.stream(['attach', name, '--stdin']), name);
      await line.ask('LOOK').catch((error) => {
        line.close();
        throw error;
      });
      return line;
    });
  }
}

class SignalLine {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #name: string;
  readonly #waiting: PromiseWithResolvers<number>[] = [];
  readonly #closed = new AbortController();

  constructor(child: ChildProcessWithoutNullStreams, name: string) {
    this.#child = child;
    this.#name = name;
    let complaint = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      complaint = text.trim();
    });
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (/^\d+$/.test(line)) this.#waiting.shift()?.resolve(Number(line));
      else if (line.startsWith('refused '))
        this.#waiting
          .shift()
          ?.reject(new Error(`the signal was ${line}, as by AppArmor or SELinux`));
    });
    child.on('close', () => {
      const error = new Error(`kubectl attach ended: ${complaint}`);
      this.#closed.abort(error);
      for (const { reject } of this.#waiting.splice(0)) reject(error);
    });
    void this.#renew();
  }

  async ask(request: string): Promise<number> {
    try {
      this.#closed.signal.throwIfAborted();
      const answer = Promise.withResolvers<number>();
      this.#waiting.push(answer);
      this.#child.stdin.write(`${request}\n`);
      return await withDeadline(answer.promise, LEASE_MS, 'its answer');
    } catch (cause) {
      const message = `cannot send a signal through pod ${this.#name}: ${messageOf(cause)}`;
      throw new HarnessError({ message, cause });
    }
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }

  async #renew(): Promise<void> {
    while (!this.#closed.signal.aborted) {
      this.#child.stdin.write('\n');
      await sleep(createRealClock(), RENEW_MS, this.#closed.signal);
    }
  }
}
