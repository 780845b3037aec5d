// Starts servers as Compose does, in containers or in the simulator: in the order of their
// dependencies and with their restart policies. It then waits for jobs and health checks.

import { type Clock, sleep } from '../../base/clock.ts';
import { type ErrorParts, InputError, StartExitError } from '../../base/errors.ts';
import { startHint } from '../../base/start-hint.ts';
import { START_WITHIN_HINT, START_WITHIN_MS } from '../../base/start-limit.ts';
import { clip, count, sanitize } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Dependency, ServerImplementation } from '../implementation.ts';
import type { NodeExit } from '../types.ts';
import { RepeatedExits } from './repeated-exits.ts';
import { restartDelayMs, shouldRestart } from './restart-policy.ts';

export interface StartingService {
  readonly id: NodeId;
  readonly after: readonly Dependency[];
  /** Whether the run waits for its health check, even if no service does. */
  readonly isChecked: boolean;
  /** Why its health check fails; null if it passes. */
  illness(): Promise<string | null>;
  lastLines(): readonly string[];
}

export interface StartupParts {
  readonly implementation: Pick<ServerImplementation, 'helpers' | 'jobs' | 'restartPolicies'>;
  readonly clock: Clock;
  readonly pollMs: number;
  readonly startWithinMs: number | undefined;
  /** These are not started again, but their dependents still wait for their dependencies. */
  readonly completedJobs?: readonly NodeId[] | undefined;
  start(id: NodeId): Promise<void>;
  /** True once the cluster is stopping or has failed, which its owner reports. */
  isAbandoned(): boolean;
}

/** For conditions that cost nothing to check, unlike a health check. */
const QUICK_POLL_MS = 25;
/** An awaited service that still exits this long after its first start is in a crash loop. */
const CRASH_LOOP = { ms: 60_000, restartsMin: 3 };
const QUOTED = { lines: 5, length: 200 };
const JOB_HINT =
  'if it is a long-running service, add `x-ordeal: { job: false }` to it; if it needs more time, raise startWithin or set `x-ordeal: { job: true, timeout: 10m }`';

interface Progress {
  readonly service: StartingService;
  /** In nanoseconds; null before its first start. */
  startedAt: number | null;
  /** When it first reached its goal. */
  upAt: number | null;
  isCompleted: boolean;
  /** It is down, and a gate will restart it. */
  isSuspended: boolean;
  restarts: number;
  restarting: Promise<void> | null;
  crashLoop: InputError | null;
}

export class Startup {
  readonly #parts: StartupParts;
  readonly #services = new Map<NodeId, Progress>();
  /** The services that were suspended, and so must be awaited again. */
  readonly #interrupted = new Set<Progress>();
  readonly #exits = new RepeatedExits();
  /** Ends every wait. If nothing waits, the run reports the exit instead. */
  #fatalExit: InputError | null = null;
  #failure: { readonly error: unknown } | null = null;
  #isOver = false;

  constructor(parts: StartupParts) {
    this.#parts = parts;
  }

