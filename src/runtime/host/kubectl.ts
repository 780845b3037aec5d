// Runs the user's kubectl, so that contexts, credential plugins and proxies work as usual.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createRealClock } from '../../base/clock.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';

export interface CallOptions {
  readonly input?: string;
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  /** Whether the call survives a Ctrl-C in the terminal. By default, one without a signal does. */
  readonly isDetached?: boolean;
}

export interface Reply {
  readonly stdout: string;
  /** Null if kubectl exited with 0. */
  readonly failure: string | null;
}

/** Not kubectl's `--request-timeout`, which disables the in-cluster configuration. */
const TIMEOUT_MS = 30_000;
const STDERR_WAIT_MS = 500;

export class Kubectl {
  /** Passed to every call, such as `--context=staging`. */
  readonly flags: readonly string[];
  readonly #variables: NodeJS.ProcessEnv;

  /** `variables` replace those of this process. An undefined one is removed. */
  constructor(flags: readonly string[], variables: NodeJS.ProcessEnv = {}) {
    this.flags = flags;
    this.#variables = variables;
  }

  /** Rejects only if kubectl cannot be started. */
  call(words: readonly string[], options: CallOptions = {}): Promise<Reply> {
    const {
      input = '',
      timeoutMs = TIMEOUT_MS,
      signal,
      isDetached = signal === undefined,
    } = options;
    if (signal?.aborted) return Promise.resolve({ stdout: '', failure: 'interrupted' });
    const child = this.#spawn(words, isDetached);
    const stdout: Buffer[] = [];
    const stderr: Buffer[] = [];
    let stopped: string | null = null;
    const stop = (reason: string): void => {
      stopped = reason;
      child.kill('SIGKILL');
      // A credential plugin may outlive kubectl and hold the pipes open.
      child.stdout.destroy();
      child.stderr.destroy();
    };
    const interrupt = (): void => stop('interrupted');
    const timer = createRealClock().setTimer(timeoutMs, () =>
      stop(`no response within ${timeoutMs / 1_000} s`),
    );
    // A browser that a credential plugin has opened inherits stderr, and keeps it open.
    child.on('exit', () => {
      const wait = createRealClock().setTimer(STDERR_WAIT_MS, () => child.stderr.destroy());
      child.on('close', () => wait.cancel());
    });
    signal?.addEventListener('abort', interrupt);
    child.stdout.on('data', (chunk: Buffer) => stdout.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => stderr.push(chunk));
    // If kubectl exits without reading its input, its own message has the reason.
    child.stdin.on('error', () => undefined).end(input);
    return new Promise<Reply>((resolve, reject) => {
      child.on('error', (error) => reject(cannotStart(error)));
      child.on('close', (code, killedBy) => {
        const reasons = [stopped, reasonIn(Buffer.concat(stderr).toString())].filter(Boolean);
        const failure = reasons.join(': ') || `exited with ${code ?? killedBy}`;
        const isComplete = code === 0 && stopped === null;
        resolve({ stdout: Buffer.concat(stdout).toString(), failure: isComplete ? null : failure });
      });
    }).finally(() => {
      timer.cancel();
      signal?.removeEventListener('abort', interrupt);
    });
  }

  /** Starts a long-running command, which survives a Ctrl-C. Every failure ends in `close`. */
  stream(words: readonly string[]): ChildProcessWithoutNullStreams {
    const child = this.#spawn(words, true);
    child.stdin.on('error', () => undefined);
    return child.on('error', () => undefined);
  }

  #spawn(words: readonly string[], detached: boolean): ChildProcessWithoutNullStreams {
    const env = { ...process.env, ...this.#variables };
    return spawn('kubectl', this.#withFlags(words), { detached, env });
  }

  /** The words after `--` belong to the command in the container. */
  #withFlags(words: readonly string[]): readonly string[] {
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    return [...words.slice(0, end), ...this.flags, ...words.slice(end)];
  }

  /** Resolves to its output. Rejects with a `HarnessError` that says "cannot ACTION: REASON". */
  async require(action: string, words: readonly string[], options?: CallOptions): Promise<string> {
    const { stdout, failure } = await this.call(words, options);
    if (failure === null) return stdout;
    throw new HarnessError({ message: `cannot ${action}: ${failure}` });
  }

  /** The items of `kubectl get`. */
  async list<T>(...words: readonly string[]): Promise<readonly T[]> {
    return (await this.json<{ items?: T[] }>(['get', ...words]))?.items ?? [];
  }

  /** Null if kubectl prints nothing. Rejects with a `HarnessError` that has kubectl's reason. */
  async json<T>(words: readonly string[], options?: CallOptions): Promise<T | null> {
    const { stdout, failure } = await this.call([...words, '--output=json'], options);
    if (failure !== null) throw new HarnessError({ message: `kubectl ${words[0]}: ${failure}` });
    try {
      return stdout.trim() === '' ? null : (JSON.parse(stdout) as T);
    } catch (cause) {
      const message = `kubectl ${words[0]} printed invalid JSON: ${messageOf(cause)}`;
      throw new HarnessError({ message, cause });
    }
  }
}

/** One line, without the log lines (`E0131 12:00:00…`) that repeat the reason. */
function reasonIn(stderr: string): string {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '');
  const plain = lines.filter((line) => !/^([EWI]\d{4} |Warning: )/.test(line));
  const chosen = plain.length > 0 ? plain : lines.slice(-1);
  return [...new Set(chosen)].map((line) => line.trim().replace(/^error: /, '')).join(' ');
}

function cannotStart(cause: NodeJS.ErrnoException): HarnessError {
  return new HarnessError({
    message:
      cause.code === 'ENOENT'
        ? 'kubectl was not found in PATH'
        : `kubectl cannot be started: ${messageOf(cause)}`,
    hint: 'install kubectl: https://kubernetes.io/docs/tasks/tools/',
    cause,
  });
}
