// A node of a simulated cluster: its disk and wall clock, which outlive its crashes, and its life,
// which does not.

import { NodeError, StorageError } from '../../base/errors.ts';
import { causesOf } from '../../base/host/system-error.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import { initialNodes, type LaunchTable } from '../deployment/launch-table.ts';
import type { PowerFate, UnsyncedFate } from '../faults.ts';
import type { ClusterSpec, NodeExit, NodeState } from '../types.ts';
import type { DamageAtlas } from './atlas.ts';
import { SimDisk } from './disk.ts';
import { drawLatencyNs } from './latency.ts';
import type { Life } from './life.ts';
import { WallClock } from './node-clock.ts';
import { scheduleForHarness } from './scheduler.ts';
import { type CreateLife, describeFailure, type LifeParts } from './sim-life.ts';
import { createSimStorage } from './sim-storage.ts';
import type { World } from './world.ts';

/** How long clients take to notice a silent power loss. */
const SILENCE_NS = 50e6;
/** A program may report a failed sync with its own error, from a timer without a delay. */
const REACTION_NS = 10e6;

/** What a node is made of. */
export interface NodeParts {
  readonly world: World;
  readonly spec: ClusterSpec;
  readonly createLife: CreateLife;
  readonly atlas: DamageAtlas;
  readonly launches: LaunchTable;
  /** The node's own streams are forked from this. */
  readonly random: Random;
  /** What carries the messages that a node sends. */
  routeFrom(node: NodeId): LifeParts['send'];
  /** The node stopped though nobody asked it to. */
  exited(exit: NodeExit): void;
  /** The node spins or floods, so the run ends. */
  stuck(node: NodeId, reason: string): void;
}

/** Whoever waits for a boot to be over. */
interface Boot {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
  /** Calls the boot off, where the program does not run yet. */
  cancel(): void;
}

export class SimNode {
  readonly id: NodeId;
  readonly disk: SimDisk;
  readonly wall: WallClock;
  /**
   * What a connection meets while the node is down. Made once: clients retry often, and a stack
   * takes long to make.
   */
  readonly refusal: NodeError;
  /** Null while it is down. */
  life: Life | null = null;
  /** Called when a life ends, with the reason; then they are forgotten. */
  readonly onDown = new Set<(reason: string) => void>();
  readonly #parts: NodeParts;
  readonly #boots: Random;
  #boot: Boot | null = null;
  #askedToCrash = false;
  #lives = 0;
  #isHalted = false;
  /** When the program last received the error of a sync. */
  #refusedAtNs = Number.NEGATIVE_INFINITY;

  constructor(id: NodeId, parts: NodeParts) {
    this.id = id;
    this.#parts = parts;
    this.refusal = new NodeError({ message: `connection refused: ${id} is down` });
    const { profile } = parts.world;
    this.disk = new SimDisk(id, profile.disk, parts.atlas, parts.random.fork(`disk ${id}`));
    this.wall = new WallClock(profile.epochMs, profile.clock, parts.random.fork(`clock ${id}`));
    this.#boots = parts.random.fork(`boot ${id}`);
  }

