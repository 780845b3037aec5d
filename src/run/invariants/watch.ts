// Holds a system to its invariants while a run goes on. The run is not ended by a violation:
// clients may come to see it too. What was found is the result of `inside`, beside the checkers'.

import type { Anomaly, CheckResult } from '../../../checkers/checker.ts';
import { messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import type { RunResults } from '../../results/run.ts';
import type { ClusterSpec, NodeExit } from '../../runtime/types.ts';
import {
  type FollowLife,
  INSIDE,
  type InsideDetails,
  type InspectedNode,
  type LookInside,
  type Objection,
  type WatchLife,
} from '../../system/invariant.ts';
import type { Duty, Invariant, LookAtFiles, LookAtStatuses, System } from '../../system/system.ts';
import type { RunSpec } from '../types.ts';

/** One invariant during one run. */
interface Watched<Watch> {
  readonly invariant: Invariant;
  readonly watch: Watch;
  /** It has objected, or failed. */
  isOver: boolean;
  hasLooked: boolean;
}

/** Invariants that follow a life together. */
interface Group {
  readonly hasHappened: (() => boolean) | null;
  readonly looks: { readonly watched: Watched<WatchLife>; readonly look: LookInside }[];
}

/** Only the simulator lets one look into nodes; elsewhere there is what they say. */
export function watchInvariants(spec: RunSpec, { invariants = [] }: System): InvariantWatch {
  const watched = spec.invariants === false ? [] : invariants;
  return new InvariantWatch(watched, spec.runtime === 'sim', spec.options);
}

/** When the first invariant was broken, in nanoseconds since the start; null where none was. */
export function firstBrokenInside({ checkers }: Pick<RunResults, 'checkers'>): number | null {
  const inside = checkers[INSIDE];
  const first = inside?.verdict === 'invalid' ? inside.anomalies[0] : undefined;
  return first === undefined ? null : (first.details as InsideDetails).time;
}

export class InvariantWatch {
  readonly #ofStates: Watched<WatchLife>[] = [];
  readonly #ofStatuses: Watched<LookAtStatuses>[] = [];
  readonly #ofExits: Watched<NonNullable<Invariant['ofExits']>>[] = [];
  readonly #ofFiles: Watched<LookAtFiles>[] = [];
  readonly #duties: Watched<Duty>[] = [];
  readonly #options: JsonObject;
  readonly #anomalies: Anomaly[] = [];
  readonly #failures: string[] = [];

  /**
   * `seesStates`: whether the runtime lets one look into its nodes; `options`: the system's own
   * settings for this run.
   */
  constructor(invariants: readonly Invariant[], seesStates: boolean, options: JsonObject = {}) {
    this.#options = options;
    for (const invariant of invariants) {
      const { ofStates, ofStatuses, ofExits, ofFiles, duty } = invariant;
      if (!seesStates && ofFiles !== undefined) {
        this.#ofFiles.push({ invariant, watch: ofFiles, isOver: false, hasLooked: false });
      }
      // That no node stops is what it is to see.
      if (ofExits !== undefined) {
        this.#ofExits.push({ invariant, watch: ofExits, isOver: false, hasLooked: true });
      }
      if (duty !== undefined) {
        this.#duties.push({ invariant, watch: duty, isOver: false, hasLooked: false });
      }
      this.#guard(invariant, () => {
        if (seesStates && ofStates !== undefined) {
          this.#ofStates.push({ invariant, watch: ofStates(), isOver: false, hasLooked: false });
        } else if (ofStatuses !== undefined) {
          this.#ofStatuses.push({
            invariant,
            watch: ofStatuses(),
            isOver: false,
            hasLooked: false,
          });
        }
      });
    }
  }

  /** Runs code of an invariant, which may fail without the run. */
  #guard(invariant: Invariant, action: () => void): void {
    try {
      action();
    } catch (error) {
      this.#fail([invariant], error);
    }
  }

  #fail(invariants: readonly Invariant[], error: unknown): void {
    const names = invariants.map(({ name }) => name).join(', ');
    this.#failures.push(`invariant ${names} crashed: ${messageOf(error)}`);
  }

  /** What the cluster is to tell. */
  get listener(): Pick<ClusterSpec, 'inspect'> {
    return this.#ofStates.length === 0 ? {} : { inspect: (node) => this.#begin(node) };
  }

  /** A node begins a life. */
  #begin(node: InspectedNode): (time: number) => void {
    const groups = new Map<FollowLife | undefined, Group>();
    for (const watched of this.#ofStates) {
      const { invariant } = watched;
      const { follow } = invariant;
      this.#guard(invariant, () => {
        const look = watched.watch(node);
        if (look === null) return;
        const group = groups.get(follow) ?? { hasHappened: follow?.(node) ?? null, looks: [] };
        groups.set(follow, group);
        group.looks.push({ watched, look });
      });
    }
    const all = [...groups.values()];
    return (time) => {
      for (let at = 0; at < all.length; at++) {
        const group = all[at] as Group;
        if (this.#hasHappened(group)) this.#lookAll(group, time);
      }
    };
  }

  #lookAll({ looks }: Group, time: number): void {
    for (let at = 0; at < looks.length; at++) {
      const { watched, look } = looks[at] as Group['looks'][number];
      if (!watched.isOver) this.#look(watched, look, time);
    }
  }

  #hasHappened({ hasHappened, looks }: Group): boolean {
    if (hasHappened === null || looks.length === 0) return looks.length > 0;
    try {
      return hasHappened();
    } catch (error) {
      const watched = looks.splice(0).map((each) => each.watched.invariant);
      this.#fail(watched, error);
      return false;
    }
  }

  /** Nodes were asked how they are; `time` in nanoseconds since the start of the run. */
  polled(statuses: Statuses, time: number): void {
    for (const watched of this.#ofStatuses) {
      if (!watched.isOver) this.#look(watched, () => watched.watch(statuses), time);
    }
  }

  /** The names of the files that somebody wants to see in the end. */
  get filesWanted(): readonly string[] {
    return [...new Set(this.#ofFiles.map(({ watch }) => watch.name))];
  }

  /** The nodes have left these files of one name, and had said this last. */
  left(name: string, files: ReadonlyMap<NodeId, string>, statuses: Statuses, time: number): void {
    for (const watched of this.#ofFiles) {
      const { invariant, watch } = watched;
      const isBroken = this.#anomalies.some(({ kind }) => kind === invariant.name);
      if (watch.name !== name || files.size === 0 || isBroken) continue;
      this.#look(watched, () => watch.look(files, statuses), time);
    }
  }

  /** A node has stopped, and no fault called for it. */
  exited(exit: NodeExit, time: number): void {
    if (exit.isDamaged === true) return;
    for (const watched of this.#ofExits) {
      if (!watched.isOver) this.#look(watched, () => watched.watch(exit), time);
    }
  }

  /**
   * Nodes were asked how they are, since `start` in peace; what is not done in its time is a
   * violation. Times in nanoseconds since the start of the run.
   */
  areDutiesDone(statuses: Statuses, start: number, time: number): boolean {
    for (const watched of this.#duties) {
      if (watched.isOver) continue;
      const { withinMs, undone } = watched.watch;
      this.#look(
        watched,
        () => {
          const objection = undone(statuses);
          watched.isOver = objection === null;
          return time - start < withinMs(this.#options) * 1e6 ? null : objection;
        },
        time,
      );
    }
    return this.#duties.every(({ isOver }) => isOver);
  }

  #look(watched: Watched<unknown>, look: LookInside, time: number): void {
    watched.hasLooked = true;
    try {
      const objection = look(time);
      if (objection === null) return;
      this.#object(watched.invariant, objection, time);
    } catch (error) {
      this.#fail([watched.invariant], error);
    }
    watched.isOver = true;
  }

  #object({ name, promise, source }: Invariant, objection: Objection, time: number): void {
    const { summary, nodes, values = {} } = objection;
    const details: InsideDetails = { promise, source: source ?? null, time, nodes, values };
    this.#anomalies.push({ kind: name, summary, ops: [], details });
  }

  /** Whether each had anything to look at, by name. */
  get reached(): Readonly<Record<string, boolean>> {
    const all = [this.#ofStates, this.#ofStatuses, this.#ofExits, this.#ofFiles, this.#duties];
    const reached: Record<string, boolean> = {};
    for (const { invariant, hasLooked } of all.flat()) reached[invariant.name] ||= hasLooked;
    return reached;
  }

  /** Null where there was nothing to watch. */
  get result(): CheckResult | null {
    const invariants = Object.keys(this.reached).length;
    if (invariants + this.#failures.length === 0) return null;
    const statistics = { invariants };
    const anomalies = this.#anomalies;
    if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
    const [reason] = this.#failures;
    if (reason !== undefined) return { verdict: 'unknown', reason, statistics };
    return { verdict: 'valid', statistics };
  }
}
