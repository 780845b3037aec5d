// Turns the argument of `inject()` into a fault of a plan, and validates it as plans are validated.

import type { Fault } from '../../nemeses/fault-types.ts';
import { kindNamed } from '../../nemeses/index.ts';
import { UsageError } from '../base/errors.ts';
import { planSchema } from '../faults/plan/schema.ts';
import type { FaultPlan, PlannedFault, Target } from '../runtime/faults.ts';
import { keysOf, problemIn } from '../schema/problem.ts';
import { type PlannedRun, problemsOfPlan } from '../spec/plan-file.ts';
import { nodeNames } from '../system/node-names.ts';

const SCHEDULING_FIELDS = ['id', 'at', 'until', 'duration', 'moment', 'endsWhen'];
const FIELDS_HINT = 'docs/reference/faults.md describes the fields of each fault';
const PACKET_EFFECTS = ['loss', 'duplicate', 'reorder'];

/** `earlier` are the stack's previous faults, which limit further damage and membership changes. */
export function readFault(given: Fault, earlier: FaultPlan, run: PlannedRun): PlannedFault {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    const message = `fault: expected an object, got ${JSON.stringify(given)}`;
    throw new UsageError({ message, hint: "for example: { kind: 'kill', targets: 'db' }" });
  }
  const kind = kindNamed(given.kind);
  if (kind?.asScenario ?? kind?.atPoint) {
    const hint = 'inject single faults, or use run() with a plan';
    throw new UsageError({ message: `fault.kind: ${given.kind} applies only to plans`, hint });
  }
  const scheduling = SCHEDULING_FIELDS.find((name) => name in given);
  if (scheduling !== undefined) {
    const hint = 'remove it: a fault lasts from inject() until heal()';
    throw new UsageError({ message: `fault.${scheduling} applies only to plans`, hint });
  }
  const { targets } = given as { readonly targets?: unknown };
  const areNames = typeof targets === 'string' || Array.isArray(targets);
  // These times only order the faults, and give a periodic fault its period.
  const at = earlier.at(-1)?.until ?? 0;
  const until = at + (kind?.durationMs.minimum ?? 1);
  const fault = structuredClone({
    ...given,
    ...(areNames && { targets: { select: 'nodes', nodes: [targets].flat() } }),
    ...{ id: `f${earlier.length + 1}`, at, until },
  }) as PlannedFault;
  const malformed = problemIn([fault], planSchema);
  if (malformed !== null) {
    const { path, message, field } = malformed;
    // The schema's own hint would list the scheduling fields, which are refused above.
    const isUnknownField = field !== undefined && keysOf(path).length === 1;
    const hint =
      kind && isUnknownField
        ? `valid fields: ${['kind', ...Object.keys(kind.schema), 'mayMiss'].join(', ')}; ${FIELDS_HINT}`
        : (malformed.hint ?? FIELDS_HINT);
    throw new UsageError({ message: `${fieldAt(path)}: ${message}`, hint });
  }
  const [problem] = problemsOfPlan([...earlier, fault], { ...run, timeLimitMs: until });
  if (problem === undefined) return checkClientEffect(fault, run);
  const hint = problem.remedy ?? `faults can target ${nodeNames(run).join(', ')}`;
  throw new UsageError({ message: `${fieldAt(problem.path)} ${problem.message}`, hint });
}

/** The test's connections pass a forwarder, which sees a byte stream and no packets. */
function checkClientEffect(fault: PlannedFault, { system }: PlannedRun): PlannedFault {
  const { effect, peers } = (fault.params ?? {}) as { effect?: { type: string }; peers?: Target };
  const hitsClients = [fault.targets, peers].some(
    (target) =>
      target?.select === 'named' &&
      system.targets?.some(({ name, kind }) => name === target.name && kind === 'clients'),
  );
  if (!hitsClients || !PACKET_EFFECTS.includes(effect?.type ?? '')) return fault;
  throw new UsageError({
    message: `fault.params.effect: ${effect?.type} applies only between services`,
    hint: "for the test's connections, use delay, bandwidth, stall or reset",
  });
}

function fieldAt(pointer: string): string {
  return ['fault', ...keysOf(pointer).slice(1)].join('.');
}
