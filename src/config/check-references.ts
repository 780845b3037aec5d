// Checks the parts of a definition that refer to others, once the system has been assembled.

import { nemeses } from '../../nemeses/index.ts';
import { InputError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import { sparesFor } from '../faults/plan/changes.ts';
import { planProblems } from '../faults/plan/rules.ts';
import { NO_NEMESIS } from '../registry/named.ts';
import { keysOf } from '../schema/problem.ts';
import { usualNodes } from '../system/node-names.ts';
import { declaredOperations } from '../system/race-operations.ts';
import type { Finding, System } from '../system/system.ts';
import { type FoundFile, placeOfPath } from './place-in.ts';

/** Throws an `InputError` that names the line. */
export function checkReferences(
  file: FoundFile,
  system: System,
  onlyCopies: readonly string[] = [],
): void {
  checkDefaultNemeses(file, system);
  checkOnlyCopies(file, system, onlyCopies);
  for (const finding of system.findings ?? []) checkPlan(file, system, finding);
}

/** An unknown name would be left out of the run without notice. */
function checkDefaultNemeses(
  file: FoundFile,
  { name, usualNemeses = [], faults = [] }: System,
): void {
  const known = [...[...nemeses, ...faults].map((nemesis) => nemesis.name), NO_NEMESIS];
  const unknown = usualNemeses.find((each) => !known.includes(each));
  if (unknown === undefined) return;
  throw new InputError({
    message: `${placeOfPath(file, [name, unknown])}: ${name}: unknown nemesis '${unknown}'`,
    hint: hintFor(unknown, known),
  });
}

/** A misspelt name would leave the only copy unprotected, and cause a false positive. */
function checkOnlyCopies(file: FoundFile, system: System, onlyCopies: readonly string[]): void {
  for (const node of onlyCopies) {
    const known = usualNodes(system.nodes);
    if (known.includes(node)) continue;
    const place = placeOfPath(file, [system.name, 'onlyCopies', node]);
    throw new InputError({
      message: `${place}: ${system.name}: disks.onlyCopies: unknown node '${node}'`,
      hint: hintFor(node, known),
    });
  }
}

function checkPlan(file: FoundFile, system: System, { name, plan, settings }: Finding): void {
  if (plan === undefined) return;
  const nodes = usualNodes({ ...system.nodes, default: settings?.nodes ?? system.nodes.default });
  const [problem] = planProblems(plan, {
    nodes: [...nodes, ...sparesFor(plan, system, nodes)],
    stubs: system.stubs ?? [],
    timeLimitMs: Number.POSITIVE_INFINITY,
    moments: (system.moments ?? []).map((moment) => moment.name),
    operations: declaredOperations(system),
    own: (system.faults ?? []).map((fault) => fault.name),
  });
  if (problem === undefined) return;
  const path = [name, 'plan', ...keysOf(problem.path)];
  const place = placeOfPath(file, [system.name, ...path]);
  throw new InputError({
    message: `${place}: ${system.name}: ${path.join('.')}: ${problem.message}`,
    hint: 'docs/reference/faults.md describes fault plans',
  });
}
