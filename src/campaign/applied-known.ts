// Passes a known file to the gate, and keeps a copy of it with a sweep.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { epochMsOf, timestampOf } from '../base/clock.ts';
import { writeWholeFile } from '../run/stored-run.ts';
import { outcomeOfSweep } from '../sweep/outcome.ts';
import type { SweepResults } from '../sweep/types.ts';
import { gate, type Policy } from '../verdict/gate.ts';
import type { Outcome } from '../verdict/outcome.ts';
import { appliedKnownSchema } from './file-schema.ts';
import type { FileKnown } from './file-types.ts';
import { knownFailureOf } from './known-entries.ts';
import { readChecked } from './read-file.ts';
import type { AppliedGate } from './types.ts';

/** A known file, and the UTC day on which it was applied. */
export interface AppliedKnown {
  readonly file: string;
  readonly known: readonly FileKnown[];
  readonly today: string;
}

const APPLIED_FILE = 'known.json';
const SUGGESTED_EXPIRY_MS = 90 * 86_400_000;

export function policyOf({ known, today }: AppliedKnown): Policy {
  return { expect: 'valid', known: known.map(knownFailureOf), today };
}

export function applyKnown(outcome: Outcome, applied: AppliedKnown): AppliedGate {
  const { file, known, today } = applied;
  const expiryMs = epochMsOf(`${today}T00:00:00.000Z`) + SUGGESTED_EXPIRY_MS;
  const suggestedExpiry = timestampOf(expiryMs).slice(0, 10);
  return { ...gate(outcome, policyOf(applied)), file, entries: known.length, suggestedExpiry };
}

/** Keeps the entries with the sweep, so that `ordeal report` shows the same result later. */
export function storeApplied(directory: string, applied: AppliedKnown): void {
  const path = join(directory, APPLIED_FILE);
  if (applied.known.length === 0) rmSync(path, { force: true });
  else writeWholeFile(path, `${JSON.stringify(applied, null, 2)}\n`);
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
