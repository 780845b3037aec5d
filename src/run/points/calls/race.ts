// Runs other operations on the same data while a call is held. Actions get the held action's values.
// A standard workload continues until it has used the held operation's keys in every way.

import { OVER, sleep } from '../../../base/clock.ts';
import type { Op } from '../../../history/types.ts';
import type { PointSession } from '../session.ts';
import type { Request, Stepper } from '../stepper.ts';
import { type Access, accessesOf, overlaps } from './accesses.ts';
import type { Origin } from './strand.ts';

/** An action that takes this much longer than usual is waiting for a lock of the held one. */
const BLOCKED = { factor: 4, marginMs: 150 };
/** The slowest recent latency sets the wait, so few are kept, and an outlier is soon forgotten. */
const SAMPLES = 9;
/** Refills in earlier trials may have left several items. */
const ITEMS_MAX = 50;
/**
 * Random operations may never use the held keys, so their number is bounded. Each blocked one costs
 * a full wait, and a second one suggests that the rest would block too.
 */
const WORKLOAD_MAX = { operations: 200, blocked: 2 };

export class Race {
  readonly #invokedAt = new Map<Op['process'], number>();
  readonly #latenciesMs = new Map<string, readonly number[]>();
  /** The kinds of access that have succeeded. */
  readonly #kinds = new Set<string>();
  #latest: readonly Access[] = [];
  #running: Promise<unknown>[] = [];

  /** Takes the events that no fault has affected. */
  op(op: Op): void {
    const { type, process, f, time } = op;
    const invokedAt = this.#invokedAt.get(process);
    if (type === 'invoke') {
      this.#invokedAt.set(process, time);
      this.#latest = accessesOf(op);
    }
    if (type !== 'ok' || invokedAt === undefined) return;
    for (const { kind } of accessesOf(op)) this.#kinds.add(kind);
    const earlier = this.#latenciesMs.get(f) ?? [];
    this.#latenciesMs.set(f, [...earlier, (time - invokedAt) / 1e6].slice(-SAMPLES));
  }

  /** After this long, the action is probably waiting for a lock. Default: the slowest action. */
  blockedMs(action?: string): number {
    const samples =
      action === undefined ? [...this.#latenciesMs.values()].flat() : this.#latenciesMs.get(action);
    return Math.ceil(BLOCKED.factor * Math.max(0, ...(samples ?? [])) + BLOCKED.marginMs);
  }

  /** Resolves when each action has ended or is blocked. */
  async run(
    stepper: Stepper,
    { action: held, values }: Origin,
    session: PointSession,
  ): Promise<void> {
    const { required, probes } = stepper.work;
    if (probes === undefined) return await this.#runWorkload(stepper, session);
    const renewals = required.map((action) => probes.renewalOf(action));
    // A renewal would end the competition for the held action's resource.
    const others = required.filter((action) => !renewals.includes(action));
    for (const action of new Set([held ?? (required[0] as string), ...others])) {
      let left = renewals[required.indexOf(action)] === undefined ? 1 : ITEMS_MAX;
      const request = { action, values, skipsRenewal: true };
      while (left > 0 && (await this.send(stepper, request))?.type === 'ok') left--;
    }
  }

  /** Checkers rely on the workload's own order, so operations on other keys are performed too. */
  async #runWorkload(stepper: Stepper, { notes }: PointSession): Promise<void> {
    const all = this.#latest.flatMap(({ key }) => [...this.#kinds].map((kind) => ({ kind, key })));
    // A held operation that times out is indeterminate, which would explain most races.
    const deadline = stepper.now + (stepper.live.clients.timeoutMs / 2) * 1e6;
    let missing: readonly Access[] = all;
    let blocked = 0;
    for (let sent = 0; sent < WORKLOAD_MAX.operations && stepper.now < deadline; sent++) {
      const op = await this.send(stepper, {});
      if (op === null) blocked++;
      for (const access of op?.type === 'ok' ? accessesOf(op) : [])
        missing = missing.filter((each) => each.kind !== access.kind || !overlaps(each, access));
      if (missing.length === 0 || blocked === WORKLOAD_MAX.blocked) return;
    }
    if (missing.length === all.length && blocked === 0)
      notes.add('during some holds, no other operation succeeded on the held keys');
  }

  /** Resolves to null if the operation is blocked, or there is none. */
  async send(
    stepper: Stepper,
    request: Request,
    limitMs: number = this.blockedMs(request.action),
  ): Promise<Op | null> {
    const ended = new AbortController();
    const running = stepper.next(request).finally(() => ended.abort(OVER));
    this.#running.push(running);
    await sleep(stepper.live.cluster.clock, limitMs, ended.signal);
    return ended.signal.aborted ? await running : null;
  }

  /** Resolves when the blocked actions have ended too. */
  async idle(): Promise<void> {
    await Promise.all(this.#running.splice(0));
  }
}
