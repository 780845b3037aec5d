// Marks the processes and folders of a run, so that `removeOrphans` can find its leftovers.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ownerName } from '../../base/host/owner.ts';

/** Variables that say whose a process is. */
export interface Marks extends Readonly<Record<string, string>> {
  readonly ORDEAL_OWNER: string;
  readonly ORDEAL_RUN: string;
  /** The node's own, where it has a network of its own too: they go when it goes. */
  readonly ORDEAL_FOLDER: string;
}

export function markOf(run: string, folder = ''): Marks {
  return { ORDEAL_OWNER: ownerName(), ORDEAL_RUN: run, ORDEAL_FOLDER: folder };
}

export const FOLDER_PREFIX = 'ordeal-node-';
export const MARKS_FILE = 'owner.json';

/** Makes a folder for a node, among those for what is temporary: anybody can get there. */
export function makeFolder(run: string): Marks {
  const marks = markOf(run, mkdtempSync(join(tmpdir(), FOLDER_PREFIX)));
  writeFileSync(join(marks.ORDEAL_FOLDER, MARKS_FILE), JSON.stringify(marks));
  return marks;
}
