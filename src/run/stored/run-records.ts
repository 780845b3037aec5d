// Gives the causes of a run access to its history and its stored files.

import { join } from 'node:path';
import { objectIn } from '../../base/json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import type { StatusChange } from '../../causes/leaderships.ts';
import type { RunRecords } from '../../causes/types.ts';
import { readJsonLines } from '../../history/json-lines.ts';
import type { RecordedHistory } from '../../history/recorded-history.ts';
import { LogTails } from './log-tails.ts';
import { RunFile } from './stored-run.ts';

export function recordsOf(
  directory: string,
  history: RecordedHistory,
  settings: Pick<RunRecords, 'operations' | 'hasZones'>,
  nodeOf: RunRecords['nodeOf'] = ({ node }) => node,
  secrets?: Secrets,
): RunRecords {
  const logs = new LogTails(directory, secrets);
  return {
    history,
    ...settings,
    nodeOf,
    statuses: () => readStatusChanges(directory),
    loggingNodes: () => [...logs.paths.keys()],
    logOf: (node, period) => logs.of(node, period),
  };
}

function readStatusChanges(directory: string): readonly StatusChange[] {
  const changes: StatusChange[] = [];
  readJsonLines(join(directory, RunFile.status), ({ time, node, role, leader, details }) => {
    if (typeof time !== 'number' || typeof node !== 'string') return false;
    const { term } = objectIn(details);
    changes.push({
      time,
      node,
      role: typeof role === 'string' ? role : null,
      leader: typeof leader === 'string' ? leader : null,
      ...(typeof term === 'number' && { term }),
    });
    return true;
  });
  return changes;
}
