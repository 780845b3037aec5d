// What a plan of the right shape can still be wrong in.

import { nemeses, nemesisOf, OWN, pointOf, scenarioOf } from '../../../nemeses/index.ts';
import { transfersIn } from '../../../nemeses/scenario/step-faults.ts';
import type { NodeId } from '../../node/types.ts';
import { isFunctionNamed } from '../../runtime/abilities/function-names.ts';
import type { FaultPlan, PlannedFault, Target } from '../../runtime/faults.ts';
import type { DiskTolerance } from '../../runtime/types.ts';
import type { FieldProblem, Nemesis } from '../vocabulary/nemesis.ts';
import { enteredFunction, eventNamed } from '../vocabulary/node-event.ts';
import { splitEvent } from '../vocabulary/scenario.ts';

const EVENTS = ['sends TYPE', 'logs TEXT', 'syncs', 'enters FUNCTION'];

/** One thing that is wrong with a plan. */
export interface PlanProblem {
  /** JSON pointer into the plan: `/3/until`. */
  readonly path: string;
  /** What is wrong, after the path: `must be after at (500)`. */
  readonly message: string;
}

export interface PlanLimits {
  readonly nodes: readonly NodeId[];
  readonly stubs?: readonly NodeId[];
  /** Length of the main phase. */
  readonly timeLimitMs: number;
  /** The roles of the system; not checked where absent. */
  readonly roles?: readonly string[];
  /** The targets of the system's own: name, and what it stands for. */
  readonly named?: readonly { readonly name: string; readonly kind: 'nodes' | 'clients' }[];
  /** The moments of the system; not checked where absent. */
  readonly moments?: readonly string[];
  /** What the system's own definition can do to its nodes; not checked where absent. */
  readonly own?: readonly string[];
  /** The operations that a race can run; not checked where absent. */
  readonly operations?: readonly string[];
}

/**
 * Everything that is wrong with a plan for this cluster and time limit, in order; empty where it
 * can be run.
 */
export function planProblems(plan: FaultPlan, limits: PlanLimits): readonly PlanProblem[] {
  const ids = new Set<string>();
  const hasPoints = plan.some((fault) => pointOf(fault) !== undefined);
  const hasScenarios = plan.some(scenarioOf);
  let before = 0;
  return plan.flatMap((fault, index) => {
    const problems: FieldProblem[] = [];
    const complain = (field: string, message: string): void => {
      problems.push({ field, message });
    };
    if (ids.has(fault.id)) complain('id', `is used twice: ${fault.id}`);
    ids.add(fault.id);
    if (fault.at < before) complain('at', `is earlier than the previous fault (${before})`);
    before = fault.at;
    if (fault.until <= fault.at) complain('until', `must be after at (${fault.at})`);
    if (fault.until > limits.timeLimitMs) {
      complain('until', `is after the end of the run (${limits.timeLimitMs} ms)`);
    }
    const wrongMoment = momentProblem(fault, plan, limits);
    if (wrongMoment !== null) complain('moment', wrongMoment);
    const lengthMs = fault.until - fault.at;
    if (lengthMs > 0 && (fault.endsWhen?.marginMs ?? 0) >= lengthMs) {
      complain('endsWhen/marginMs', `must be less than until - at (${lengthMs})`);
    }
    const stranger = fault.endsWhen?.nodes?.find((node) => !limits.nodes.includes(node));
    if (stranger !== undefined) complain('endsWhen/nodes', `names an unknown node: ${stranger}`);
    if (fault.endsWhen?.condition === 'new-leader' && limits.roles?.length === 0) {
      complain('endsWhen/condition', 'is new-leader, but the system declares no roles');
    }
    if (pointOf(fault) === undefined && hasPoints) {
      complain('kind', 'cannot be combined with faults at points, which replace the regular load');
    }
    if (hasScenarios) problems.push(...scenarioProblems(fault, limits));
    const nemesis = nemesisOf(fault.kind);
    const { nodesMin = 1 } = nemesis;
    // Clients and stubs can be the other end of a link.
    const otherEnds = (limits.stubs?.length ?? 0) + Number(targetsClients(fault.targets, limits));
    if (limits.nodes.length + otherEnds < nodesMin) {
      complain('kind', `needs at least ${nodesMin} nodes: ${fault.kind}`);
    }
    problems.push(...(nemesis.problems?.(fault, limits.nodes, limits.stubs) ?? []));
    problems.push(...targetProblems(fault, nemesis, limits));
    const { name = '' } = (fault.params ?? {}) as { readonly name?: string };
    if (fault.kind === OWN && limits.own?.includes(name) === false) {
      complain('params/name', `names an unknown fault: ${name} (${validValues(limits.own)})`);
    }
    return problems.map((problem) => pointed(index, problem));
  });
}

