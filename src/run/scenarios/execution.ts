// One scenario from its first step to the recovery: collects its events, or fires its trigger.

import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { OVER, sleep } from '../../base/clock.ts';
import { containsOrMatches } from '../../base/patterns.ts';
import {
  hasRounds,
  type ScenarioParams,
  type ScenarioTrigger,
  splitEvent,
} from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import type { EventFeed } from './event-feed.ts';
import { Sightings } from './sightings.ts';
import type { StepParts } from './step-parts.ts';
import { Steps } from './steps.ts';

/**
 * The interval while a trigger waits for a change of role. With the usual 500 ms, the fault would
 * come long after that change.
 */
const POLL_MS = 50;

export class Execution {
  readonly steps: Steps;
  readonly sightings = new Sightings();
  readonly #params: ScenarioParams;
  readonly #parts: StepParts;
  readonly #feed: EventFeed;
  readonly #startedAt: number;
  readonly #hasRounds: boolean;
  /** Aborted when the trigger fires, or the steps end. */
  readonly #armed = new AbortController();
  #injecting: Promise<void> | null = null;

  constructor(params: ScenarioParams, parts: StepParts, feed: EventFeed) {
    this.#params = params;
    this.#parts = parts;
    this.#feed = feed;
    this.#hasRounds = hasRounds(params);
    this.#startedAt = parts.live.cluster.clock.now();
    this.steps = new Steps(parts);
  }

  async run(signal: AbortSignal): Promise<void> {
    const { steps, trigger } = this.#params;
    const { live, faults, race } = this.#parts;
    const armed = AbortSignal.any([signal, this.#armed.signal]);
    this.#feed.listen(live.cluster, (...event) => this.#observe(...event), armed);
    this.#feed.hold = race && ((node, event) => race.hold(node, event));
    if (trigger && splitEvent(trigger.event)[0] === 'becomes')
      this.#poll(armed).catch((error) => live.failures.fail(error));
    try {
      await this.steps.perform(steps, armed);
    } finally {
      this.#armed.abort(OVER);
      await this.#injecting;
      if (race?.isOpen) await race.close();
    }
    if (this.#injecting === null) return;
    this.steps.interrupt();
    await faults.heal((fault) => fault.trigger === undefined);
    await this.steps.perform(trigger?.steps ?? [], signal);
  }

  async #poll(signal: AbortSignal): Promise<void> {
    const { monitor, cluster } = this.#parts.live;
    while (!signal.aborted) {
      await monitor.poll();
      await sleep(cluster.clock, POLL_MS, signal);
    }
  }

  #observe(node: NodeId, event: string, line?: string): void {
    const { live, cast, faults, snapshots, scope } = this.#parts;
    const { trigger } = this.#params;
    const role = cast.roleOf(node);
    const leader = scope.hasLeader && faults.latestLeader !== node ? faults.latestLeader : null;
    this.#parts.race?.observe(node, event);
    snapshots.observe(
      node,
      event,
      live.cluster.clock.now(),
      scope.hasLeader ? faults.leader : null,
    );
    if (this.#hasRounds) this.steps.rounds.elections.observe(node, event);
    if (trigger === undefined) {
      // The roles change in each round, so no sweep could reach such an event again.
      if (this.#hasRounds) return;
      const afterMs = Math.round((live.cluster.clock.now() - this.#startedAt) / 1e6);
      this.sightings.add({ event, role, afterMs, hasLeader: leader !== null });
      return;
    }
    const target = trigger.on === 'there' ? node : leader;
    if (target !== null && role === (trigger.role ?? role) && matches(trigger, event, line))
      this.#fire(trigger, node, target);
  }

  #fire({ event, inject: name, on }: ScenarioTrigger, there: NodeId, target: NodeId): void {
    const { live, cast, faults } = this.#parts;
    if (this.#injecting !== null) return;
    cast.there = there;
    if (stepFaultRecords[name].stops) this.#feed.doomed = target;
    // The timer leaves the turn of a simulated node.
    this.#injecting = sleep(live.cluster.clock, 0)
      .then(() => {
        this.#armed.abort(OVER);
        return faults.inject({ name, on, nodes: [target], trigger: { event, there } });
      })
      .catch((error) => live.failures.fail(error))
      .finally(() => {
        this.#feed.doomed = null;
      });
  }
}

function matches(trigger: ScenarioTrigger, event: string, line: string | undefined): boolean {
  const [source, text] = splitEvent(trigger.event);
  return (
    event === trigger.event ||
    (source === 'logs' && !trigger.exact && line !== undefined && containsOrMatches(line, text))
  );
}
