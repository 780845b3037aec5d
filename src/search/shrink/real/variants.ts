// The smaller specs that shrinking tries on real clusters.

import { nemesisOf, pointOf, scenarioOf } from '../../../../nemeses/index.ts';
import { LONE_FAULTS, scenarioNamed } from '../../../../nemeses/scenario/catalog.ts';
import { faultsIn } from '../../../../nemeses/scenario/step-faults.ts';
import { joinName, splitName } from '../../../../nemeses/scenario/targets.ts';
import { TIMER_MS_MAX } from '../../../base/clock.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { repeatedId, repetitionOf } from '../../../faults/plan/repetition.ts';
import { triggerFaults } from '../../../faults/vocabulary/scenario.ts';
import type { RunSpec } from '../../../run/types.ts';
import type { FaultPlan, PlannedFault } from '../../../runtime/faults.ts';

/** The load before the first fault and after the last. It exceeds an operation's default timeout. */
const MARGIN_MS = 3_000;
/** Enough for a usual election between two faults. A slower recovery in the stored run replaces it. */
const GAP_MS = 5_000;
/** About a thousand operations at the default rate. It also limits the wait for the first fault. */
const CALM_MS = 10_000;

/** False if the faults wait for events, so that their times are only limits. */
export function isTimed({ plan }: Pick<RunSpec, 'plan'>): boolean {
  return !plan?.some((fault) => scenarioOf(fault) ?? pointOf(fault));
}

/** Counts each fault of a scenario. */
export function injectionsOf({ plan }: RunSpec): number {
  return (plan ?? []).reduce((sum, fault) => {
    const scenario = scenarioOf(fault);
    return sum + (scenario ? faultsIn(scenario).length : 1);
  }, 0);
}

/** Aims a fault that hit one node at that node's role, because each cluster elects another leader. */
export function byRole(fault: PlannedFault, role: 'leader' | 'follower' | undefined): PlannedFault {
  const { targets, kind } = fault;
  if (role === undefined) return fault;
  if (targets === undefined)
    return role === 'leader' ? { ...fault, ...nemesisOf(kind).failover } : fault;
  const isArbitrary = ['one', 'minority', 'nodes'].includes(targets.select);
  return isArbitrary ? { ...fault, targets: { select: role } } : fault;
}

/** Builds specs with some of the faults of a stored run, and without the idle time between them. */
export class Excerpts {
  readonly #spec: RunSpec;
  readonly #leadMs: number;
  readonly #gapMs: number;

