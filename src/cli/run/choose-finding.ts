// Chooses the finding that `shrink` and `verify` work on.

import { storedGate } from '../../campaign/applied-known.ts';
import type { StoredFinding } from '../../search/trials/stored-finding.ts';
import { findSweep } from '../../sweep/stored/find-sweep.ts';
import { type FindingQuery, readStoredFinding } from '../../sweep/stored/read-finding.ts';
import { readSweep } from '../../sweep/stored/stored-sweep.ts';
import { idOf } from '../../verdict/outcome.ts';

/** Without an id, prefers the violation that failed a sweep to those that the sweep accepted. */
export function chooseFinding(query: FindingQuery): Promise<StoredFinding> {
  return readStoredFinding({ ...query, id: query.id ?? firstUnacceptedId(query) });
}

function firstUnacceptedId({ out, name }: FindingQuery): string | null {
  const sweep = findSweep(out, name);
  const gate = sweep === null ? undefined : storedGate(sweep, readSweep(sweep));
  const first = gate?.findings.find(({ kind, isAccepted }) => kind === 'violation' && !isAccepted);
  return first === undefined ? null : idOf(first);
}