  /** Dependencies on other services than these, such as spares, are ignored. */
  async run(services: readonly StartingService[]): Promise<void> {
    const initial = {
      startedAt: null,
      upAt: null,
      isCompleted: false,
      isSuspended: false,
      restarts: 0,
      restarting: null,
      crashLoop: null,
    };
    for (const service of services) this.#services.set(service.id, { service, ...initial });
    const all = [...this.#services.values()];
    try {
      await Promise.all(all.map((progress) => this.#bringUp(progress)));
      for (const progress of this.#interrupted) {
        this.#interrupted.delete(progress);
        await this.#waitFor(progress, this.#goalOf(progress.service));
      }
    } finally {
      this.#isOver = true;
    }
    await Promise.all(all.map(({ restarting }) => restarting));
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** A gate has killed the service or absorbed its exit. The startup waits for `resume`. */
  suspend(id: NodeId): void {
    const progress = this.#services.get(id);
    if (progress === undefined) return;
    progress.isSuspended = true;
    progress.isCompleted = false;
    this.#interrupted.add(progress);
  }

  /** The time limit of a suspended service begins again. */
  resume(id: NodeId): void {
    const progress = this.#services.get(id);
    if (progress?.isSuspended !== true) return;
    progress.isSuspended = false;
    progress.startedAt = this.#parts.clock.now();
  }

  /** Returns true if the exit is part of the startup, so that the cluster need not report it. */
  absorbs(exit: NodeExit): boolean {
    const { helpers = [], restartPolicies } = this.#parts.implementation;
    const progress = this.#services.get(exit.node);
    if (progress === undefined) return false;
    if (this.#isOver) return exit.code === 0 && this.#isJob(exit.node);
    const isDone = exit.code === 0 && helpers.includes(exit.node);
    const isCovered = shouldRestart(restartPolicies?.[exit.node], exit, progress.restarts);
    if (isDone && (!isCovered || this.#isJob(exit.node))) {
      progress.isCompleted = true;
      return true;
    }
    if (!isCovered) {
      this.#fatalExit ??= this.#exitError(progress, exit);
      return false;
    }
    // A service may keep exiting until a slow one has started.
    const loopMs = this.#parts.startWithinMs ?? CRASH_LOOP.ms;
    this.#exits.note(exit, this.#parts.clock.now());
    const isOverdue =
      progress.restarts >= CRASH_LOOP.restartsMin && this.#elapsedMs(progress) > loopMs;
    if (isOverdue || this.#cannotStart(exit.node))
      progress.crashLoop = this.#exitError(progress, exit);
    progress.restarting = this.#restart(progress).catch((error: unknown) => {
      this.#failure ??= { error };
    });
    return true;
  }

  /** Exits do not count while another service is still starting. */
  #cannotStart(id: NodeId): boolean {
    const now = this.#parts.clock.now();
    const others = [...this.#services.values()].filter(
      ({ service, startedAt }) => startedAt !== null && !this.#exits.isRepeating(service.id, now),
    );
    return this.#exits.isPermanent(id, {
      now,
      since: Math.max(0, ...others.map(({ upAt }) => upAt ?? now)),
      declaredMs: this.#parts.startWithinMs,
      hasDependencies: others.length > 0,
      isFirstStart: true,
    });
  }

  async #restart(progress: Progress): Promise<void> {
    await sleep(this.#parts.clock, restartDelayMs(progress.restarts++));
    if (!this.#parts.isAbandoned()) await this.#parts.start(progress.service.id);
  }

  async #bringUp(progress: Progress): Promise<void> {
    const { service } = progress;
    for (const { on, until } of service.after) {
      const other = this.#services.get(on);
      if (other !== undefined) await this.#waitFor(other, until);
    }
    if (this.#isOver || this.#parts.isAbandoned()) return;
    if (this.#parts.completedJobs?.includes(service.id)) {
      progress.isCompleted = true;
      return;
    }
    await this.#parts.start(service.id);
    progress.startedAt = this.#parts.clock.now();
    const goal = this.#goalOf(service);
    if (goal !== 'started') await this.#waitFor(progress, goal);
    progress.upAt = this.#parts.clock.now();
  }

  #goalOf({ id, isChecked }: StartingService): Dependency['until'] {
    if (this.#isJob(id)) return 'completed';
    return isChecked ? 'healthy' : 'started';
  }

  async #waitFor(progress: Progress, until: Dependency['until']): Promise<void> {
    const { clock, pollMs, isAbandoned, implementation } = this.#parts;
    const { service } = progress;
    const timeoutMs = implementation.jobs?.[service.id]?.timeoutMs;
    const limitMs = timeoutMs ?? this.#parts.startWithinMs ?? START_WITHIN_MS;
    while (!this.#isOver && !isAbandoned()) {
      const obstacle = await obstacleTo(until, progress);
      if (obstacle === null) return;
      if (this.#failure !== null) throw this.#failure.error;
      if (this.#fatalExit !== null) throw this.#fatalExit;
      if (progress.crashLoop !== null && timeoutMs === undefined) throw progress.crashLoop;
      if (this.#elapsedMs(progress) > limitMs) {
        const within = `within ${Math.floor(this.#elapsedMs(progress) / 1_000)} s`;
        throw new InputError(
          until === 'completed'
            ? failed(service, `the job ${service.id} did not finish ${within}`, JOB_HINT)
            : failed(
                service,
                `${service.id} did not become healthy ${within}: ${obstacle}`,
                START_WITHIN_HINT,
              ),
        );
      }
      const ranCheck = until === 'healthy' && progress.startedAt !== null;
      await sleep(clock, ranCheck ? pollMs : Math.min(pollMs, QUICK_POLL_MS));
    }
  }

  #isJob(id: NodeId): boolean {
    return Object.hasOwn(this.#parts.implementation.jobs ?? {}, id);
  }

  #elapsedMs({ startedAt }: Progress): number {
    return startedAt === null ? 0 : (this.#parts.clock.now() - startedAt) / 1e6;
  }

  #exitError({ service, restarts }: Progress, { node, reason, code }: NodeExit): InputError {
    const what = this.#isJob(node) ? `the job ${node} failed` : `${node} exited during startup`;
    const after = restarts === 0 ? '' : ` after ${count(restarts, 'restart')}`;
    const remedy =
      code === 0
        ? 'if it is a one-off job, remove it from nodes'
        : startHint(reason, process.cwd());
    return new StartExitError(failed(service, `${what}${after}: ${reason}`, remedy));
  }
}

/** Why a condition does not hold yet; null if it does. */
async function obstacleTo(
  until: Dependency['until'],
  { service, startedAt, isCompleted, isSuspended }: Progress,
): Promise<string | null> {
  if (isCompleted) return null;
  if (isSuspended) return 'it has not been restarted';
  if (startedAt === null) return 'it has not started';
  if (until === 'completed') return 'it is still running';
  return until === 'healthy' ? await service.illness() : null;
}

function failed(service: StartingService, what: string, remedy?: string): ErrorParts {
  const lines = service
    .lastLines()
    .slice(-QUOTED.lines)
    .map((line) => clip(sanitize(line.trim()), QUOTED.length));
  const isQuoted = lines.every((line) => what.endsWith(line));
  const log = `full log: nodes/${service.id}.log in the run directory`;
  return {
    message: isQuoted ? what : `${what}; its log ends with: ${lines.join(' | ')}`,
    hint: remedy === undefined ? log : `${remedy}; ${log}`,
  };
}
