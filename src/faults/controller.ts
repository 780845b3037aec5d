// Carries out a fault plan against a cluster: resolves targets at the moment of injection, writes
// them down before acting, measures, heals, and writes down what was measured.

import { OVER, sleep } from '../base/clock.ts';
import { messageOf } from '../base/errors.ts';
import { hook } from '../base/hook.ts';
import type { Random } from '../base/random.ts';
import type { NodeId } from '../node/types.ts';
import type { Survey } from '../run/monitor.ts';
import type { Doubt, FaultRecord } from '../run/types.ts';
import type { FaultPlan, Hit, PlannedFault, ResolvedFault } from '../runtime/faults.ts';
import type { Capabilities, Cluster, NodeExit } from '../runtime/types.ts';
import { disturbsClocks } from '../runtime/wrong-clocks.ts';
import type { Moment } from '../system/system.ts';
import type { ClockLog } from './clock-log.ts';
import { Disturbance } from './disturbance.ts';
import type { Encounters } from './encounters.ts';
import { FaultLog, type FaultLogOptions } from './fault-log.ts';
import { hitOf } from './hit.ts';
import { Measurement } from './measurement.ts';
import { Moments, noteAt } from './moments.ts';
import type { OwnFaults } from './own-faults.ts';
import { keepRhythm } from './rhythm.ts';
import { type Action, timeline } from './timeline.ts';
import {
  type Free,
  overlap,
  type Place,
  type Places,
  placesOf,
  placesOfInjection,
  type Turn,
  type Turns,
  takeTurns,
} from './turns.ts';
import { UndisturbedClocks } from './undisturbed-clocks.ts';
import type { Asks } from './vocabulary/asks.ts';
import type { ClusterView } from './vocabulary/cluster-view.ts';
import type { EvidenceContext } from './vocabulary/evidence.ts';
import type { Nemesis } from './vocabulary/nemesis.ts';
import { isLossy, isStopped } from './wanted.ts';

/** How often a fault without an effect is looked at once all nodes run, and at what intervals. */
const LAST_LOOKS = 5;
const LAST_LOOK_PAUSE_MS = 300;
/** How long a node stays down that crashed because of its disk, before it is started again. */
const REVIVE_PAUSE_MS = 500;

export interface FaultControllerOptions extends FaultLogOptions {
  readonly cluster: Cluster;
  readonly capabilities: Capabilities;
  readonly plan: FaultPlan;
  readonly random: Random;
  /** What the nodes are: asked now, or as they said last. */
  readonly survey: (isAsked: boolean) => Promise<Survey>;
  /** What faults may lie in wait for. */
  readonly moments: readonly Moment[];
  /** The record of a kind of fault. */
  readonly nemesisOf: (kind: string) => Nemesis;
  /** Measures clocks, and keeps what was measured. */
  readonly clocks: ClockLog;
  readonly encounters: Encounters;
  /** What the system's own definition does. */
  readonly own: OwnFaults;
  /** Whether each action is over before the next one begins, however late that makes it. */
  readonly oneByOne: boolean;
}

/** A fault that is on. */
interface Carried {
  readonly fault: PlannedFault;
  readonly nemesis: Nemesis;
  readonly resolved: ResolvedFault;
  readonly hit: Hit;
  readonly measurement: Measurement;
  readonly injectedAt: number;
  /** What it asks of the cluster at the moment. */
  asks: Asks;
  /** Ends what it changes by itself, if anything. */
  rhythm: AbortController | null;
  /** Where it acts. */
  readonly places: ReadonlySet<Place>;
}

export class FaultController {
  readonly #options: FaultControllerOptions;
  readonly #disturbance: Disturbance;
  readonly #log: FaultLog;
  readonly #undisturbed: UndisturbedClocks;
  readonly #active = new Map<string, Carried>();
  /** What is asked besides the plan. */
  #held: Asks = {};
  /** Faults that are past their planned end and have yet to show an effect. */
  readonly #overdue = new Set<string>();
  /** When the plan began; nanoseconds since the start of the run. */
  #start = 0;
  readonly #turns: Turns;
  /** Injections that are not over yet, by fault. */
  readonly #injecting = new Map<string, Promise<void>>();
  readonly #moments: Moments;