/** Faults of a plan that this system, on these nodes, must not be asked to bear. */
export function unbearableFaults(
  plan: FaultPlan,
  nodes: readonly NodeId[],
  tolerance: DiskTolerance,
): readonly PlanProblem[] {
  return plan.flatMap((fault, index) => {
    const problems = nemesisOf(fault.kind).unbearable?.(fault, nodes, tolerance) ?? [];
    return problems.map((problem) => pointed(index, problem));
  });
}

function momentProblem(
  fault: PlannedFault,
  plan: FaultPlan,
  { moments }: PlanLimits,
): string | null {
  const { moment, at, until } = fault;
  if (moment === undefined || eventNamed(moment) || moments?.includes(moment) !== false)
    return null;
  const entered = enteredFunction(moment);
  if (entered === undefined)
    return `is unknown: ${moment} (${validValues([...moments, ...EVENTS])})`;
  const isDelayed = plan
    .filter((other) => other !== fault && other.at < until && at < other.until)
    .flatMap((other) => nemesisOf(other.kind).delayedFunctions?.(other) ?? [])
    .some((name) => isFunctionNamed(name, entered));
  return isDelayed
    ? null
    : `needs a delay-functions fault that lists ${entered}, between ${at} and ${until} ms`;
}

function scenarioProblems(
  fault: PlannedFault,
  { moments, operations }: PlanLimits,
): readonly FieldProblem[] {
  const params = scenarioOf(fault);
  if (params === undefined)
    return [{ field: 'kind', message: 'cannot be combined with scenarios; make it a step' }];
  const unsupported = ['moment', 'endsWhen']
    .filter((field) => field in fault)
    .map((field) => ({ field, message: 'does not apply to a scenario; use its steps or trigger' }));
  const named = [
    ['params/race/operation', params.race?.operation] as const,
    ...[...new Set(transfersIn(params))].map((name) => ['params/steps', name] as const),
  ];
  for (const [field, operation] of named) {
    if (operation === undefined || operations?.includes(operation) !== false) continue;
    const message = `is neither a maintenance command nor a custom nemesis without heal: ${operation} (${validValues(operations)})`;
    unsupported.push({
      field,
      message: field === 'params/steps' ? `has a transfer that ${message}` : message,
    });
  }
  const [source, name] = splitEvent(params.trigger?.event ?? '');
  if (source !== 'moment' || moments?.includes(name) !== false) return unsupported;
  const message = `names an unknown moment: ${name} (${validValues(moments)})`;
  return [...unsupported, { field: 'params/trigger/event', message }];
}

function pointed(index: number, { field, message }: FieldProblem): PlanProblem {
  return { path: `/${index}/${field}`, message };
}

function targetProblems(
  fault: PlannedFault,
  { hitsClients = false, furtherTargets = [] }: Nemesis,
  limits: PlanLimits,
): readonly FieldProblem[] {
  return ['targets', ...furtherTargets].flatMap((field) => {
    const target = targetAt(fault, field);
    if (target === null) return [];
    const message = targetProblem(target, hitsClients, limits);
    return message === null
      ? []
      : [{ field: target.select === 'nodes' ? `${field}/nodes` : field, message }];
  });
}

/** The target at such a path below a fault, or null where it has none. */
function targetAt(fault: PlannedFault, path: string): Target | null {
  let found: unknown = fault;
  for (const name of path.split('/')) {
    found = (found as Readonly<Record<string, unknown>> | undefined)?.[name];
  }
  return (found as Target | undefined) ?? null;
}

function targetsClients(target: Target | undefined, { named = [] }: PlanLimits): boolean {
  if (target?.select !== 'named') return false;
  return named.some(({ name, kind }) => name === target.name && kind === 'clients');
}

/** What is wrong with a target, or null. */
function targetProblem(target: Target, hitsClients: boolean, limits: PlanLimits): string | null {
  const { nodes, roles, named = [] } = limits;
  switch (target.select) {
    case 'nodes': {
      const unknown = target.nodes.find((node) => !nodes.includes(node));
      return unknown === undefined ? null : `names an unknown node: ${unknown}`;
    }
    case 'role':
      if (roles === undefined || roles.includes(target.role)) return null;
      return `names an unknown role: ${target.role} (${validValues(roles)})`;
    case 'named': {
      const declared = named.find(({ name }) => name === target.name);
      if (declared === undefined) {
        const known = named.map(({ name }) => name);
        return `names an unknown target: ${target.name} (${validValues(known)})`;
      }
      if (declared.kind === 'nodes' || hitsClients) return null;
      const able = nemeses.filter((nemesis) => nemesis.hitsClients === true);
      const names = able.map(({ name }) => name).join(', ');
      return `names clients (${target.name}), which only ${names} faults can target`;
    }
    default:
      return null;
  }
}

function validValues(names: readonly string[]): string {
  return names.length === 0 ? 'the system defines none' : `valid values: ${names.join(', ')}`;
}
