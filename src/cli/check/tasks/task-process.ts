// A child process that runs tasks of `ordeal check`, one at a time. Its entry is check-main.ts.

import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import { type ClockTimer, createRealClock, hostWallMs } from '../../../base/clock.ts';
import { HarnessError, InterruptedError } from '../../../base/errors.ts';
import { BUG_HINT } from '../../../base/host/system-error.ts';
import { runsFromSources } from '../../../base/worker-thread.ts';
import type { CheckObserver } from '../../../check/watched-source.ts';
import type { Output } from '../../output.ts';
import { searchMemoryBytes } from '../check-options.ts';
import { outOfMemoryReason, type ProcessEnd } from './memory-limit.ts';
import { type ChildMessage, decodeError, type TaskMessage } from './messages.ts';
import { showProgress } from './progress.ts';
import type { CheckRequest, CheckTask } from './task.ts';
import { CHECKERS_SHARE, KILL_DELAY_MS, outOfTimeReason } from './time-limit.ts';

const STDERR_CHARACTERS_MAX = 2 ** 16;
/** Ctrl-C reaches the whole process group, and may end the child first. */
const INTERRUPTS: readonly (NodeJS.Signals | null)[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

interface RunOptions {
  readonly showsProgress: boolean;
  /** The task's share of `--budget`. */
  readonly timeMs: number | null;
}

/** What is known of a task that has not returned. */
interface Unfinished {
  isRead: boolean;
  isOverdue: boolean;
  checkpoint?: unknown;
  killTimer?: ClockTimer;
}

export class TaskProcess {
  readonly #request: CheckRequest;
  readonly #output: Output;
  readonly #child: ChildProcess;
  readonly #ended: Promise<ProcessEnd>;
  #state: 'new' | 'busy' | 'idle' | 'closed' = 'new';
  /** Held back until a task ends, so that V8's crash report is not printed. */
  #stderr = '';

  constructor(request: CheckRequest, output: Output) {
    this.#request = request;
    this.#output = output;
    const child = start(request.names);
    this.#child = child;
    const record = (text: string): void => {
      this.#stderr = `${this.#stderr}${text}`.slice(-STDERR_CHARACTERS_MAX);
    };
    child.stderr?.setEncoding('utf8').on('data', record);
    child.on('error', (error) => record(`${error.message}\n`));
    const kill = (): void => void child.kill('SIGKILL');
    exitHandlers.add(kill);
    this.#ended = new Promise((resolve) => {
      child.once('close', (_code, signal) => {
        exitHandlers.delete(kill);
        this.#state = 'closed';
        resolve({ signal, stderr: this.#stderr });
      });
    });
  }

  get isIdle(): boolean {
    return this.#state === 'idle';
  }

  /** Rejects with the task's error, or with a `HarnessError` if the process crashes. */
  async run<Result>(
    task: CheckTask<Result>,
    { showsProgress, timeMs }: RunOptions,
  ): Promise<Result> {
    const request = this.#state === 'new' ? { request: this.#request } : {};
    this.#state = 'busy';
    const progress = showsProgress ? showProgress(this.#output, task.paths) : undefined;
    const unfinished = this.#watch(timeMs);
    const deadline = timeMs === null ? {} : { deadlineMs: hostWallMs() + timeMs * CHECKERS_SHARE };
    try {
      this.#child.send({ ...request, ...deadline, task: task.name } satisfies TaskMessage);
      const reply = await Promise.race([this.#reply(progress, unfinished), this.#ended]);
      if (!('result' in reply)) {
        const reason = this.#reasonOf(reply, task.name, unfinished);
        return (unfinished.checkpoint as Result | undefined) ?? task.abandoned(reason);
      }
      this.#printStderr();
      // Garbage from this task would count against the memory budget of the next one.
      if (this.#request.options.memory !== null || unfinished.isOverdue) await this.close();
      else this.#state = 'idle';
      return reply.result as Result;
    } finally {
      unfinished.killTimer?.cancel();
      this.#child.removeAllListeners('message');
      progress?.close();
    }
  }

  async close(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }

  #watch(timeMs: number | null): Unfinished {
    const unfinished: Unfinished = { isRead: false, isOverdue: false };
    if (timeMs === null) return unfinished;
    unfinished.killTimer = createRealClock().setTimer(timeMs + KILL_DELAY_MS, () => {
      unfinished.isOverdue = true;
      this.#child.kill('SIGKILL');
    });
    return unfinished;
  }

  #reply(
    progress: CheckObserver | undefined,
    unfinished: Unfinished,
  ): Promise<{ readonly result: unknown }> {
    return new Promise((resolve, reject) => {
      this.#child.on('message', (message: ChildMessage) => {
        unfinished.isRead ||= message.kind === 'judging';
        if (message.kind === 'result') resolve(message);
        else if (message.kind === 'error') reject(decodeError(message));
        else if (message.kind === 'checkpoint') unfinished.checkpoint = message.result;
        else if (message.kind === 'checked') unfinished.killTimer?.cancel();
        else if (message.kind === 'read') progress?.read(message.bytes);
        else if (message.kind === 'judging') progress?.judging(message.operations, message.effort);
        else (this.#output[message.how] as (what: unknown) => void)(message.what);
      });
    });
  }

  /** Throws unless the process ran out of memory or time. */
  #reasonOf(end: ProcessEnd, name: string, { isOverdue, isRead }: Unfinished): string {
    const { budget } = this.#request.options;
    if (isOverdue && budget !== null) {
      return outOfTimeReason(budget, isRead ? 'during the check' : 'while reading the history');
    }
    if (INTERRUPTS.includes(end.signal)) {
      throw new InterruptedError({ message: 'the check was interrupted' });
    }
    const reason = outOfMemoryReason(end, searchMemoryBytes(this.#request.options));
    if (reason !== null) return reason;
    this.#printStderr();
    const how = end.signal ?? `exit code ${this.#child.exitCode}`;
    const message = `the process checking ${name} ended with ${how}`;
    throw new HarnessError({ message, hint: BUG_HINT });
  }

  #printStderr(): void {
    for (const line of this.#stderr.split('\n')) if (line !== '') this.#output.progress([line]);
    this.#stderr = '';
  }
}

/** A busy child would not notice that the command has exited, as it does on a closed stdout. */
const exitHandlers = new Set<() => void>();
process.once('exit', () => {
  for (const handler of exitHandlers) handler();
});

function start(paths: readonly string[]): ChildProcess {
  const main = new URL(`./check-main.${runsFromSources ? 'ts' : 'mjs'}`, import.meta.url);
  const loader = new URL('../../../../scripts/source-thread.mjs', import.meta.url);
  return fork(runsFromSources ? loader : main, runsFromSources ? [main.href] : [], {
    stdio: ['inherit', 'inherit', 'pipe', ...inheritedDescriptors(paths), 'ipc'],
    serialization: 'advanced',
  });
}

/** The descriptors from 3 on. A shell passes `<(command)` as a path such as /dev/fd/63. */
function inheritedDescriptors(paths: readonly string[]): readonly (number | 'ignore')[] {
  const named = paths.flatMap((path) => {
    const digits = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
    return digits !== undefined && existsSync(path) ? [Number(digits)] : [];
  });
  const length = Math.max(2, ...named) - 2;
  return Array.from({ length }, (_, at) => (named.includes(at + 3) ? at + 3 : 'ignore'));
}