  constructor(options: FaultControllerOptions) {
    this.#options = options;
    this.#disturbance = new Disturbance(options.cluster, options.own);
    this.#log = new FaultLog(options);
    this.#moments = new Moments(options.cluster, options.moments);
    this.#undisturbed = new UndisturbedClocks(options.clocks);
    this.#turns = takeTurns(options.oneByOne, options.cluster.nodes);
    hook(options.clocks, 'plannedMs', (node, time) => {
      const { offsetMs, driftedMs } = this.#disturbance.skewOf(node, time);
      return offsetMs + driftedMs;
    });
  }

  get records(): readonly FaultRecord[] {
    return this.#log.records;
  }

  get doubts(): readonly Doubt[] {
    return this.#log.doubts;
  }

  /**
   * Carries out the plan, from now on, until its end or the signal. What is still on then is left
   * to `healAll`.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { cluster, plan, nemesisOf } = this.#options;
    const { clock } = cluster;
    this.#start = clock.now();
    const needs = plan.flatMap((fault) => nemesisOf(fault.kind).needs(fault));
    if (needs.some(disturbsClocks)) await this.#undisturbed.read(cluster.nodes);
    const underway: Promise<void>[] = [];
    let hasFailed = false;
    for (const action of timeline(plan)) {
      await sleep(clock, action.at - (clock.now() - this.#start) / 1e6, signal);
      if (signal.aborted || hasFailed) break;
      const moment = this.#moments.before(action, signal);
      const acted =
        moment === null
          ? this.#turns.begin((turn) => this.#act(action, turn, null))
          : this.#actAt(moment, action);
      if (this.#turns.oneByOne && moment === null) await acted;
      acted.catch(() => {
        hasFailed = true;
      });
      underway.push(acted);
    }
    await Promise.allSettled(underway);
    await Promise.all(underway);
  }

  async #actAt(moment: Promise<NodeId | null>, action: Action): Promise<void> {
    const there = await moment;
    if (there !== null) await this.#turns.begin((turn) => this.#act(action, turn, there));
  }

  /** Ends every fault that is on. Safe to call at any time, more than once. */
  async healAll(): Promise<void> {
    const carried = [...this.#active.values()];
    const idsOf = (place: Nemesis['healed']): readonly string[] =>
      carried.filter(({ nemesis }) => nemesis.healed === place).map(({ fault }) => fault.id);
    // Nodes first: what is still on then can be measured on nodes that run.
    for (const id of idsOf('first')) {
      await this.#turns.begin(async (turn) => {
        const carried = this.#active.get(id);
        if (carried === undefined) return;
        await turn.step(carried.places, () => carried.measurement.force());
        await this.#heal(id, false, turn);
      });
    }
    const { clock } = this.#options.cluster;
    for (const id of [...idsOf(undefined), ...idsOf('last')]) {
      for (let looks = 1; this.#active.has(id); looks++) {
        if (looks > 1) await sleep(clock, LAST_LOOK_PAUSE_MS);
        await this.#turns.begin((turn) => this.#heal(id, looks < LAST_LOOKS, turn));
      }
    }
  }

  /**
   * A fault may have shown no effect by its planned end, because others held all its nodes down: it
   * stays on, and is looked at again whenever something else has been done.
   */
  async #act({ type, fault }: Action, turn: Turn, there: NodeId | null): Promise<void> {
    const { id } = fault;
    if (type === 'inject') {
      const injecting = this.#inject(fault, turn, there).finally(() => this.#injecting.delete(id));
      this.#injecting.set(id, injecting);
      await injecting;
    } else {
      await this.#injecting.get(id);
      await this.#heal(id, true, turn);
    }
    for (const other of [...this.#overdue]) if (other !== id) await this.#heal(other, true, turn);
  }

  /** The nodes that have lost nothing that they had synced. */
  undamaged(): readonly NodeId[] {
    return this.#disturbance.undamaged();
  }

  /** Brings this about besides the plan, without evidence, until it is told otherwise. */
  hold(asks: Asks): Promise<void> {
    this.#held = asks;
    return this.#turns.begin((turn) => turn.step(null, () => this.#apply(null)));
  }

  /** What the faults of the plan that are on ask for, but for one of them. */
  #asked(id: string | null = null): readonly Asks[] {
    return [...this.#active.values()].flatMap(({ fault, asks }) => (fault.id === id ? [] : [asks]));
  }

  #apply(places: Places): Promise<void> {
    return this.#disturbance.apply([...this.#asked(), this.#held], places);
  }

  async #inject(fault: PlannedFault, turn: Turn, there: NodeId | null): Promise<void> {
    const { nemesisOf, random, cluster } = this.#options;
    const nemesis = nemesisOf(fault.kind);
    const view = await this.#view(there);
    const fields = nemesis.resolve(fault, view, random.fork(fault.id));
    const resolved = { kind: fault.kind, ...fields, ...noteAt(fault, there, fields.note) };
    const beats = nemesis.rhythm?.(resolved)?.beats ?? [];
    const asks = [nemesis.asks(resolved), ...beats.map((beat) => beat.asks)];
    const deeds = nemesis.once?.(resolved) ?? [];
    const places = placesOf(asks, deeds);
    const hit = hitOf({ moment: fault.moment, asks, deeds, nodes: cluster.nodes, view });
    const parts = { fault, nemesis, resolved, places, hit };
    await turn.step(placesOfInjection(places), (here) => this.#carry(parts, here));
  }

  async #carry(
    parts: Pick<Carried, 'fault' | 'nemesis' | 'resolved' | 'hit' | 'places'>,
    here: Places,
  ): Promise<void> {
    const { fault, nemesis, resolved } = parts;
    const { cluster } = this.#options;
    // What this fault does may keep others from being measured: a clock cannot be read on a node
    // that is down.
    const hidden = [...this.#active.values()].filter(({ places }) => overlap(here, places));
    await Promise.all(hidden.map(({ measurement }) => measurement.look()));
    const collector = nemesis.evidence(resolved, this.#contextOf(fault.id));
    await collector.before();
    const injectedAt = cluster.clock.now();
    this.#log.injected(fault, resolved, injectedAt);
    const asks = nemesis.asks(resolved);
    const [disturbance, log] = [this.#disturbance, this.#log];
    const measurement = new Measurement({ collector, disturbance, log, ...parts });
    const carried: Carried = { measurement, injectedAt, asks, rhythm: null, ...parts };
    this.#active.set(fault.id, carried);
    this.#options.encounters.begin(fault.id, asks, nemesis.actors(resolved));
    try {
      await this.#apply(here);
      await this.#doOnce(carried);
      await collector.during();
    } catch (error) {
      this.#log.doubt(fault, `could not be carried out: ${messageOf(error)}`);
    }
    this.#startRhythm(carried);
  }

  async #doOnce({ nemesis, resolved }: Carried): Promise<void> {
    for (const { node, damage } of nemesis.once?.(resolved) ?? []) {
      await this.#disturbance.damage(node, damage);
    }
  }

  #startRhythm(carried: Carried): void {
    const { fault, nemesis, resolved, injectedAt } = carried;
    const rhythm = nemesis.rhythm?.(resolved) ?? null;
    if (rhythm === null || !this.#active.has(fault.id)) return;
    carried.rhythm = new AbortController();
    const { signal } = carried.rhythm;
    const change = async (asks: Asks, here: Places): Promise<void> => {
      if (signal.aborted) return;
      carried.asks = asks;
      this.#options.encounters.begin(fault.id, asks, []);
      await this.#apply(here);
      await carried.measurement.look();
    };
    const act = async (asks: Asks, turn: Turn): Promise<void> => {
      await turn.step(carried.places, (here) => change(asks, here));
      if (this.#overdue.has(fault.id)) await this.#heal(fault.id, true, turn);
    };
    const beat = (asks: Asks): Promise<void> =>
      this.#turns
        .begin((turn) => act(asks, turn))
        .catch((error) => this.#log.doubt(fault, messageOf(error)));
    const { clock } = this.#options.cluster;
    void keepRhythm(rhythm, { clock, since: injectedAt, signal, beat });
  }

  /** `there`: where a moment has just come, which does not wait for nodes to be asked. */
  async #view(there: NodeId | null): Promise<ClusterView> {
    const { cluster, survey } = this.#options;
    return {
      nodes: this.#disturbance.worthHitting(),
      running: this.#disturbance.running(),
      ...(await survey(there === null)),
      ...(there === null ? {} : { there }),
      zones: cluster.zones ?? {},
      clients: cluster.links?.clients() ?? [],
      spareDisks: cluster.disks?.spareDisks ?? [],
    };
  }

  /** What the collector of one fault works with. */
  #contextOf(id: string): EvidenceContext {
    const { cluster, capabilities, clocks, own } = this.#options;
    return {
      cluster,
      mechanism(need) {
        const capability = capabilities[need];
        return capability?.available === true ? capability.mechanism : 'none';
      },
      knowledge: {
        isOn: () => {
          const asks = this.#active.get(id)?.asks;
          return asks === undefined || (asks.clocks ?? []).length > 0;
        },
        undisturbedMs: (node) => this.#undisturbed.offsetMs(node),
        skewOf: (node, time) => this.#disturbance.skewOf(node, time),
        measure: (node) => clocks.measure(node),
        outcomeOf: (ask) => own.outcomeOf(ask),
        isCut: (link) => isStopped(link, this.#asked(), 'cut'),
        isStopped: (link) => isStopped(link, this.#asked(id), 'cut', 'clogged'),
        isLossy: (link) => isLossy(link, this.#asked(id)),
      },
    };
  }

  /**
   * Whether a node's exit is what a fault of its disk calls for; then it is started again after a
   * while.
   */
  excuses({ node, reason }: NodeExit): boolean {
    this.#disturbance.noteCrash(node);
    if (!this.#disturbance.mayCrash(node, reason)) return false;
    void sleep(this.#options.cluster.clock, REVIVE_PAUSE_MS)
      .then(() =>
        this.#turns.begin((turn) =>
          turn.step(new Set<Place>([`node ${node}`]), () => this.#disturbance.revive(node)),
        ),
      )
      .catch((error) => {
        const text = `${node} could not be started again: ${messageOf(error)}`;
        this.#log.doubts.push({ code: 'no-recovery', text });
      });
    return true;
  }

  /** Ends one fault; a patient call leaves it on where nothing shows yet that it took effect. */
  async #heal(id: string, patient: boolean, turn: Turn): Promise<void> {
    const carried = this.#active.get(id);
    if (carried === undefined) return;
    await turn.step(carried.places, (here, free) => this.#end(carried, patient, here, free));
  }

  async #end(carried: Carried, patient: boolean, here: Places, free: Free): Promise<void> {
    const { fault, measurement, injectedAt, resolved, hit } = carried;
    const { id } = fault;
    // Somebody else may have been there first.
    if (!this.#active.has(id)) return;
    const concluded = await measurement.conclude();
    if (!concluded.effective && patient && !measurement.endTells()) {
      this.#overdue.add(id);
      return;
    }
    carried.rhythm?.abort(OVER);
    this.#overdue.delete(id);
    this.#active.delete(id);
    try {
      await this.#undo(here, free);
    } catch (error) {
      this.#log.doubt(fault, `could not be healed: ${messageOf(error)}`);
    }
    const healedAt = this.#options.cluster.clock.now();
    const operationsMet = this.#options.encounters.end(id);
    const evidence = await measurement.withAftermath(concluded);
    const at = fault.moment === undefined ? this.#start + fault.at * 1e6 : injectedAt;
    const planned = { at, until: this.#start + fault.until * 1e6 };
    const when = { injectedAt, healedAt, planned };
    this.#log.healed({ id, kind: fault.kind, ...when, operationsMet, hit, resolved, evidence });
  }

  /** Other faults may hit a node as soon as it is back, however long its companions take. */
  async #undo(here: Places, free: Free): Promise<void> {
    const nodes = [...(here ?? [])].filter((place) => place.startsWith('node '));
    if (nodes.length < 2) return this.#apply(here);
    const others = [...(here ?? [])].filter((place) => !nodes.includes(place));
    await this.#apply(new Set(others));
    const back = nodes.map(async (node) => {
      await this.#apply(new Set([node]));
      free(node);
    });
    await Promise.allSettled(back);
    await Promise.all(back);
  }
}
