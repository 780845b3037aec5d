// Injects faults: resolves the targets, records them before acting, and starts the measurement and
// the schedule of a periodic fault.

import { messageOf } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import { hitOf } from '../hit.ts';
import { Measurement } from '../measurement.ts';
import { noteAt } from '../moments.ts';
import { keepRhythm } from '../rhythm.ts';
import { overlap, type Places, placesOf, placesOfInjection, type Turn } from '../turns.ts';
import { abilityOf } from '../vocabulary/ability-of.ts';
import type { Asks } from '../vocabulary/asks.ts';
import type { ScriptStep } from '../vocabulary/script.ts';
import type { Carried } from './active-faults.ts';
import { contextOf } from './evidence-context.ts';
import type { Healer } from './healer.ts';
import type { ControllerParts } from './parts.ts';
import { ScriptRunner } from './script-runner.ts';
import { viewOf } from './view.ts';

/** A fault whose targets are resolved. */
type Aimed = Pick<Carried, 'fault' | 'nemesis' | 'resolved' | 'hit' | 'places'>;

export class Injector {
  readonly #parts: ControllerParts;
  readonly #healer: Healer;

  constructor(parts: ControllerParts, healer: Healer) {
    this.#parts = parts;
    this.#healer = healer;
  }

  /** `there` is the node on which the fault's trigger fired; null if it has no trigger. */
  async inject(
    fault: PlannedFault,
    turn: Turn,
    there: NodeId | null,
    isUrgent?: boolean,
  ): Promise<void> {
    const { nemesisOf, random, cluster, roster } = this.#parts;
    const nemesis = nemesisOf(fault.kind);
    const view = await viewOf(this.#parts, there, isUrgent);
    const fields = nemesis.resolve(fault, view, random.fork(fault.id));
    const resolved = { kind: fault.kind, ...fields, ...noteAt(fault, there, fields.note) };
    const beats = nemesis.rhythm?.(resolved)?.beats ?? [];
    const asks = [nemesis.asks(resolved), ...beats.map((beat) => beat.asks)];
    if (nemesis.script !== undefined) asks.push(nemesis.script.scope(resolved));
    const deeds = nemesis.once?.(resolved) ?? [];
    const places = placesOf(asks, deeds);
    const hit = hitOf({
      moment: fault.moment,
      asks,
      deeds,
      nodes: cluster.nodes,
      view,
      size: roster.active.length,
    });
    const aimed = { fault, nemesis, resolved, places, hit };
    await turn.step(placesOfInjection(places), (here) => this.#carry(aimed, here));
  }

  async #carry(aimed: Aimed, here: Places): Promise<void> {
    const { fault, nemesis, resolved } = aimed;
    const { cluster, active, disturbance, log, encounters, roster } = this.#parts;
    // What this fault does may keep others from being measured: a clock cannot be read on a node
    // that is down.
    const hidden = active.all().filter(({ places }) => overlap(here, places));
    await Promise.all(hidden.map(({ measurement }) => measurement.look()));
    const steps: ScriptStep[] = [];
    const collector = nemesis.evidence(resolved, { ...contextOf(fault.id, this.#parts), steps });
    await collector.before();
    const injectedAt = cluster.clock.now();
    log.injected(fault, resolved, injectedAt);
    this.#parts.endings.beforeInjection(fault);
    const asks = nemesis.asks(resolved);
    const measurement = new Measurement({
      fault,
      nemesis,
      resolved,
      collector,
      disturbance,
      log,
      roster,
    });
    const carried: Carried = { measurement, injectedAt, asks, rhythm: null, stops: [], ...aimed };
    active.add(carried);
    encounters.begin(fault.id, asks, nemesis.actors(resolved));
    try {
      await active.apply(here);
      await this.#doOnce(carried);
      await collector.during();
    } catch (error) {
      log.doubt(fault, `could not be injected: ${messageOf(error)}`);
      await this.#healer.withdraw(carried, here);
      return;
    } finally {
      this.#parts.endings.afterInjection(fault);
    }
    this.#startRhythm(carried);
    this.#startScript(carried, steps);
  }

  async #doOnce({ nemesis, resolved }: Carried): Promise<void> {
    for (const deed of nemesis.once?.(resolved) ?? []) {
      if (deed.type === 'damage') await this.#parts.disturbance.damage(deed.node, deed.damage);
      else if (deed.type === 'relocate') await this.#parts.disturbance.relocate(deed.node);
      else await abilityOf(this.#parts.cluster, 'orchestrator').rollOut(deed.nodes);
    }
  }

  #startScript(carried: Carried, steps: ScriptStep[]): void {
    const { fault, nemesis, resolved } = carried;
    const { active, log, turns } = this.#parts;
    const { script } = nemesis;
    if (script === undefined || !active.has(fault.id)) return;
    carried.rhythm = new AbortController();
    const { signal } = carried.rhythm;
    const apply = (asks: Asks): Promise<void> =>
      turns.begin(async (turn) => {
        if (signal.aborted) return;
        carried.asks = asks;
        await turn.step(null, (here) => active.apply(here));
        // The script may have kept another fault from showing its effect.
        for (const id of [...this.#healer.overdue]) await this.#healer.heal(id, true, turn);
      });
    new ScriptRunner(this.#parts, { id: fault.id, signal, steps, apply })
      .run((context) => script.run(resolved, context))
      .catch((error) => log.doubt(fault, `could not be injected: ${messageOf(error)}`));
  }

  #startRhythm(carried: Carried): void {
    const { fault, nemesis, resolved, injectedAt } = carried;
    const { cluster, active, log, encounters, turns } = this.#parts;
    const rhythm = nemesis.rhythm?.(resolved) ?? null;
    if (rhythm === null || !active.has(fault.id)) return;
    carried.rhythm = new AbortController();
    const { signal } = carried.rhythm;
    const change = async (asks: Asks, here: Places): Promise<void> => {
      if (signal.aborted) return;
      carried.asks = asks;
      encounters.begin(fault.id, asks, []);
      await active.apply(here);
      await carried.measurement.look();
    };
    const act = async (asks: Asks, turn: Turn): Promise<void> => {
      await turn.step(carried.places, (here) => change(asks, here));
      if (this.#healer.overdue.has(fault.id)) await this.#healer.heal(fault.id, true, turn);
    };
    const beat = (asks: Asks): Promise<void> =>
      turns.begin((turn) => act(asks, turn)).catch((error) => log.doubt(fault, messageOf(error)));
    void keepRhythm(rhythm, { clock: cluster.clock, since: injectedAt, signal, beat });
  }
}
