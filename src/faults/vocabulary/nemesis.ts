// What a kind of fault is: one record, which holds all that knows the kind. Plans, controller,
// evidence, search, reports and docs read the record, so that adding a kind is a record and a line
// in the registry.

import { assert } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { Evidence, FaultFields } from '../../runtime/faults.ts';
import type { Ability, DiskTolerance, ExtraAbility } from '../../runtime/types.ts';
import type { Asks, Deed, Rhythm } from './asks.ts';
import type { ClusterView } from './cluster-view.ts';
import type { EvidenceCollector, EvidenceContext, EvidenceRule, FileEvidence } from './evidence.ts';
import type { PointParams } from './point.ts';
import type { Procedure } from './procedure.ts';
import type { ScenarioParams } from './scenario.ts';
import type { Script } from './script.ts';

/** When one fault of a family is on. Milliseconds after the start of the main phase. */
export interface FaultWindow {
  readonly at: number;
  readonly until: number;
}

export interface ClosingTurn<Fields> {
  readonly durationMs: number;
  /** It begins this long before the previous turn ends. Default: after a recovery from that. */
  readonly overlapMs?: number;
  readonly fields: Fields;
}

/** One thing that is wrong with a fault of a plan. */
export interface FieldProblem {
  /** Below the fault: `params/widthMs`. */
  readonly field: string;
  /** What is wrong, after the field: `must be less than periodMs (500)`. */
  readonly message: string;
}

/** What the runtime must be able to do. */
export type Need = Ability | ExtraAbility;

export type HealingOrder = 'first' | 'last' | undefined;

/** A colour of the report, as CSS has it. */
export interface FaultColor {
  readonly light: string;
  readonly dark: string;
}

/**
 * `Fields`: the fields of a planned fault that are the kind's own. `Resolved`: what they come down
 * to; plain JSON.
 */
export interface NemesisRecord<Fields extends FaultFields, Resolved extends object> {
  /** The kind: lower-case words joined by hyphens. */
  readonly name: string;
  /** The kind of its faults, where several nemeses have faults of one kind. Default: `name`. */
  readonly kind?: string;
  /** One line. */
  readonly summary: string;
  /** Fewer nodes have nothing that it could disturb. Default: 1. */
  readonly nodesMin?: number;
  /** It is for nodes that are in zones. */
  readonly needsZones?: true;
  /** It acts on changes of role, so a hunt leaves it out for servers that declare no roles. */
  readonly needsRoles?: true;
  /** It is for nodes that are real servers. */
  readonly needsServers?: true;
  /** It is for pods, so it is not reported as unavailable for other nodes. */
  readonly needsPods?: true;
  /** Among an application's defaults, it is left out unless the rehearsal shows HTTP between services. */
  readonly needsHttpCalls?: true;
  /** It is never a default of searches, so that existing seeds keep their plans. */
  readonly onRequestOnly?: true;
  /** Among a system's default nemeses, it is left out unless it is known to be available. */
  readonly isOptionalDefault?: true;
  /** For a nemesis that is no default: its weight in a hunt (src/search/hunt-sampling.ts). */
  readonly huntWeight?: number;
  /** Milder nemeses that it includes. A system that excludes one of them excludes this one too. */
  readonly includes?: string | readonly string[];
  /** Generated faults of this kind may miss (`Evidence.missed`), but not all of those in a run. */
  readonly mustHitOnce?: true;
  /** A miss is not a matter of chance, so only a fault with `mayMiss` in a written plan may miss. */
  readonly mustHitIfGenerated?: true;
  /** It stops and starts its targets, and works on every node; see plan/rotate-targets.ts. */
  readonly restartsAnyNode?: true;
  /** How long one of its faults lasts: drawn between these, milliseconds. */
  readonly durationMs: { readonly minimum: number; readonly maximum: number };
  /**
   * The shortest that a search may draw, where it shows at once: shorter than a client waits for an
   * answer. Absent: as above.
   */
  readonly briefMs?: number;

  /** Draws the disturbance for one window; `tolerance` is what the system says of damaged disks. */
  draw(
    random: Random,
    nodes: readonly NodeId[],
    tolerance: DiskTolerance,
    stubs?: readonly NodeId[],
  ): Fields;
  /** If faults take turns, this generates every second fault of the nemesis, instead of `draw`. */
  drawAlternate?(random: Random): Fields;
  /** The last faults of an application's generated plan. A later restart could hide their damage. */
  readonly closing?: readonly ClosingTurn<Fields>[];
  /** A fault that deposes the leader while clients can still reach it; see plan/opening.ts. */
  readonly failover?: Fields;
  /** Replaces `draw` for a system whose connections cannot pass through the relay. */
  readonly drawWithoutRelay?: (random: Random) => Fields;
  /** A fault that stops the leader. A rehearsal uses it if no nemesis has a `failover`. */
  readonly stopsLeader?: Fields;
  /** A fault that restarts all nodes. It follows the rehearsal. */
  readonly restartsAll?: Fields;
  /** JSON Schemas of its own fields, by name. All are required, except `optionalFields`. */
  readonly schema: JsonObject;
  readonly optionalFields?: readonly string[];
  /** What a schema cannot say. Targets are judged for all kinds alike. */
  problems?(
    fields: Fields,
    nodes: readonly NodeId[],
    stubs?: readonly NodeId[],
  ): readonly FieldProblem[];
  /** What a system of so many nodes, with this tolerance, must not be asked to bear. */
  unbearable?(
    fields: Fields,
    nodes: readonly NodeId[],
    tolerance: DiskTolerance,
  ): readonly FieldProblem[];
  /**
   * Where its fields hold targets besides `targets`, each a path below the fault: `params/peers`.
   */
  readonly furtherTargets?: readonly string[];
  /** Whether a target of the system's own may stand for clients. Default: no. */
  readonly hitsClients?: boolean;

