// A campaign as a Swarm job: each task one shard, its blob collected from its log. What is lost
// stays lost, and is unknown in the merged result; a shard is never judged by anything but its own
// blob.

import { hostMonotonicMs, sleep } from '../base/clock.ts';
import { messageOf } from '../base/errors.ts';
import type { Engine } from '../runtime/docker/engine/engine.ts';
import {
  createJob,
  type JobTask,
  listLostNodes,
  listTasks,
  type Mount,
  removeJob,
  taskLog,
} from '../runtime/docker/swarm-job.ts';
import type { Submission } from './submission.ts';

const POLL_MS = 1_000;
/** A node that does not hand over a log in this time is asked again, until the job's deadline. */
const LOG_DEADLINE_MS = 15_000;
/**
 * A node that has been away for so long is not waited for; a manager calls one lost after about 15
 * s of silence.
 */
const NODE_LOST_MS = 10_000;

export interface SwarmJob {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
  readonly shards: number;
  readonly together: number;
  /** Tasks that are tried for one shard. */
  readonly attemptsMax: number;
  readonly deadlineMs: number;
}

/** Runs the job until every shard has delivered its log or is lost, and removes it. */
export async function runSwarmJob(
  engine: Engine,
  job: SwarmJob,
  submission: Submission,
): Promise<void> {
  const { shards: tasks, ...rest } = job;
  const { clock, signal } = submission;
  const service = await createJob(engine, { ...rest, tasks });
  try {
    const follower = new Follower(engine, job, submission);
    const deadline = hostMonotonicMs() + job.deadlineMs;
    while (!follower.isDone && !signal.aborted) {
      if (hostMonotonicMs() >= deadline) return submission.noteDeadline();
      await sleep(clock, POLL_MS, signal);
      await follower.look(service);
    }
  } finally {
    await removeJob(engine, service);
  }
}

class Follower {
  readonly #engine: Engine;
  readonly #job: SwarmJob;
  readonly #submission: Submission;
  readonly #lost = new Set<number>();
  /** The unsuccessful tasks whose logs were requested. */
  readonly #collected = new Set<string>();
  /** When each node was first seen to be lost. */
  readonly #lostSince = new Map<string, number>();

  constructor(engine: Engine, job: SwarmJob, submission: Submission) {
    this.#engine = engine;
    this.#job = job;
    this.#submission = submission;
  }

  get isDone(): boolean {
    return this.#submission.unfinished().length <= this.#lost.size;
  }

  async look(service: string): Promise<void> {
    const lostNodes = await listLostNodes(this.#engine);
    const now = hostMonotonicMs();
    for (const node of lostNodes) {
      if (!this.#lostSince.has(node)) this.#lostSince.set(node, now);
    }
    for (const node of this.#lostSince.keys()) {
      if (!lostNodes.has(node)) this.#lostSince.delete(node);
    }
    const gone = (node: string | null): boolean =>
      node !== null && now - (this.#lostSince.get(node) ?? now) > NODE_LOST_MS;
    const all = await listTasks(this.#engine, service);
    this.#submission.running = all.filter(({ state }) => state === 'running').length;
    for (const [slot, tasks] of bySlot(all)) {
      if (this.#submission.isFinished(slot + 1) || this.#lost.has(slot)) continue;
      await this.#lookAt(slot, tasks, gone);
    }
  }

  async #lookAt(
    slot: number,
    tasks: readonly JobTask[],
    gone: (node: string | null) => boolean,
  ): Promise<void> {
    const { attemptsMax } = this.#job;
    const shard = this.#submission.nameOf(slot + 1);
    for (const task of tasks) await this.#collectStopped(task);
    const done = tasks.find(({ state }) => state === 'complete');
    if (done !== undefined && !gone(done.node)) {
      // After a problem, the next poll reads the log again.
      const problem = await taskLog(this.#engine, done.id, LOG_DEADLINE_MS).then(
        (log) => this.#submission.receive(slot + 1, log, true),
        messageOf,
      );
      if (problem !== null) this.#submission.note(`${shard} (task ${done.id}): ${problem}`);
      return;
    }
    const failed = tasks.filter(({ state }) => state === 'failed' || state === 'rejected');
    for (const { state, error } of failed)
      this.#submission.note(`${shard}: task ${state}: ${error}`);
    if (failed.length >= attemptsMax) {
      this.#lose(
        slot,
        `${shard} is lost: ${failed.length} of at most ${attemptsMax} attempts failed`,
      );
    } else if (tasks.every((task) => failed.includes(task) || gone(task.node))) {
      this.#lose(slot, `${shard} is lost: its node is unreachable`);
    }
  }

  /** A stopped task prints its results so far, and a retry need not find its violations again. */
  async #collectStopped({ id, slot, state, node }: JobTask): Promise<void> {
    if (state !== 'failed' && state !== 'shutdown') return;
    if (node === null || this.#lostSince.has(node) || this.#collected.has(id)) return;
    this.#collected.add(id);
    const submission = this.#submission;
    await taskLog(this.#engine, id, LOG_DEADLINE_MS).then(
      (log) => submission.receive(slot + 1, log, false),
      (error) => submission.note(`${submission.nameOf(slot + 1)}: ${messageOf(error)}`),
    );
  }

  #lose(slot: number, text: string): void {
    this.#lost.add(slot);
    this.#submission.note(text);
  }
}

function bySlot(tasks: readonly JobTask[]): ReadonlyMap<number, readonly JobTask[]> {
  const slots = new Map<number, JobTask[]>();
  for (const task of tasks) slots.set(task.slot, [...(slots.get(task.slot) ?? []), task]);
  return slots;
}
