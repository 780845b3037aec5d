// Applies a trace rule to a node's server processes, including those that start later.

import { type ClockTimer, createRealClock } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import type { FunctionHit, TraceRule, TraceStatus } from '../../abilities/functions.ts';
import { type CodeChange, checkWritten, tracerOf, writeSeized } from '../clock/code-writes.ts';
import { LIMITS } from './problems.ts';
import { RuleProgress } from './rule-progress.ts';
import { ServerFiles } from './server-files.ts';
import { ServerFinder } from './server-finder.ts';
import { wouldLoseSigtrapAction } from './sigtrap-action.ts';
import type { TracedFile } from './traced-file.ts';
import { TracerProcess } from './tracer-process.ts';

/** While no server runs. A restarted server is untraced for about this long. */
const RESTART_POLL_MS = 10;
/** Between searches for further servers and libraries, which take milliseconds each. */
const SEARCH_MS = 500;

const clock = createRealClock();

export interface FunctionKeeperOptions {
  /** The pids of the node's current processes. */
  readonly processes: () => readonly number[];
  /** The result of `buildTracer`. */
  readonly tracer: string;
  onHits(hits: readonly FunctionHit[]): void;
}

export class FunctionKeeper {
  readonly #options: FunctionKeeperOptions;
  readonly #finder = new ServerFinder();
  readonly #files = new ServerFiles();
  /** The files that the tracer knows, and the processes in which it has breakpoints. */
  readonly #declared = new Set<TracedFile>();
  readonly #armed = new Set<number>();
  #tracer: TracerProcess | undefined;
  /** Of the last rule other than null. */
  #progress: RuleProgress | undefined;
  #isActive = false;
  #failure: string | undefined;
  #queue: Promise<void> = Promise.resolve();
  #timer: ClockTimer | undefined;
  #pollMs = RESTART_POLL_MS;
  #nextSearchNs = 0;
  #servers: readonly number[] = [];

  constructor(options: FunctionKeeperOptions) {
    this.#options = options;
  }

  /** See `Functions.setTrace`. */
  set(rule: TraceRule | null): Promise<void> {
    return this.#enqueue(() => (rule === null ? this.#release() : this.#replace(rule)));
  }

  /**
   * Like `writeSeized`. A process has only one tracer, so this tracer writes for those that it traces,
   * and attaches to none during another write.
   */
  writeCode(change: CodeChange): Promise<void> {
    const written = this.#queue.then(async () => {
      const { pid, writes, before } = change;
      if (this.#tracer === undefined || tracerOf(pid) !== this.#tracer.pid) {
        return await writeSeized(change);
      }
      const pairs = writes.map(({ at, bytes }) => `${at} ${bytes.toString('hex')}`);
      before();
      await this.#tracer.request([`write ${pid} ${pairs.join(' ')}`]);
      checkWritten(change);
    });
    this.#queue = written.catch(() => undefined);
    return written;
  }

  /** A failure outlasts its rule, because its effect on the server does. */
  status(): TraceStatus {
    const status = this.#progress?.status(this.#finder.isDenied ? LIMITS.forbidden : LIMITS.absent);
    return {
      ...(status ?? { functions: 0, unknown: [] }),
      ...(this.#failure !== undefined && { failure: this.#failure }),
    };
  }

  async close(): Promise<void> {
    await this.set(null);
    this.#tracer?.close();
    this.#files.close();
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(work).catch((error: unknown) => {
      this.#failure ??= `the tracing failed: ${messageOf(error)}`;
    });
    return this.#queue;
  }

  async #release(): Promise<void> {
    this.#isActive = false;
    this.#timer?.cancel();
    await this.#tracer?.request(['release']);
    this.#armed.clear();
  }

  #replace(rule: TraceRule): Promise<void> {
    this.#progress = new RuleProgress(rule);
    this.#isActive = true;
    this.#nextSearchNs = 0;
    if (this.#tracer === undefined || this.#tracer.hasEnded) this.#tracer = this.#startTracer();
    return this.#apply(['clear']);
  }

  async #apply(firstLines: readonly string[]): Promise<void> {
    const progress = this.#progress;
    if (!this.#isActive || progress === undefined || this.#tracer?.hasEnded !== false) return;
    const isSearch = clock.now() >= this.#nextSearchNs;
    if (isSearch) this.#nextSearchNs = clock.now() + SEARCH_MS * 1e6;
    const servers = this.#finder.find(this.#options.processes(), isSearch);
    // A server that has just started may still load libraries, so the interval grows gradually.
    const hasStarted = !servers.some((pid) => this.#servers.includes(pid));
    this.#servers = servers;
    const pids = [...new Set([...servers, ...this.#armed])];
    const lines = [...firstLines, ...pids.flatMap((pid) => this.#linesFor(pid, progress))];
    const repeats = progress.repeats.takeDue(clock.now() / 1e6);
    if (repeats.length > 0)
      lines.push(...repeats, ...[...this.#armed].map((pid) => `attach ${pid}`));
    this.#pollAfter(hasStarted ? RESTART_POLL_MS : Math.min(SEARCH_MS, 2 * this.#pollMs));
    if (lines.length > 0) await this.#tracer.request(lines);
  }

  #pollAfter(delayMs: number): void {
    this.#pollMs = delayMs;
    this.#timer?.cancel();
    this.#timer = clock.setTimer(delayMs, () => this.#enqueue(() => this.#apply([])));
  }

  #linesFor(pid: number, progress: RuleProgress): readonly string[] {
    const { files, limit } = this.#files.inspect(pid);
    if (limit !== undefined) progress.limits.set(pid, limit);
    if (progress.covers(pid, files)) return [];
    if (!this.#armed.has(pid) && wouldLoseSigtrapAction(pid)) {
      progress.limits.set(pid, LIMITS.sigtrap);
      return [];
    }
    if (limit === undefined) progress.limits.delete(pid);
    const undeclared = files.filter((file) => !this.#declared.has(file));
    for (const file of undeclared) this.#declared.add(file);
    return [...undeclared.map(({ declaration }) => declaration), ...progress.request(pid, files)];
  }

  #startTracer(): TracerProcess {
    this.#declared.clear();
    this.#armed.clear();
    return new TracerProcess(this.#options.tracer, {
      hits: (hits) => {
        for (const hit of hits) this.#progress?.noteHit(hit, clock.now() / 1e6);
        this.#options.onHits(
          hits.flatMap((hit) => this.#files.byId(hit.file)?.describe(hit) ?? []),
        );
      },
      armed: (pid) => {
        this.#armed.add(pid);
        this.#progress?.markArmed(pid);
      },
      gone: (pid) => {
        if (!this.#armed.delete(pid)) return;
        this.#progress?.forget(pid);
        if (this.#isActive && this.#armed.size === 0) this.#pollAfter(RESTART_POLL_MS);
      },
      limit: (pid, text) => this.#progress?.limits.set(pid, text),
      failure: (text) => {
        this.#failure ??= text;
      },
    });
  }
}
