// Reads what happened around the witness of a stored run.

import { join } from 'node:path';
import { readJsonLines } from '../../history/json-lines.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import {
  type Anchor,
  anchorsOf,
  faultsNear,
  isNear,
  periodsOf,
  roleChangesNear,
  type WitnessContext,
  type WitnessEvent,
} from '../failure/witness.ts';
import { readRareLines } from './rare-lines.ts';

/** `history` holds at least the operations of the leading findings. */
export function readWitnessContext(
  directory: string,
  results: RunResults,
  history: History,
  logBytesMax?: number,
): WitnessContext {
  const anchors = anchorsOf(results, history);
  if (anchors.length === 0) return { periods: [], isSampled: false };
  const logs = readRareLines(directory, anchors, logBytesMax);
  const changes = readRoleChanges(directory, anchors);
  const periods = periodsOf(anchors, (anchor) => [
    ...faultsNear(anchor, results),
    ...roleChangesNear(anchor, changes),
    ...logs.near(anchor),
  ]);
  return { periods, isSampled: logs.isSampled };
}

function readRoleChanges(directory: string, anchors: readonly Anchor[]): readonly WitnessEvent[] {
  const roles = new Map<string, string>();
  const changes: WitnessEvent[] = [];
  readJsonLines(join(directory, RunFile.status), ({ time, node, role }) => {
    if (typeof time !== 'number' || typeof node !== 'string') return false;
    const now = typeof role === 'string' ? role : 'no response';
    const before = roles.get(node) ?? now;
    roles.set(node, now);
    if (before !== now && anchors.some((anchor) => isNear(anchor, time)))
      changes.push({ time, type: 'role', node, text: `${before} → ${now}` });
    return true;
  });
  return changes;
}
