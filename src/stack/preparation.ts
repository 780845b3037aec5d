// Decides which fault mechanisms a stack sets up. Its faults are unknown at the start, so it sets
// up all that are cheap, and the others on request.

import { CapabilityError, UsageError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import { checkCapabilities, missingFor, needsOf } from '../faults/capabilities.ts';
import { changesNodes, sparesFor, versionsFor } from '../faults/plan/changes.ts';
import type { Need } from '../faults/vocabulary/nemesis.ts';
import { serversOf } from '../registry/node-kind.ts';
import type { PreparedRun } from '../run/stages/prepare.ts';
import { STORAGE_ABILITIES } from '../runtime/disk/capabilities.ts';
import type { FaultPlan, PlannedFault } from '../runtime/faults.ts';
import type { Capabilities } from '../runtime/types.ts';
import type { PlannedRun } from '../spec/plan-file.ts';
import { nodeNames } from '../system/node-names.ts';
import { readFault } from './read-fault.ts';
import type { StackSettings } from './types.ts';

const COSTLY = new Map<string, readonly Need[]>([
  ['storage', STORAGE_ABILITIES],
  ['clock', ['skew-clock-offset', 'skew-clock-rate']],
]);

/** The run is prepared for `plan`, but does not execute it. */
export function preparationOf(
  prepare: StackSettings['prepare'],
  capabilities: Capabilities,
  run: PlannedRun,
): { readonly plan: FaultPlan; readonly needs: readonly Need[] } {
  const onRequest: Need[] = [...[...COSTLY.values()].flat(), 'decode-calls', 'trace-functions'];
  // With fixed addresses, preparing for duplicates may fail the start.
  if (serversOf(run.system).subnets?.length) onRequest.push('duplicate-messages');
  const needs = (Object.keys(capabilities) as Need[]).filter(
    (need) => !onRequest.includes(need) && missingFor(need, capabilities) === null,
  );
  const plan: PlannedFault[] = [];
  for (const each of [prepare ?? []].flat()) {
    if (typeof each === 'string') needs.push(...needsNamed(each, capabilities));
    else plan.push(readFault(each, plan, run));
  }
  return { plan, needs: needsOf(plan, needs) };
}

function needsNamed(name: string, capabilities: Capabilities): readonly Need[] {
  const needs = COSTLY.get(name);
  if (needs === undefined) {
    throw new UsageError({
      message: `prepare: unknown value '${name}'`,
      hint: hintFor(name, [...COSTLY.keys()]),
    });
  }
  const [lack] = needs.flatMap((need) => missingFor(need, capabilities) ?? []);
  if (lack === undefined) return needs;
  throw new CapabilityError({
    message: `cannot prepare ${name} faults: ${lack.reason}`,
    hint: lack.remedy,
  });
}

/** Throws a `CapabilityError` unless the stack can inject `fault` after the `earlier` ones. */
export function checkPrepared(fault: PlannedFault, earlier: FaultPlan, run: PreparedRun): void {
  const { system, runtime, needs = [] } = run.dependencies;
  checkCapabilities([fault], run.capabilities, runtime.name);
  const plan = [...earlier, fault];
  const missing = needsOf([fault]).filter((need) => !needs.includes(need));
  const hasNodes =
    (!changesNodes(plan) || changesNodes(run.plan)) &&
    sparesFor(plan, system, nodeNames(run.spec)).length <= run.spares.length &&
    versionsFor(plan, system).every((version) => run.versions.includes(version));
  if (missing.length === 0 && hasNodes) return;
  const [name] =
    [...COSTLY].find(([, group]) => missing.some((need) => group.includes(need))) ?? [];
  throw new CapabilityError({
    message: `this ${fault.kind} fault must be prepared when the stack starts`,
    hint: `pass prepare: [${name === undefined ? 'fault' : `'${name}'`}] to start()`,
  });
}
