// Who does what: the resource manager (Vavilapalli et al. 2013, section 3). Nothing of it is on
// disk; after a crash the workers tell what they have.

import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import type { Job, Jobs, Part } from './jobs.ts';
import type { Heartbeat, Order, Orders, Report, Source } from './messages.ts';
import type { Settings } from './settings.ts';

/** Tasks that a worker has at one time. */
const PLACES = 2;

interface Attempt {
  readonly number: number;
  /** Its output is there. */
  isDone: boolean;
}

/** What became of a task so far. */
interface Task {
  readonly name: string;
  /** The last one of each worker that still has it. */
  readonly attempts: Map<NodeId, Attempt>;
  /** Attempts since it was left to nobody. */
  tries: number;
  /** When the last attempt began. */
  triedAt: number;
  failures: number;
}

interface Worker {
  readonly life: string;
  readonly number: number;
  readonly heardAt: number;
}

/** A task that somebody has to do, or has done. */
export interface Due {
  readonly job: Job;
  readonly task: Task;
  readonly work: Order['work'];
  /** Whether all that it reads is there. */
  readonly isReady: boolean;
}

export class Schedule {
  readonly #env: NodeEnv;
  readonly #jobs: Jobs;
  readonly #settings: Settings;
  readonly workers = new Map<NodeId, Worker>();
  /** How often a worker had a place free, and nothing was there for it. */
  sentAway = 0;
  readonly #tasks = new WeakMap<Job, Map<string, Task>>();
  #attempts: number;

  constructor(env: NodeEnv, jobs: Jobs, settings: Settings) {
    this.#env = env;
    this.#jobs = jobs;
    this.#settings = settings;
    // Workers may still have attempts of an earlier life.
    this.#attempts = env.random.int(2 ** 31);
  }

  /** False where the message is older than one that came before. */
  hear(node: NodeId, { life, number, reports }: Heartbeat): boolean {
    const known = this.workers.get(node);
    if (known?.life === life && known.number >= number) return false;
    const heardAt = this.#env.clock.monotonic();
    this.workers.set(node, { life, number, heardAt });
    const had = new Set(reports.map(({ attempt }) => attempt));
    // What it was given just now it may not have heard of, unless it began a new life.
    this.#lose(node, (attempt) => {
      return !had.has(attempt.number) && (attempt.isDone || known?.life !== life);
    });
    for (const [other, worker] of this.workers) {
      if (heardAt - worker.heardAt <= this.#settings.lostMs) continue;
      this.workers.delete(other);
      this.#lose(other, () => true);
    }
    for (const report of reports) this.#note(node, report);
    return true;
  }

  /** How often the code of a task threw. */
  failuresOf({ job, task }: Report): number {
    const known = this.#jobs.open.get(job);
    return known === undefined ? 0 : this.#taskOf(known, task).failures;
  }

  /** All that a worker is to do, with new tasks where it has places for them. */
  ordersFor(node: NodeId): NonNullable<Orders['orders']> {
    const due = [...this.#jobs.open.values()].flatMap((job) => this.dueOf(job));
    const isBusyWith = ({ task }: Due): boolean =>
      task.attempts.get(node)?.isDone === false && !this.#isLate(task);
    for (let free = PLACES - due.filter(isBusyWith).length; free > 0; free--) {
      // Of the oldest job first, or new ones would keep it waiting.
      const next = due.find(({ task, isReady }) => {
        const isOwn = task.attempts.has(node);
        return isReady && (task.attempts.size === 0 || this.#isLate(task, isOwn ? 2 : 1));
      });
      if (next === undefined) {
        this.sentAway++;
        break;
      }
      this.#begin(next.task, node);
    }
    const run: Order[] = [];
    const keep: number[] = [];
    for (const { job, task, work } of due) {
      const attempt = task.attempts.get(node);
      if (attempt?.isDone) keep.push(attempt.number);
      else if (attempt !== undefined) {
        run.push({ job: job.id, kind: job.kind, task: task.name, attempt: attempt.number, work });
      }
    }
    return { run, keep };
  }

  #begin(task: Task, node: NodeId): void {
    task.tries = task.attempts.size === 0 ? 1 : task.tries + 1;
    task.attempts.set(node, { number: ++this.#attempts, isDone: false });
    task.triedAt = this.#env.clock.monotonic();
  }

  #note(node: NodeId, { job: id, task: name, attempt: number, outcome }: Report): void {
    const job = this.#jobs.open.get(id);
    if (job === undefined) return;
    const task = this.#taskOf(job, name);
    const attempt = task.attempts.get(node);
    if (outcome !== null && 'failure' in outcome) {
      if (attempt?.number !== number) return;
      task.attempts.delete(node);
      task.failures++;
    } else if (attempt === undefined) {
      // Of a life before a crash, or of a worker that was taken for lost.
      task.attempts.set(node, { number, isDone: outcome !== null });
    } else if (attempt.number === number) attempt.isDone = outcome !== null;
  }

  /**
   * Finished maps are lost as well: their output was with the worker (Dean and Ghemawat 2004,
   * section 3.3).
   */
  #lose(node: NodeId, isGone: (attempt: Attempt) => boolean): void {
    const keepsMaps = this.#env.bugs.has('lost-map-output');
    for (const job of this.#jobs.open.values()) {
      for (const { attempts } of this.#tasks.get(job)?.values() ?? []) {
        const attempt = attempts.get(node);
        if (attempt === undefined || (keepsMaps && attempt.isDone)) continue;
        if (isGone(attempt)) attempts.delete(node);
      }
    }
  }

  /** A backup for stragglers (section 3.6). Each has twice the time of the one before. */
  #isLate({ attempts, tries, triedAt }: Task, times = 1): boolean {
    if (attempts.size === 0 || this.#env.bugs.has('no-speculation')) return false;
    if ([...attempts.values()].some(({ isDone }) => isDone)) return false;
    const patienceMs = this.#settings.patienceMs * times * 2 ** Math.max(0, tries - 1);
    return this.#env.clock.monotonic() - triedAt > patienceMs;
  }

  /** What is left to do for a job, and what was done for that. */
  dueOf(job: Job): readonly Due[] {
    const maps = job.input.map((_, split) => ({
      job,
      work: { split },
      isReady: true,
      task: this.#taskOf(job, `map-${split}`),
    }));
    const isMapped = ({ holders }: Source): boolean => holders.length > 0;
    const all = maps.map(({ work, task: { attempts } }) => ({
      split: work.split,
      holders: [...attempts].flatMap(([node, { isDone }]) => (isDone ? [node] : [])),
    }));
    const sources = this.#env.bugs.has('early-reduce') ? all.filter(isMapped) : all;
    const toReduce = ({ number, range }: Part): Due => ({
      job,
      task: this.#taskOf(job, `reduce-${number}`),
      isReady: sources.every(isMapped),
      work: { part: number, range, partMax: job.partMax, sources },
    });
    const parts = job.parts.filter(({ outputs }) => outputs.length === 0);
    return [...maps, ...parts.map(toReduce)];
  }

  #taskOf(job: Job, name: string): Task {
    const tasks = this.#tasks.get(job) ?? new Map<string, Task>();
    this.#tasks.set(job, tasks);
    const triedAt = this.#env.clock.monotonic();
    const task = tasks.get(name) ?? { name, attempts: new Map(), tries: 0, triedAt, failures: 0 };
    tasks.set(name, task);
    return task;
  }
}
