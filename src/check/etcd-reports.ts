// Finds the reports of etcd's robustness tests among the names on a command line. A report is a
// folder with a client-N/operations.json for each client that sent requests.

import { readdirSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Coverage } from '../../checkers/etcd/checker.ts';
import { UsageError } from '../base/errors.ts';
import { readHead } from '../base/input/read-file.ts';
import { count } from '../base/text.ts';

/** The files that are checked as one history. */
export interface EtcdReport extends Coverage {
  readonly name: string;
  readonly files: readonly string[];
  /** The watch.json files of the report's folder. */
  readonly watches: readonly string[];
}

const CLIENT = /^client-(\d+)$/;
const OPERATIONS = /^operations\.json(?:\.gz|\.zst)?$/;
const WATCHES = /^watch\.json(?:\.gz|\.zst)?$/;
/** etcd saves a report as RESULTS_DIR/TEST/TIMESTAMP. */
const DEPTH_MAX = 3;
const HEAD_BYTES = 65_536;
const FIRST_FIELD = /^[\s[]*\{\s*"(?:ClientId|Input|Call|Output|Return|Metadata)"/;
const REQUEST_TYPE = /"LeaseGrant"|"Type"\s*:\s*"(?:range|txn|lease\w+|compact|defragment)"/;

/** None where no name belongs to a report. Throws a `UsageError` where only some do. */
export function findEtcdReports(names: readonly string[]): readonly EtcdReport[] {
  const found = names.map(filesNamedBy);
  if (found.every((files) => files.length === 0)) return [];
  const other = names.find((name, at) => found[at]?.length === 0 && !isBesideOperations(name));
  if (other !== undefined) {
    throw new UsageError({
      message: `${other} is not part of an etcd robustness test report, unlike the other arguments`,
      hint: 'check it with a separate command',
    });
  }
  const byFolder = new Map<string | null, string[]>();
  for (const file of new Map(found.flat().map((each) => [resolve(each), each])).values()) {
    const folder = isClient(dirname(file)) ? resolve(file, '..', '..') : null;
    byFolder.set(folder, [...(byFolder.get(folder) ?? []), file]);
  }
  return [...byFolder].map(([folder, files]) => reportOf(folder, files));
}

function reportOf(folder: string | null, files: readonly string[]): EtcdReport {
  const [first = ''] = files;
  if (folder === null) {
    const name = files.length === 1 ? first : count(files.length, 'etcd client');
    const missing = "other clients may be missing; pass the report's folder";
    return { name, files, watches: [], missing, isPartial: false };
  }
  const shown = join(first, '..', '..');
  const name = basename(shown).startsWith('.') ? folder : shown;
  const watches = clientsIn(name).flatMap((client) => {
    const file = namesIn(client).find((each) => WATCHES.test(each));
    return file === undefined ? [] : join(client, file);
  });
  const all = clientsIn(folder).flatMap(operationsIn).length;
  if (files.length < all) {
    const missing = `they cover only ${files.length} of ${all} clients; pass the folder ${name}`;
    return { name, files, watches, missing, isPartial: true };
  }
  return { name, files, watches, missing: absentClients(folder), isPartial: false };
}

/** etcd numbers its clients from 1, has several, and makes a folder for each. */
function absentClients(folder: string): string | null {
  const present = new Set(clientsIn(folder).map((client) => relative(folder, client)));
  for (let id = 1; id <= Math.max(2, present.size); id++) {
    if (present.has(`client-${id}`)) continue;
    return `the report has no folder client-${id}; restore it, or create it empty if that client sent no requests`;
  }
  return null;
}

function filesNamedBy(name: string): readonly string[] {
  const stats = name === '-' ? undefined : statsOf(name);
  if (stats?.isDirectory() === true) return isClient(name) ? operationsIn(name) : below(name, 0);
  if (stats?.isFile() !== true) return [];
  const isInReport = OPERATIONS.test(basename(name)) && isClient(dirname(name));
  return isInReport || beginsWithOperation(name) ? [name] : [];
}

/** A pattern such as `report/*` also matches watches, servers' data and the visualization. */
function isBesideOperations(name: string): boolean {
  if (statsOf(name) === undefined) return false;
  return (
    isClient(name) ||
    isClient(dirname(name)) ||
    /^(?:server-.*|history\.html|report\.json)$/.test(basename(name))
  );
}

function below(folder: string, depth: number): readonly string[] {
  const files = clientsIn(folder).flatMap(operationsIn);
  if (files.length > 0 || depth === DEPTH_MAX) return files;
  return namesIn(folder)
    .map((name) => join(folder, name))
    .filter((path) => statsOf(path)?.isDirectory() === true)
    .flatMap((path) => below(path, depth + 1));
}

function clientsIn(folder: string): readonly string[] {
  return namesIn(folder)
    .filter((name) => CLIENT.test(name))
    .map((name) => join(folder, name));
}

/** At most one file. A folder that cannot be listed gives the usual name, whose reading fails. */
function operationsIn(client: string): readonly string[] {
  try {
    const name = readdirSync(client)
      .sort()
      .find((each) => OPERATIONS.test(each));
    return name === undefined ? [] : [join(client, name)];
  } catch {
    return [join(client, 'operations.json')];
  }
}

function isClient(path: string): boolean {
  return CLIENT.test(basename(resolve(path)));
}

function beginsWithOperation(path: string): boolean {
  let head: Buffer;
  try {
    head = readHead(path, HEAD_BYTES);
  } catch {
    // The reader of histories reports why the file cannot be read.
    return false;
  }
  const text = head.toString('utf8');
  return FIRST_FIELD.test(text) && REQUEST_TYPE.test(text);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
