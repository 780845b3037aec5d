// Delays or observes the functions of the nodes during one race.

import { raceDelay } from '../../../../nemeses/scenario/race.ts';
import { OVER } from '../../../base/clock.ts';
import type { FaultController } from '../../../faults/controller.ts';
import { abilityOf } from '../../../faults/vocabulary/ability-of.ts';
import type { RaceParams, RaceRecord } from '../../../faults/vocabulary/race.ts';
import type { NodeId } from '../../../node/types.ts';
import type { FunctionHit } from '../../../runtime/abilities/functions.ts';
import { LIMITS } from '../../../runtime/sandbox/functions/problems.ts';
import type { LiveRun } from '../../live/live-run.ts';
import type { Scope } from '../scope.ts';
import { traceAll } from './common-functions.ts';

export interface TracingParts {
  readonly live: LiveRun;
  readonly controller: FaultController;
  readonly scope: Scope;
  /** The functions that a calm load keeps running. */
  readonly common: ReadonlySet<string>;
}

export class Tracing {
  readonly #id: string;
  readonly #params: RaceParams;
  readonly #parts: TracingParts;
  readonly #nodes: readonly NodeId[];
  /** By function, in the order of the first hits. */
  readonly #sites = new Map<string, number>();
  readonly #watch = new AbortController();
  #limit: string | undefined;

  constructor(scenarioId: string, params: RaceParams, parts: TracingParts) {
    this.#id = `${scenarioId}.delay`;
    this.#params = params;
    this.#parts = parts;
    this.#nodes = parts.scope.nodes;
  }

  get record(): Pick<RaceRecord, 'delayed' | 'rare' | 'limit'> {
    const hits = [...this.#sites].map(([name, sites]) => ({ name, sites }));
    return {
      ...(this.#params.learn
        ? { rare: hits.filter(({ name }) => !this.#parts.common.has(name)) }
        : { delayed: hits.map(({ name }) => name) }),
      ...(this.#limit !== undefined && { limit: this.#limit }),
    };
  }

  /** Why the delay had no effect. */
  get miss(): string | undefined {
    const evidence = this.#parts.controller.records.find(({ id }) => id === this.#id)?.evidence;
    return evidence?.effective === false ? evidence.summary : undefined;
  }

  start(onHit: (node: NodeId, hit: FunctionHit) => void): Promise<void> {
    const { live, controller } = this.#parts;
    abilityOf(live.cluster, 'functions').watchHits((node, hit) => {
      if (!this.#params.learn && hit.heldMs === 0) return;
      this.#sites.set(hit.name, hit.sites);
      onHit(node, hit);
    }, this.#watch.signal);
    if (this.#params.learn) return traceAll(live, this.#nodes, { type: 'observe' });
    const at = Math.floor(live.cluster.clock.now() / 1e6);
    const fault = { id: this.#id, at, until: at + 1, ...raceDelay(this.#params, this.#nodes) };
    return controller.inject(fault, live.signals.work);
  }

  async stop(): Promise<void> {
    const { live, controller } = this.#parts;
    const functions = abilityOf(live.cluster, 'functions');
    const stopping = this.#params.learn
      ? traceAll(live, this.#nodes, null)
      : controller.heal(this.#id);
    await stopping.finally(() => this.#watch.abort(OVER));
    const limits = await Promise.all(
      this.#nodes.map(async (node) => {
        const { limit, failure } = await functions.traceStatus(node);
        // A node that was down throughout ran no function, so nothing was left out.
        const wasDown =
          limit === LIMITS.absent && (await live.cluster.nodeState(node)).status === 'down';
        return failure ?? (wasDown ? undefined : limit);
      }),
    );
    this.#limit = limits.find((limit) => limit !== undefined);
  }
}