  /** Boots the node where it is down; resolves once its program has started. */
  start(): Promise<void> {
    this.#disarm();
    if (this.#boot !== null) return this.#boot.promise;
    if (this.life !== null) return Promise.resolve();
    const { world } = this.#parts;
    const delayNs = drawLatencyNs(world.profile.boot, this.#boots);
    const timer = scheduleForHarness(world.scheduler, delayNs, () => this.#live());
    const boot = createBoot(() => timer.cancel());
    this.#boot = boot;
    return boot.promise;
  }

  #live(): void {
    const { world, spec, createLife, random, launches } = this.#parts;
    const launch = launches.next(this.id);
    launches.started(this.id, launch);
    const number = ++this.#lives;
    this.#refusedAtNs = Number.NEGATIVE_INFINITY;
    world.onOutput?.(this.id, world.scheduler.now, { kind: 'start' });
    const life = createLife(this.id, number, {
      world,
      launch,
      peers: initialNodes(spec).filter((node) => node !== this.id),
      bugs: new Set(spec.bugs),
      options: spec.options,
      // A restarted node must not repeat its draws, or two candidates could split the vote for
      // ever.
      random: random.fork(`node ${this.id}`).fork(String(number)),
      disk: this.disk,
      wall: () => this.wall.read(world.scheduler.now),
      storage: (owner) =>
        createSimStorage(this.disk, owner, world, {
          onCrash: (fate) => this.#crashAtSync(owner, fate),
          onRefusal: () => {
            this.#refusedAtNs = world.scheduler.now;
          },
        }),
      send: this.#parts.routeFrom(this.id),
      failed: (owner, cause) => this.#fail(owner, cause),
      stuck: (reason) => this.#parts.stuck(this.id, reason),
    });
    this.life = life;
    if (this.#isHalted) {
      this.halt();
      return;
    }
    world.holds?.restarted(this.id);
    world.writeLog?.(this.id, 'boot', { life: life.name });
    life.start(() => {
      // In an event of its own: whoever waits for it is harness code.
      scheduleForHarness(world.scheduler, 0, () => {
        if (life.ended) return;
        const boot = this.#boot;
        this.#boot = null;
        boot?.resolve();
      });
    });
  }

  /**
   * Runs no more of the node's code, in this or a later incarnation. The node still counts as started,
   * so that the run can end in order.
   */
  halt(): void {
    this.#isHalted = true;
    if (this.life === null) return;
    this.life.end();
    const boot = this.#boot;
    this.#boot = null;
    if (boot !== null) scheduleForHarness(this.#parts.world.scheduler, 0, boot.resolve);
  }

  /** Ends the node at once, as SIGKILL and a power cut would. */
  kill(reason = `${this.id} was killed`, fate?: UnsyncedFate | PowerFate): void {
    const life = this.life;
    const boot = this.#boot;
    this.#disarm();
    this.#boot = null;
    boot?.cancel();
    if (life !== null) {
      life.end();
      this.life = null;
      this.disk.crash(fate);
      this.#parts.world.writeLog?.(this.id, 'down', { reason });
    }
    const listeners = [...this.onDown];
    this.onDown.clear();
    for (const listener of listeners) listener(reason);
    const hint =
      life?.startHint ?? 'a hosted node must start without throwing, using only its NodeEnv';
    boot?.reject(new NodeError({ message: `${this.id} did not start: ${reason}`, hint }));
  }

  /** Call before `kill`, so that the replies in flight arrive before the connections end. */
  resetConnectionsLater(reason: string): void {
    const listeners = [...this.onDown];
    this.onDown.clear();
    scheduleForHarness(this.#parts.world.scheduler, SILENCE_NS, () => {
      for (const listener of listeners) listener(reason);
    });
  }

  /** Ends the node once it has written down what it had, as far as its disk takes it. */
  terminate(): void {
    if (this.life === null) return;
    const plan = this.disk.planSync();
    if (plan.error === null) this.disk.finishSync(plan);
    this.kill(`${this.id} was stopped`);
  }

  pause(): void {
    if (this.life === null) return;
    this.life.pause();
  }

  resume(): void {
    if (this.life?.paused === true) this.life.resume();
  }

  state(): NodeState {
    if (this.life === null) return { status: 'down', life: null };
    return { status: this.life.paused ? 'paused' : 'running', life: this.life.name };
  }

  #fail(life: Life, cause: unknown): void {
    if (life !== this.life) return;
    const { reason, stack } = describeFailure(cause);
    this.#parts.world.writeLog?.(this.id, 'crash', { error: reason, stack });
    this.kill(reason);
    const isDamaged = this.disk.statistics.damages.length > 0;
    const isRefusedSync =
      this.#parts.world.scheduler.now - this.#refusedAtNs <= REACTION_NS ||
      [cause, ...causesOf(cause)].some((error) => error instanceof StorageError);
    if (cause instanceof Error) {
      // As the node host reports a crash in the other runtimes.
      const { onOutput, scheduler } = this.#parts.world;
      const text = JSON.stringify({ event: 'crash', error: cause.message, stack });
      const disk = isDamaged ? 'damage' : isRefusedSync ? 'disk-error' : undefined;
      onOutput?.(this.id, scheduler.now, { kind: 'line', text });
      onOutput?.(this.id, scheduler.now, { kind: 'end', code: 1, signal: null, disk });
    }
    this.#parts.exited({
      node: this.id,
      reason,
      ...(isDamaged && { isDamaged }),
      ...(isRefusedSync && { isRefusedSync }),
    });
  }

  #crashAtSync(life: Life, fate: UnsyncedFate): void {
    if (life !== this.life) return;
    const asked = this.#askedToCrash;
    this.kill(`${this.id} crashed during a sync`, fate);
    // What the profile does is the weather: a supervisor starts the node again, and nobody hears of
    // it.
    if (!asked) void this.start();
  }

  /** The node is killed during a sync, after `skipped` others. */
  killAtSync(unsynced: UnsyncedFate, skipped = 0): void {
    if (this.life === null) return;
    this.#askedToCrash = true;
    this.disk.armCrash(unsynced, skipped);
  }

  #disarm(): void {
    this.#askedToCrash = false;
    this.disk.armCrash(null);
  }
}

function createBoot(cancel: () => void): Boot {
  let resolve: () => void = () => undefined;
  let reject: (error: Error) => void = () => undefined;
  const promise = new Promise<void>((onResolve, onReject) => {
    resolve = onResolve;
    reject = onReject;
  });
  // Not everybody who boots a node waits for it.
  promise.catch(() => undefined);
  return { promise, resolve, reject, cancel };
}

/** Finds a node for the harness, and reports the call to the scheduler (`noteCall`). */
export type NodeOf = (id: NodeId) => SimNode;
