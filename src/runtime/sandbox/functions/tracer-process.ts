// Runs the tracer of ./tracer. A request consists of these lines, and ends with a zero byte:
//
//   file FILE MAJOR:MINOR INODE PATH     gives a mapped file the number FILE
//   clear                                disarms all sites
//   sites FILE COUNT (OFFSET HOLD_MS)…   arms sites, at distinct offsets in the file
//   attach PID                           traces a process, and makes its code match the sites
//   write PID (ADDRESS HEX)…             changes the code of a traced process, for a clock fault
//   release                              restores all code, and detaches
//
// The tracer answers each request with `done`. Its other lines are the methods of `TracerListener`.

import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { createRealClock } from '../../../base/clock.ts';
import { FAILURES, LIMITS } from './problems.ts';

/** The tracer replies within a second, unless the kernel blocks it or the host is overloaded. */
const REPLY_MS_MAX = 10_000;

const clock = createRealClock();

export interface SiteHit {
  readonly file: number;
  readonly fileOffset: number;
  readonly heldMs: number;
}

export interface TracerListener {
  hits(hits: readonly SiteHit[]): void;
  /** The process has its breakpoints. */
  armed(pid: number): void;
  /** The process has exited, started another program, or been detached. */
  gone(pid: number): void;
  /** `pid` is null if the limit applies to all processes. */
  limit(pid: number | null, text: string): void;
  failure(text: string): void;
}

export class TracerProcess {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #listener: TracerListener;
  readonly #waiting: (() => void)[] = [];
  #partialLine = '';
  #isClosing = false;
  #hasEnded = false;

  constructor(path: string, listener: TracerListener) {
    this.#listener = listener;
    // In its own session, so that it can still detach after the agent's process group is killed.
    this.#child = spawn(path, [], { stdio: ['pipe', 'pipe', 'ignore'], detached: true });
    this.#child.stdout.setEncoding('latin1').on('data', (text: string) => this.#read(text));
    this.#child.stdin.on('error', () => {
      // The exit of the tracer is reported instead.
    });
    this.#child.on('error', ({ message }) =>
      listener.limit(null, `cannot start the tracer (${message}); check that it is executable`),
    );
    this.#child.on('close', (code, signal) => this.#end(code, signal));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  request(lines: readonly string[]): Promise<void> {
    if (this.#hasEnded) return Promise.resolve();
    this.#child.stdin.write(`${lines.join('\n')}\0`);
    return new Promise((resolve) => {
      const timer = clock.setTimer(REPLY_MS_MAX, () => {
        this.#listener.failure(`the tracer did not reply within ${REPLY_MS_MAX / 1000} s`);
        resolve();
      });
      this.#waiting.push(() => {
        timer.cancel();
        resolve();
      });
    });
  }

  /** The tracer exits once it has detached, which a frozen process postpones. */
  close(): void {
    this.#isClosing = true;
    this.#child.stdin.end();
    this.#child.stdout.destroy();
    this.#child.unref();
  }

  #end(code: number | null, signal: string | null): void {
    this.#hasEnded = true;
    if (signal === 'SIGSYS') this.#listener.limit(null, LIMITS.forbidden);
    else if (code === 0 && !this.#isClosing) {
      this.#listener.limit(null, 'a signal ended the tracing early; run the test again');
    } else if (code !== 0 && this.#child.pid !== undefined) {
      const cause = signal ?? `exit code ${code}`;
      this.#listener.failure(`the tracer ended with ${cause}, which kills all traced processes`);
    }
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #read(text: string): void {
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop() ?? '';
    const listener = this.#listener;
    const hits: SiteHit[] = [];
    for (const line of lines) {
      const [type, first, second, third] = line.split(' ');
      const id = Number(first);
      if (type === 'hit')
        hits.push({ file: id, fileOffset: Number(second), heldMs: Number(third) });
      else if (type === 'armed') listener.armed(id);
      else if (type === 'gone') listener.gone(id);
      else if (type === 'limit') listener.limit(id, LIMITS[second as keyof typeof LIMITS]);
      else if (type === 'failure') listener.failure(FAILURES[second as keyof typeof FAILURES]);
      else if (type === 'done') this.#waiting.shift()?.();
    }
    if (hits.length > 0) listener.hits(hits);
  }
}