  /** What the runtime must be able to do to carry it out. */
  needs(fields: Fields): readonly Need[];
  /**
   * From what was planned to what exactly is to be done, at the moment of injection. The same
   * cluster and the same draws give the same result. `note` says, in a few words, what could not be
   * done as planned and what was done instead.
   */
  resolve(
    fields: Fields & FaultWindow,
    view: ClusterView,
    random: Random,
  ): Resolved & { readonly note?: string };
  /** JSON Schemas of the fields of what it comes down to, by name. All of them are required. */
  readonly resolvedSchema: JsonObject;
  /** The same for the fields that a record may lack. */
  readonly optionalResolvedSchema?: JsonObject;
  /** The nodes without which it can show no effect: for links those that send. */
  actors(resolved: Resolved): readonly NodeId[];
  /** The HTTP error statuses that it sends after the callee did the work. */
  lateStatuses?(resolved: Resolved): readonly number[];

  /** What it asks of the cluster from its injection on. */
  asks(resolved: Resolved): Asks;
  /** What it then changes by itself. Default: nothing. */
  rhythm?(resolved: Resolved): Rhythm | null;
  /** Changes the desired state in reaction to the system, in place of a `rhythm`. */
  readonly script?: Script<Resolved>;
  /** What is done once, after the injection. Default: nothing. */
  once?(resolved: Resolved): readonly Deed[];
  /**
   * Its position when all faults are healed at the end. `first`: it stops nodes, and other faults
   * can be measured only on running nodes. `last`: it takes effect once nodes can reach each other
   * again. Default: in between.
   */
  readonly healed?: HealingOrder | ((fields: Fields) => HealingOrder);

  /** Carries the fault out in steps, in place of `asks` and `evidence`; see `defineProcedure`. */
  readonly procedure?: Procedure<Fields, Resolved>;

  /** Its faults are injected when the system reaches a point, instead of at a time. */
  atPoint?(fields: Fields): PointParams;
  /** The functions in which it holds threads, so that another fault can trigger there. */
  delayedFunctions?(fields: Fields): readonly string[];
  /** Its faults are sequences of other faults. */
  asScenario?(fields: Fields): ScenarioParams;

  /** What measures it. */
  evidence(resolved: Resolved, context: EvidenceContext): EvidenceCollector;
  /** Storage faults only: reads stored evidence. Empty unless the targets were servers. */
  filesIn?(evidence: Evidence): readonly FileEvidence[];
  /** What counts as evidence, for people. */
  readonly evidenceRules: readonly EvidenceRule[];
  /** What it came down to, in words that follow the name of the kind: `n1 n2`. */
  text(resolved: Resolved): string;
  /** Its colour in reports. Default: that of all kinds that have none of their own. */
  readonly color?: FaultColor;

  /**
   * The same fault, aimed at what it hit. Default: its targets are drawn again, from the stream of
   * its own.
   */
  aimed?(fields: Fields, resolved: Resolved): Fields;
  /**
   * It on less, the most promising first. Default: one less of the nodes that are named as its
   * targets.
   */
  narrower?(fields: Fields): readonly Fields[];
  /**
   * It among the nodes that stay, by their new names; null where it hit none. Default: by its
   * targets.
   */
  among?(fields: Fields, names: ReadonlyMap<NodeId, NodeId>): Fields | null;
}

/** A kind of fault, to those who know no kind. */
export type Nemesis = NemesisRecord<FaultFields, object>;

/** Ties the types of a kind's fields to what is made of them, then forgets them. */
export function defineNemesis<Fields extends FaultFields, Resolved extends object>(
  record: NemesisRecord<Fields, Resolved>,
): Nemesis {
  return record as unknown as Nemesis;
}

export function healingOrderOf({ healed }: Nemesis, fields: FaultFields): HealingOrder {
  return typeof healed === 'function' ? healed(fields) : healed;
}

/** A procedure has no fixed desired state, and returns its own evidence. */
export function defineProcedure<Fields extends FaultFields, Resolved extends object>(
  record: Omit<NemesisRecord<Fields, Resolved>, 'asks' | 'evidence'> & {
    readonly procedure: Procedure<Fields, Resolved>;
  },
): Nemesis {
  return defineNemesis<Fields, Resolved>({
    onRequestOnly: true,
    mustHitOnce: true,
    asks: () => ({}),
    evidence() {
      assert(false, 'a procedure has no evidence collector');
    },
    ...record,
  });
}

/** What may happen to the disks of a system that says nothing of them. */
export const NO_TOLERANCE: DiskTolerance = { damaged: 'none', forgotten: 'none' };

/** The fields of most kinds: whom it hits. */
export interface Targeted {
  readonly targets: NonNullable<FaultFields['targets']>;
}
