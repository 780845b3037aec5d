// Handles nodes that exit by themselves.

import type { NodeExit } from '../../runtime/types.ts';
import type { ExitCause } from '../panics/deliberate.ts';
import type { HandledExit } from '../recovery/crashes.ts';
import type { RunObserver } from '../types.ts';
import type { CrashLoops } from './crash-loops.ts';
import type { Failures } from './failures.ts';
import type { Supervisor } from './supervisor.ts';

/**
 * A service may exit during the start until its dependencies are up, so this is generous.
 * `startWithin` replaces it.
 */
const START_LOOP_MS = 30_000;

export class NodeExits {
  /** Nodes that stopped by themselves. */
  readonly all: NodeExit[] = [];
  /** Those that no fault calls for. */
  readonly unexpected: HandledExit[] = [];
  /** When a node last exited unexpectedly, apart from repetitions during the restart check. */
  lastAt = 0;
  /** The first exit after which the system cannot start. */
  fatal: NodeExit | null = null;
  /** Whether a fault calls for a node's exit. */
  excuses: ((exit: NodeExit) => boolean) | null = null;
  /** The fault for which a node may exit on purpose now. Unlike `excuses`, it changes nothing. */
  causeOf: ((node: string) => ExitCause | null) | null = null;
  /** Whether a hook started the node in order to let it exit, which needs no report. */
  isRequested: ((node: string) => boolean) | null = null;
  /** Told of every exit that no fault calls for. */
  onExit: ((exit: NodeExit) => void) | null = null;
  readonly #failures: Failures;
  readonly #observer: RunObserver;
  readonly #supervisor: Supervisor;
  readonly #crashLoops: CrashLoops;
  readonly #startLoopNs: number;
  readonly #exited = new AbortController();
  readonly #noted = new Set<string>();
  readonly #firstAt = new Map<string, number>();
  #notesRepeats = true;

  constructor(
    failures: Failures,
    observer: RunObserver,
    supervisor: Supervisor,
    crashLoops: CrashLoops,
    startWithinMs: number = START_LOOP_MS,
  ) {
    this.#startLoopNs = startWithinMs * 1e6;
    this.#supervisor = supervisor;
    this.#crashLoops = crashLoops;
    this.#failures = failures;
    this.#observer = observer;
  }

  /** Whether a node has exited that nothing restarts, which makes the run inconclusive. */
  get hasAbandonedNode(): boolean {
    return this.#noted.size > 0;
  }

  /** Aborted at the `fatal` exit. */
  get signal(): AbortSignal {
    return this.#exited.signal;
  }

  /** For when Ordeal keeps restarting nodes, whose exits would otherwise flood the results. */
  noteEachNodeOnce(): void {
    this.#notesRepeats = false;
  }

  /** When a node first exited, in nanoseconds. */
  firstAt(node: string): number | undefined {
    return this.#firstAt.get(node);
  }

  /** A joining or leaving server may exit by design; the change's evidence counts those exits. */
  handle(exit: NodeExit, time: number, isMember: boolean): void {
    if (!this.#firstAt.has(exit.node)) this.#firstAt.set(exit.node, time);
    this.#crashLoops.exited(exit);
    const isExcused = this.excuses?.(exit) ?? false;
    if (!isExcused) this.#handleUnexpected(exit, time);
    if (!isExcused || (isMember && !this.isRequested?.(exit.node))) this.#observer.nodeExit?.(exit);
    this.all.push(exit);
  }

  #handleUnexpected(exit: NodeExit, time: number): void {
    const { node, reason } = exit;
    const restart = this.#supervisor.handle(exit, this.#failures.hasServed);
    this.unexpected.push({ exit, time, restart });
    const isNew = this.#notesRepeats || !this.#noted.has(node);
    if (isNew) this.lastAt = time;
    if (restart === 'none') {
      if (isNew) {
        this.#failures.note({
          code: 'node-exited',
          text: `${node} exited unexpectedly: ${reason}`,
        });
      }
      this.#noted.add(node);
    }
    this.onExit?.(exit);
    const hasTime = time - (this.firstAt(node) ?? time) < this.#startLoopNs;
    if (restart !== 'none' && hasTime && !this.#crashLoops.isPermanent(node, null)) return;
    this.fatal ??= exit;
    this.#exited.abort();
  }
}
