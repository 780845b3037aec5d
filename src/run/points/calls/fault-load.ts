// Sends the requests that run during a fault at a call. If the run follows a script, the script sends
// them, and this only waits.

import { sleep } from '../../../base/clock.ts';
import type { Op } from '../../../history/types.ts';
import type { PointSession } from '../session.ts';
import type { Request, Stepper } from '../stepper.ts';
import { Race } from './race.ts';
import type { Origin } from './strand.ts';

/**
 * With a script, a fault cannot send requests itself. It waits instead, so that the script's next
 * request, or several during a hold, can arrive.
 */
const SCRIPTED_MS = { hold: 1_000, request: 20 };
/** Polling slows down as a wait lasts, so short waits end promptly and long ones cost little. */
const LOOK_MS = { minimum: 2, maximum: 100 };
/**
 * The pause between the requests during a fault that lasts several seconds. The fault only needs
 * some requests to overlap it, and each further one lengthens the history.
 */
const PACE_MS = 1_000;
/** Bounds the time that one fault takes from the sweep if requests are slow or hang. */
const SERIES_MS = 15_000;

export class FaultLoad {
  /** Bounds a series of requests. */
  readonly limitMs: number = SERIES_MS;
  /** How many operations have been invoked. */
  requests = 0;
  /** How many times a service has exited. */
  exits = 0;
  /** Set for the main phase, unless a script drives it. */
  stepper: Stepper | null = null;
  readonly #session: PointSession;
  readonly #race = new Race();
  readonly #open = new Set<Op['process']>();
  #sending: Promise<void> | null = null;

  constructor(session: PointSession) {
    this.#session = session;
    session.onDown.push(() => this.exits++);
  }

  get isReady(): boolean {
    return this.stepper !== null || this.#session.spec.script !== null;
  }

  /** How long a client waits for an operation. */
  get timeoutMs(): number {
    return this.stepper?.live.clients.timeoutMs ?? this.#session.spec.operationTimeoutMs;
  }

  get isHurried(): boolean {
    return this.#session.dependencies.observer.isHurried?.() === true;
  }

  /** Whether a fault in progress must end at once. */
  get isOver(): boolean {
    return this.#session.stage === 'end' || this.stepper?.isStopped === true || this.isHurried;
  }

  op(op: Op): void {
    if (op.process === 'nemesis') return;
    if (this.#session.trial.length === 0) this.#race.op(op);
    if (op.type !== 'invoke') return void this.#open.delete(op.process);
    this.#open.add(op.process);
    this.requests++;
  }

  /** Returns a function that gives the milliseconds since this call. */
  stopwatch(): () => number {
    const { clock } = this.#session;
    const from = clock.now();
    return () => Math.round((clock.now() - from) / 1e6);
  }

  /** Resolves to whether the condition held in time. */
  async until(holds: () => boolean, limitMs: number): Promise<boolean> {
    const elapsedMs = this.stopwatch();
    while (!holds() && !this.isOver && elapsedMs() < limitMs) {
      const pauseMs = Math.max(LOOK_MS.minimum, Math.round(elapsedMs() / 10));
      await sleep(this.#session.clock, Math.min(pauseMs, LOOK_MS.maximum));
    }
    return holds();
  }

  async wait(ms: number): Promise<void> {
    await this.until(() => false, ms);
  }

  /** Performs one request, after the operations in progress. */
  async send(request: Request): Promise<void> {
    if (this.stepper === null) return await this.wait(SCRIPTED_MS.request);
    await this.until(() => this.#open.size === 0, this.limitMs);
    if (!this.isOver) await this.stepper.next(request);
  }

  /** Lets the actions take turns for this long. The last one may end later. */
  async sendFor(durationMs: number): Promise<void> {
    const elapsedMs = this.stopwatch();
    while (elapsedMs() < durationMs && !this.isOver) {
      if (this.#open.size === 0) {
        await this.#sending;
        this.#sending = this.send({});
        // `idle` reports a failure.
        this.#sending.catch(() => undefined);
      }
      await this.wait(Math.min(PACE_MS, durationMs - elapsedMs()));
    }
  }

  /** Runs competing operations, and resolves when a held call may continue. */
  async race(origin: Origin): Promise<void> {
    if (this.stepper === null) await sleep(this.#session.clock, SCRIPTED_MS.hold);
    else if (this.#session.rival) await this.#session.rival(this.#race.blockedMs(origin.action));
    else await this.#race.run(this.stepper, origin, this.#session);
  }

  /** Sends up to `size` requests at once, one for each free client, while a call is held. */
  async burst(action: string | undefined, size: number): Promise<void> {
    const { stepper } = this;
    if (stepper === null) return await this.wait(SCRIPTED_MS.hold);
    const send = (): Promise<Op | null> =>
      this.#race.send(stepper, { action, skipsRenewal: true }, Math.ceil(this.timeoutMs / 2));
    await Promise.all(Array.from({ length: size }, send));
  }

  /** After this long, the action is probably waiting for a lock. */
  blockedMs(action: string): number {
    return this.#race.blockedMs(action);
  }

  /** Resolves when all of these requests have ended. */
  async idle(): Promise<void> {
    await Promise.all([this.#race.idle(), this.#sending]);
  }
}
