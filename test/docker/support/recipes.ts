// Runs the recipes of the bundled suites on real servers, and checks their exact results.

import { expect } from 'vitest';
import type { PlannedFault } from '../../../src/runtime/faults.ts';
import { type Run, runIn } from '../../sensitivity/run-project.ts';
import { root } from '../../support/imports.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Fault = Pick<PlannedFault, 'kind' | 'targets' | 'params'>;

export const killOne: Fault = { kind: 'kill', targets: { select: 'one' } };
export const pauseOne: Fault = { kind: 'pause', targets: { select: 'one' } };
export const isolateOne: Fault = { kind: 'partition', params: { shape: 'one-node' } };

/** Longer than the default operation timeout, so that clients also get indeterminate results. */
const FAULT_MS = 3_000;
/** Time to serve around each fault. Only the last recovery is awaited, so put a slow one last. */
const GAP_MS = 5_000;

/** Flags that replace a recipe's longer, generated plan with these faults, one after the other. */
export function planFlags(...faults: readonly Fault[]): string {
  const startOf = (index: number): number => GAP_MS + index * (FAULT_MS + GAP_MS);
  const plan = faults.map((fault, index) => ({
    id: `f${index + 1}`,
    at: startOf(index),
    until: startOf(index) + FAULT_MS,
    ...fault,
  }));
  return `--plan ${JSON.stringify(plan)} --time-limit ${startOf(faults.length)}ms`;
}

/** `anomaly` has the form `checker/kind`. */
export async function expectAnomaly(
  flags: string,
  anomaly: string,
  runtime = 'docker',
): Promise<void> {
  const { verdict, violations, description } = await run(flags, runtime);
  expect(verdict, description).toBe('invalid');
  expect(violations, description).toContain(anomaly);
}

export async function expectValidUnderFaults(flags: string, runtime = 'docker'): Promise<void> {
  const { verdict, faults, description } = await run(flags, runtime);
  expect(verdict, description).toBe('valid');
  expect(faults, description).not.toEqual([]);
}

function run(flags: string, runtime: string): Promise<Run> {
  return runIn(root, `${flags} --runtime ${runtime} --out ${temporaryFolder('recipe')}`);
}
