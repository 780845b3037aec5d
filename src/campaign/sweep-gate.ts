// Applies the campaigns' gate to a single sweep and its known file.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { epochMsOf, timestampOf } from '../base/clock.ts';
import { writeWholeFile } from '../run/stored-run.ts';
import { findingsOf } from '../sweep/list-findings.ts';
import type { SweepResults } from '../sweep/types.ts';
import { appliedKnownSchema } from './file-schema.ts';
import type { FileKnown } from './file-types.ts';
import { judgeVerdict } from './gate.ts';
import { gateFindings, knownFailureOf } from './known.ts';
import { readChecked } from './read-file.ts';
import { endOfSweep } from './run-end.ts';
import type { SweepGate } from './types.ts';

/** A known file, and the UTC day on which it was applied. */
export interface AppliedKnown {
  readonly file: string;
  readonly known: readonly FileKnown[];
  readonly today: string;
}

const APPLIED_FILE = 'known.json';
const SUGGESTED_EXPIRY_MS = 90 * 86_400_000;

export function gateSweep(results: SweepResults, applied: AppliedKnown): SweepGate {
  const { file, today } = applied;
  const { only = [], shard, points } = results.selection;
  // A part of a sweep cannot show that a finding is gone.
  const isWhole = only.length === 0 && !shard && !points && results.ending === 'complete';
  const known = applied.known.map((each) =>
    knownFailureOf(isWhole ? each : { ...each, strict: false }),
  );
  const cell = { expect: 'valid', known } as const;
  const { status } = judgeVerdict(cell, endOfSweep(results), results.system, today, null);
  const findings = gateFindings(findingsOf(results), known, today);
  const found = new Set<string | null>(findings.map(({ signature }) => signature));
  const expiryMs = epochMsOf(`${today}T00:00:00.000Z`) + SUGGESTED_EXPIRY_MS;
  return {
    status: status as SweepGate['status'],
    file,
    entries: known.length,
    findings,
    unmatched: isWhole ? known.filter(({ signature }) => !found.has(signature)) : [],
    suggestedExpiry: timestampOf(expiryMs).slice(0, 10),
  };
}

/** Keeps the entries with the sweep, so that `ordeal report` shows the same result later. */
export function storeApplied(directory: string, applied: AppliedKnown): void {
  const path = join(directory, APPLIED_FILE);
  if (applied.known.length === 0) rmSync(path, { force: true });
  else writeWholeFile(path, `${JSON.stringify(applied, null, 2)}\n`);
}

/** Undefined if the sweep had no known file. */
export function storedGate(directory: string, results: SweepResults): SweepGate | undefined {
  const path = join(directory, APPLIED_FILE);
  if (!existsSync(path)) return undefined;
  return gateSweep(results, readChecked<AppliedKnown>(path, appliedKnownSchema).content);
}
