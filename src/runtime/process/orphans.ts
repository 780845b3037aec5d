// Nodes that outlived their harness. They end when it does, so only those can be left that were
// stopped at that moment, or whose agent was killed with it. Found by their environment, which
// whatever they start inherits; and their folders, by a file with the same in it.

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { stateOfOwner } from '../../base/host/owner.ts';
import { mountLabel } from '../disk/client.ts';
import { isDaemon } from '../disk/daemon/hung-daemons.ts';
import { Household } from '../sandbox/household.ts';
import { allProcesses, networkOf, send } from '../sandbox/neighbours.ts';
import { removeGroups } from './group-directories.ts';
import { FOLDER_PREFIX, MARKS_FILE, type Marks } from './leftovers.ts';
import { abortHungDisk } from './local-disk.ts';

/** What is left of a node whose harness is gone. */
export interface Orphan {
  readonly kind: 'process' | 'folder';
  /** Its pid, or its path. */
  readonly name: string;
  /** The run that it belonged to. */
  readonly run: string | null;
}

export interface OrphansRemoved {
  readonly removed: readonly Orphan[];
  /** What could not be removed, and why; one line each. */
  readonly failed: readonly string[];
}

/** Ends the nodes whose harness is gone, and removes their folders. */
export async function removeOrphans(): Promise<OrphansRemoved> {
  const removed: Orphan[] = [];
  const failed: string[] = [];
  const remove = async (orphan: Orphan, work: () => Promise<void> | void): Promise<void> => {
    try {
      await work();
      removed.push(orphan);
    } catch (error) {
      failed.push(`${orphan.kind} ${orphan.name}: ${messageOf(error)}`);
    }
  };
  // These runs keep their folders: removal would detach the mounts that identify the connection.
  const hungRuns = new Set<string>();
  // File systems first: a node that waits for a hung one cannot be killed.
  for (const [pid, { ORDEAL_RUN: run }] of orphanedProcesses()) {
    if (!isDaemon(pid, mountLabel(run))) continue;
    await remove({ kind: 'process', name: String(pid), run }, async () => {
      hungRuns.add(run);
      send(pid, 'SIGKILL');
      await abortHungDisk(run);
      hungRuns.delete(run);
    });
  }
  for (const [pid, marks] of orphanedProcesses()) {
    if (hungRuns.has(marks.ORDEAL_RUN)) continue;
    await remove({ kind: 'process', name: String(pid), run: marks.ORDEAL_RUN }, () =>
      end(pid, marks),
    );
  }
  for (const entry of readdirSync(tmpdir())) {
    const name = join(tmpdir(), entry);
    const marks = entry.startsWith(FOLDER_PREFIX)
      ? marksOf(join(name, MARKS_FILE), JSON.parse)
      : null;
    if (marks === null || hungRuns.has(marks.ORDEAL_RUN)) continue;
    await remove({ kind: 'folder', name, run: marks.ORDEAL_RUN }, () =>
      removeGroups(name).then(() => rmSync(name, { recursive: true, force: true })),
    );
  }
  return { removed, failed };
}

/** Lazy, because ending one process may end others. */
function* orphanedProcesses(): Generator<[pid: number, marks: Marks]> {
  for (const pid of process.platform === 'linux' ? allProcesses() : []) {
    const marks = marksOf(`/proc/${pid}/environ`, parseEnvironment);
    if (marks !== null) yield [pid, marks];
  }
}

/** Null where the harness is there, or there never was one, or that is for others to know. */
function marksOf(path: string, parse: (text: string) => Partial<Marks>): Marks | null {
  try {
    const {
      ORDEAL_OWNER = '',
      ORDEAL_RUN = '',
      ORDEAL_FOLDER = '',
    } = parse(readFileSync(path, 'utf8'));
    return stateOfOwner(ORDEAL_OWNER) === 'dead'
      ? { ORDEAL_OWNER, ORDEAL_RUN, ORDEAL_FOLDER }
      : null;
  } catch {
    return null;
  }
}

function parseEnvironment(text: string): Partial<Marks> {
  return Object.fromEntries(text.split('\0').map((entry) => entry.split(/=(.*)/s)));
}

async function end(pid: number, { ORDEAL_FOLDER: folder }: Marks): Promise<void> {
  const network = networkOf(pid);
  // In our own network there are others, who are nobody's nodes.
  const isApart = network !== null && network !== networkOf('self');
  if (isApart && folder !== '') await new Household(network, null, folder).dissolve();
  else send(pid, 'SIGKILL');
}
