// Passes a known file to the gate, and keeps a copy of it with a sweep.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeWholeFile } from '../run/stored/stored-run.ts';
import { outcomeOfSweep } from '../sweep/outcome.ts';
import type { SweepResults } from '../sweep/types.ts';
import { gate, type Policy, strictIfGone } from '../verdict/gate.ts';
import type { Outcome } from '../verdict/outcome.ts';
import { outcomeOfCell } from './cell-gate.ts';
import { appliedKnownSchema } from './file-schema.ts';
import type { FileKnown } from './file-types.ts';
import { knownFailureOf, suggestedExpiryOf } from './known-entries.ts';
import { readChecked } from './read-file.ts';
import type { AppliedGate, CellResult, PlannedCell } from './types.ts';

/** A known file, and the UTC day on which it was applied. */
export interface AppliedKnown {
  /** As it is shown. Null if the command reads none. */
  readonly file: string | null;
  readonly known: readonly FileKnown[];
  readonly today: string;
}

const APPLIED_FILE = 'known.json';

export function policyOf({ known, today }: AppliedKnown): Policy {
  return { expect: 'valid', known: known.map(knownFailureOf), today };
}

export function applyKnown(outcome: Outcome, applied: AppliedKnown): AppliedGate {
  const { file, known, today } = applied;
  const suggestedExpiry = suggestedExpiryOf(today);
  return { ...gate(outcome, policyOf(applied)), file, entries: known.length, suggestedExpiry };
}

/**
 * Adds the file's entries to every cell. They are not part of the plan, so editing them does not
 * prevent `--resume`. A strict failure is gone only if all cells have `results`, and none shows it.
 */
export function withKnown(
  cells: readonly PlannedCell[],
  applied: AppliedKnown,
  results: readonly CellResult[] = [],
): readonly PlannedCell[] {
  if (applied.known.length === 0) return cells;
  const attempts = new Map(results.map((each) => [each.id, each.ran ? each.attempts : []]));
  const policy = policyOf(applied);
  const gated = cells
    .filter(({ expect }) => expect === 'valid')
    .map((cell) =>
      gate(outcomeOfCell(cell, attempts.get(cell.id) ?? []), {
        ...policy,
        known: [...cell.known, ...policy.known],
      }),
    );
  const known = strictIfGone(policy.known, gated);
  return cells.map((cell) => ({ ...cell, known: [...cell.known, ...known] }));
}

/** Keeps the entries with the sweep, so that `ordeal report` shows the same result later. */
export function storeApplied(directory: string, { file, known, today }: AppliedKnown): void {
  const path = join(directory, APPLIED_FILE);
  if (known.length === 0) rmSync(path, { force: true });
  else writeWholeFile(path, `${JSON.stringify({ file, known, today }, null, 2)}\n`);
}

/** Undefined if the sweep had no known file. */
export function storedGate(directory: string, results: SweepResults): AppliedGate | undefined {
  const path = join(directory, APPLIED_FILE);
  if (!existsSync(path)) return undefined;
  return applyKnown(
    outcomeOfSweep(results),
    readChecked<AppliedKnown>(path, appliedKnownSchema).content,
  );
}