  constructor(spec: RunSpec, records: readonly FaultRecord[]) {
    this.#spec = spec;
    // The first fault of a generated plan waited until every node served.
    this.#leadMs = Math.max(MARGIN_MS, Math.min(CALM_MS, spec.plan?.[0]?.at ?? 0));
    this.#gapMs = records.reduce(
      (longest, { recovery }) =>
        recovery?.outcome === 'recovered'
          ? Math.max(longest, Math.ceil(recovery.afterMs))
          : longest,
      GAP_MS,
    );
  }

  /** Each fault keeps its length and its overlap with the others. */
  of(faults: FaultPlan): RunSpec {
    const spec = this.#spec;
    if (!isTimed({ plan: faults })) return { ...spec, plan: faults };
    let [skippedMs, endMs] = [0, 0];
    const plan = faults.map((fault, index) => {
      const latestMs = index === 0 ? this.#leadMs : endMs + this.#gapMs;
      skippedMs = Math.max(skippedMs, fault.at - latestMs);
      endMs = Math.max(endMs, fault.until - skippedMs);
      return { ...fault, at: fault.at - skippedMs, until: fault.until - skippedMs };
    });
    const neededMs = plan.length === 0 ? CALM_MS : wholeSeconds(endMs + MARGIN_MS);
    return { ...spec, plan, timeLimitMs: Math.max(endMs, Math.min(spec.timeLimitMs, neededMs)) };
  }

  /**
   * A single fault, later and twice as long: another cluster may be slower to settle and to fail
   * over. Empty unless the result is still shorter than the stored run.
   */
  withSlack(spec: RunSpec): readonly RunSpec[] {
    const [fault, ...others] = spec.plan ?? [];
    if (fault === undefined || others.length > 0 || !isTimed(spec)) return [];
    const at = fault.at + GAP_MS;
    const until = at + 2 * (fault.until - fault.at);
    const timeLimitMs = wholeSeconds(until + MARGIN_MS);
    return timeLimitMs < this.#spec.timeLimitMs
      ? [{ ...spec, plan: [{ ...fault, at, until }], timeLimitMs }]
      : [];
  }

  /** The faults of a plan so many times on one cluster. Empty if it has none that can be repeated. */
  repeated(plan: FaultPlan, times: number): readonly RunSpec[] {
    const { trigger } = repetitionOf(plan);
    const [first] = trigger;
    if (first === undefined || trigger.some(pointOf)) return [];
    const turns = (copy: (fault: PlannedFault, turn: number) => PlannedFault): FaultPlan =>
      Array.from({ length: times }, (_, turn) =>
        trigger.map((fault) => ({ ...copy(fault, turn), id: repeatedId(fault, turn) })),
      ).flat();
    if (!isTimed({ plan })) {
      const timeLimitMs = Math.min(TIMER_MS_MAX, this.#spec.timeLimitMs * times);
      const scenarios = turns(({ mayMiss: _, ...fault }) => ({
        ...{ ...fault, at: first.at, until: timeLimitMs },
        // An event need not occur in every turn, but a single scenario must not pass without it.
        ...(times > 1 && scenarioOf(fault)?.trigger && { mayMiss: true }),
      }));
      return [{ ...this.#spec, plan: scenarios, timeLimitMs }];
    }
    const periodMs = Math.max(...trigger.map(({ until }) => until)) - first.at + this.#gapMs;
    const spec = this.of(
      turns((fault, turn) => ({
        ...fault,
        at: fault.at + turn * periodMs,
        until: fault.until + turn * periodMs,
      })),
    );
    // The stored time limit may end with the last fault, before the load has shown its effect.
    const endMs = Math.max(...(spec.plan ?? []).map(({ until }) => until));
    return [{ ...spec, timeLimitMs: wholeSeconds(endMs + MARGIN_MS) }];
  }
}

/** The plan without each half, then without each quarter, and so on down to single faults. */
export function* withFewerFaults(plan: FaultPlan): Generator<readonly FaultPlan[]> {
  for (let size = plan.length; size > 1;) {
    size = Math.ceil(size / 2);
    const length = Math.ceil(plan.length / size);
    yield Array.from({ length }, (_, piece) => plan.toSpliced(piece * size, size)).reverse();
  }
  if (plan.length > 0) yield [[]];
}

/** Each fault of a sweep's scenario alone, on a follower and on the leader, as a sweep tries them. */
export function withLoneFault(spec: RunSpec): readonly RunSpec[] {
  const [fault, ...others] = spec.plan ?? [];
  const params = fault && scenarioOf(fault);
  if (!fault || !params?.name || others.length > 0 || (params.trigger ?? params.race)) return [];
  const faults = faultsIn(params);
  if (faults.length < 2) return [];
  const { target } = splitName(params.name);
  const { churnMs: _, ...kept } = params;
  return triggerFaults
    .filter((kind) => faults.includes(kind))
    .flatMap((kind) => Object.values(LONE_FAULTS[kind]))
    .flatMap((name) => scenarioNamed(name) ?? [])
    .map(({ name, steps }) => ({
      ...spec,
      plan: [{ ...fault, params: { ...kept, name: joinName(name, target), steps } }],
    }));
}

export function withFewerSteps(spec: RunSpec): readonly RunSpec[] {
  const plan = spec.plan ?? [];
  return plan.flatMap((fault, index) =>
    ((scenarioOf(fault) && nemesisOf(fault.kind).narrower?.(fault)) ?? []).map((fields) => ({
      ...spec,
      plan: plan.with(index, { ...fault, ...fields }),
    })),
  );
}

/** Each node keeps a client, because otherwise a run no longer checks that every node serves. */
export function withLessLoad(spec: RunSpec): readonly RunSpec[] {
  const concurrency = Math.min(spec.concurrency, Math.max(2, spec.nodes));
  return [
    { ...spec, concurrency, keys: 1 },
    { ...spec, keys: 1 },
    { ...spec, concurrency },
  ];
}

function wholeSeconds(ms: number): number {
  return Math.ceil(ms / 1_000) * 1_000;
}
