// One node as a child process: its lives, its pipes, its signals.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createRealClock } from '../../base/clock.ts';
import { NodeError } from '../../base/errors.ts';
import { createLineSplitter } from '../../node/line-splitter.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeLog } from '../observation/node-log.ts';
import { isPaused, redirectStop } from '../sandbox/neighbours.ts';
import type { NodeState } from '../types.ts';
import { markOf } from './leftovers.ts';

/** A paused node reads nothing: past this many bytes waiting for it, messages to it are lost. */
const INBOX_BYTES_MAX = 4 * 1024 * 1024;

/** How long a node may take to end by itself. */
const GRACE_MS = 10_000;

export interface ChildEvents {
  /** A line on the node's stdout: a message, if it is well formed. */
  line(line: string): void;
  /** The process ended; `expected` where we killed it. */
  exit(expected: boolean, reason: string): void;
}

/** What is started. */
export interface ChildCommand {
  readonly node: NodeId;
  /** Whose process it is. */
  readonly run: string;
  readonly words: readonly string[];
  /** Added to the environment of the harness. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Starts the process; rejects when it cannot be started. */
export async function startChild(
  { node, run, words, env }: ChildCommand,
  log: NodeLog,
  events: ChildEvents,
): Promise<Child> {
  const [program = '', ...args] = words;
  const child = spawn(program, args, {
    stdio: ['pipe', 'pipe', 'pipe'],
    env: { ...process.env, ...env, ...markOf(run) },
    // A process group of its own: Ctrl-C is for the harness, which then decides when nodes end.
    detached: true,
  });
  await new Promise<void>((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', (cause) => {
      reject(new NodeError({ message: `${node} could not be started`, cause }));
    });
  });
  return new Child(child, log, events);
}

export class Child {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #exited: Promise<void>;
  #outbox: string[] = [];
  #ended = false;
  #killed = false;
  #isLeaving = false;

  constructor(child: ChildProcessWithoutNullStreams, log: NodeLog, events: ChildEvents) {
    this.#child = child;
    log.beginIncarnation();
    child.stdout.setEncoding('utf8').on('data', createLineSplitter(events.line));
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => log.write(chunk));
    // A write to a node that has just died is a lost message, not an error.
    child.stdin.on('error', () => undefined);
    // A worker that holds the pipes would hide a crash. After code 0, it may be the real node.
    child.on('exit', (code) => {
      if (code !== 0 && !this.#isLeaving) this.#signal('SIGKILL');
    });
    this.#exited = new Promise((resolve) => {
      // `close`, not `exit`: the last words on stderr come before it.
      child.on('close', (code, signal) => {
        this.#ended = true;
        this.#signal('SIGKILL');
        const isStopping = this.#isLeaving || (this.#killed && signal === 'SIGKILL');
        log.reportEnd({ code, signal, isStopping });
        const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
        events.exit(
          this.#killed || this.#isLeaving,
          log.lastLine() === '' ? how : `${how}: ${log.lastLine()}`,
        );
        resolve();
      });
    });
  }

  get ended(): boolean {
    return this.#ended || this.#killed;
  }

  /**
   * Queues a line for the node; all lines of one turn go out in one write. Returns why it is lost,
   * or null.
   */
  send(line: string): 'down' | 'full' | null {
    if (this.ended) return 'down';
    if (this.#child.stdin.writableLength > INBOX_BYTES_MAX) return 'full';
    if (this.#outbox.length === 0) queueMicrotask(() => this.#flush());
    this.#outbox.push(line, '\n');
    return null;
  }

  #flush(): void {
    const lines = this.#outbox;
    this.#outbox = [];
    if (!this.ended) this.#child.stdin.write(lines.join(''));
  }

  async kill(): Promise<void> {
    this.#killed = true;
    this.#signal('SIGKILL');
    await this.#exited;
  }

  /** Asks it to end, and kills it where it does not. */
  async terminate(): Promise<void> {
    this.#isLeaving = true;
    this.#signal('SIGTERM');
    // A paused one hears of it only once it goes on.
    this.#signal('SIGCONT');
    const patience = createRealClock().setTimer(GRACE_MS, () => void this.kill());
    await this.#exited;
    patience.cancel();
  }

  pause(): void {
    this.#signal('SIGSTOP');
    if (this.#child.pid !== undefined) redirectStop(this.#child.pid);
  }

  resume(): void {
    this.#signal('SIGCONT');
  }

  /** To all that it has started too: a script may be all that it is itself. */
  #signal(name: NodeJS.Signals): void {
    const { pid } = this.#child;
    if (pid === undefined) return;
    try {
      process.kill(-pid, name);
    } catch {
      // It has ended since.
    }
  }

  /** What the operating system says of the process. */
  state(): NodeState {
    if (this.ended || this.#child.pid === undefined) return { status: 'down', life: null };
    const life = String(this.#child.pid);
    return { status: isPaused(this.#child.pid) ? 'paused' : 'running', life };
  }
}
