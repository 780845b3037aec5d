// Writes a finished run to `store/WORKLOAD/TIMESTAMP/`, where scripts for Maelstrom look for it.
// The folder is always new, and nothing but symbolic links is ever replaced.

import {
  copyFileSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { HarnessError } from '../../base/errors.ts';
import { openLineFile } from '../../base/line-file.ts';
import { createNewFolder } from '../../base/new-folder.ts';
import { ORDEAL_FOLDER } from '../../check/jepsen-store.ts';
import { jepsenEdnLines } from '../../history/export/jepsen-edn.ts';
import { readJsonLines } from '../../history/json-lines.ts';
import { openHistory } from '../../history/long-history.ts';
import { runDefaults } from '../../run/defaults.ts';
import { RunFile, readStoredRun } from '../../run/stored/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import { nodeNames } from '../../system/node-names.ts';
import { resultsEdn } from './results-edn.ts';

export interface StoredFolder {
  readonly folder: string;
  /** The links that were not made, because a file or folder has their name. */
  readonly blockedLinks: readonly string[];
}

/** `./store` as in Maelstrom; inside the folder of `--out` where that is not the default. */
export function storeRoot(out: string): string {
  return resolve(out) === resolve(runDefaults.out) ? resolve('store') : resolve(out, 'store');
}

/** `workload` is Maelstrom's name for it. Throws where the folder cannot be written. */
export function writeStore(root: string, workload: string, outcome: RunOutcome): StoredFolder {
  const { directory, results } = outcome;
  const history = openHistory(join(directory, RunFile.history));
  const parent = join(root, workload);
  for (const path of [root, parent]) ensureFolder(path);
  // Named as by Jepsen: `20240131T235959.123Z`.
  const timestamp = readStoredRun(directory).test.startedAt.replace(/[-:]/g, '');
  const folder = createNewFolder(parent, timestamp);
  // First, so that even an incomplete folder is checked with the run's settings and doubts.
  mkdirSync(join(folder, ORDEAL_FOLDER));
  for (const name of [RunFile.test, RunFile.results]) {
    copyFileSync(join(directory, name), join(folder, ORDEAL_FOLDER, name));
  }
  writeLines(join(folder, 'history.edn'), (write) => {
    for (const line of jepsenEdnLines(history)) write(line);
  });
  mkdirSync(join(folder, 'node-logs'));
  for (const node of nodeNames(outcome.spec)) {
    copyLog(join(directory, 'nodes', `${node}.log`), join(folder, 'node-logs', `${node}.log`));
  }
  writeFileSync(join(folder, 'results.edn'), resultsEdn(results, history));
  const links = [join(root, 'current'), join(root, 'latest'), join(parent, 'latest')];
  return { folder, blockedLinks: links.filter((link) => !repoint(link, folder)) };
}

function ensureFolder(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === false) {
    throw new HarnessError({ message: `${path}: expected a directory, got a file or a link` });
  }
  mkdirSync(path, { recursive: true });
}

/** Maelstrom's logs are the plain stderr of a node. */
function copyLog(from: string, to: string): void {
  writeLines(to, (write) =>
    readJsonLines(from, ({ time: _, ...line }) => {
      const { event, text } = line;
      write(event === 'output' && typeof text === 'string' ? text : JSON.stringify(line));
      return true;
    }),
  );
}

function writeLines(path: string, fill: (write: (line: string) => void) => void): void {
  const file = openLineFile(path, { gather: true });
  try {
    fill(file.write);
  } finally {
    file.close();
  }
}

/** Replaces the link in one step. False where something other than a link has its name. */
function repoint(link: string, folder: string): boolean {
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() === false) return false;
  // Made inside the new folder, where the name cannot be taken.
  const temporary = join(folder, basename(link));
  symlinkSync(relative(dirname(link), folder), temporary);
  try {
    renameSync(temporary, link);
  } finally {
    rmSync(temporary, { force: true });
  }
  return true;
}
