// The finding that a run was shrunk for. It keeps its id, even if that run has a more exact one.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Finding, idOf } from '../../verdict/outcome.ts';
import { parseStoredJson } from '../stored/stored-json.ts';
import { RunFile, writeRunFile } from '../stored/stored-run.ts';
import { closestTo } from './same-bug.ts';

type Name = Pick<Finding, 'signature' | 'id'>;

/** `findings` are those of the shrunk run in `directory`. */
export function writeShrunk(
  directory: string,
  report: Name & { readonly shrunkFrom: string },
  findings: readonly Finding[],
): void {
  const id = idOf(report);
  const isListed = findings.some((each) => idOf(each) === id);
  writeRunFile(directory, RunFile.shrunk, { ...report, ...(!isListed && { id }) });
}

/** Undefined unless the run was shrunk for one of `findings`, which need not be the first. */
export function shrunkFinding(
  directory: string,
  findings: readonly Finding[],
): Finding | undefined {
  const path = join(directory, RunFile.shrunk);
  if (!existsSync(path)) return undefined;
  const { id, signature = '' } = (parseStoredJson(path) ?? {}) as Partial<Name>;
  if (typeof signature !== 'string') return undefined;
  // Earlier releases stored no ids, so their runs get that of today's diagnosis.
  if (typeof id !== 'string') return closestTo({ signature }, findings, 'narrower');
  const found = closestTo({ signature, id }, findings, 'narrower');
  return found && { ...found, id };
}
