// A run's folder: what is written where, and how it is found again (docs/reference/formats.md).

import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { hostWallMs } from '../../base/clock.ts';
import { HarnessError, InputError, messageOf, UsageError } from '../../base/errors.ts';
import { stateOfOwner } from '../../base/host/owner.ts';
import { expectedError } from '../../base/host/system-error.ts';
import type { JsonObject } from '../../base/json.ts';
import { writeJsonChunks } from '../../base/json-chunks.ts';
import type { RunResults } from '../../results/run.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { Capabilities } from '../../runtime/types.ts';
import type { SystemSource } from '../../system/system.ts';
import { sortRunResults } from '../../verdict/weight.ts';
import type { Origin } from '../findings/origin.ts';
import type { RunSpec } from '../types.ts';
import { parseStoredJson, readStoredJson } from './stored-json.ts';

/** Raised when the meaning of a stored file changes; a reader refuses what is newer than itself. */
export const RUN_FORMAT = 1;

/** What `test.json` holds. */
export interface StoredTest {
  readonly format: number;
  /** Version of Ordeal that wrote it. */
  readonly version: string;
  /** Git commit of that build; null if unknown, absent in runs of older versions. */
  readonly commit?: string | null;
  readonly runId: string;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  /** The harness that runs it (src/base/host/owner.ts); absent in runs of older versions. */
  readonly owner?: string;
  /** The file that defines the system, where it does not come with Ordeal. */
  readonly source?: SystemSource;
  /** Roles that its nodes may have; absent in runs of older versions. */
  readonly roles?: readonly string[];
  /** The nodes that were prepared for membership changes; absent if there were none. */
  readonly spares?: readonly string[];
  /** Present if secrets were replaced in the results of operations, after they were checked. */
  readonly hasRedactedResults?: boolean;
  readonly spec: RunSpec;
  readonly capabilities: Capabilities;
  /** What the runtime says of itself: image digest, engine version, node version. */
  readonly facts: JsonObject;
}

/** Paths of the files of a run. */
export const RunFile = {
  test: 'test.json',
  history: 'history.jsonl',
  plan: 'plan.json',
  faults: 'faults.jsonl',
  status: 'status.jsonl',
  clocks: 'clocks.jsonl',
  metrics: 'metrics.jsonl',
  /** Runs in `sim` and `process`, on request. */
  messages: 'messages.jsonl',
  /** Of a run that was shrunk: what it was shrunk from, and how. */
  shrunk: 'shrunk.json',
  results: 'results.json',
  /** Of a simulated run that failed and was explained: where the failure comes from. */
  origin: 'origin.json',
  /** The report for people, one self-contained page. */
  report: 'report.html',
} as const;

/** The results of a sweep, whose directory holds its runs as `run-1`, `run-2` and so on. */
export const SWEEP_FILE = 'sweep.json';

/**
 * Makes `<out>/<system>/<time>-<seed>/`. Returns its path. Throws a `UsageError` where that cannot
 * be made.
 */
export function createRunDirectory(
  out: string,
  system: string,
  timestamp: string,
  seed: number,
): string {
  const name = `${timestamp.replaceAll(':', '').replace(/\.(\d+)Z$/, '.$1Z')}-${seed}`;
  const parent = resolve(out, system);
  let directory = join(parent, name);
  try {
    mkdirSync(parent, { recursive: true });
    for (let twin = 2; existsSync(directory); twin++) directory = join(parent, `${name}.${twin}`);
    mkdirSync(directory);
  } catch (cause) {
    const message = `${directory} cannot be created: ${messageOf(cause)}`;
    throw new UsageError({ message, hint: 'set --out to a writable directory', cause });
  }
  return directory;
}

/**
 * Lets `<out>/latest` point to a run's folder. Replaces the link in one step, so that there always
 * is one. The first run of a sweep points it to the sweep.
 */
export function pointLatest(run: string): void {
  if (existsSync(join(dirname(run), SWEEP_FILE))) return;
  const directory = basename(run) === 'run-1' ? dirname(run) : run;
  const out = resolve(directory, '..', '..');
  const temporary = join(out, `.latest-${basename(directory)}`);
  try {
    rmSync(temporary, { force: true });
    symlinkSync(relative(out, directory), temporary);
    renameSync(temporary, join(out, 'latest'));
  } catch {
    // A file system without links (or a folder in the link's place) does without `latest`.
    rmSync(temporary, { force: true });
  }
}

/** Writes one JSON file of a run, whole or not at all. Throws a `HarnessError`. */
export function writeRunFile(directory: string, file: string, content: unknown): void {
  replaceFile(join(directory, file), (write) => writeJsonChunks(content, write));
}

/** Writes a file so that whoever reads it sees the old one, or all of the new one. */
export function writeWholeFile(path: string, text: string): void {
  replaceFile(path, (write) => write(text));
}

/** Like `writeWholeFile`, for a text that comes in parts. */
export function replaceFile(path: string, fill: (write: (text: string) => void) => void): void {
  try {
    writeFileSync(`${path}.new`, '');
    fill((text) => appendFileSync(`${path}.new`, text));
    renameSync(`${path}.new`, path);
  } catch (cause) {
    rmSync(`${path}.new`, { force: true });
    const message = `${path} cannot be written: ${messageOf(cause)}`;
    const { hint } = expectedError(cause) ?? {};
    throw new HarnessError({ message, ...(hint === undefined ? {} : { hint }), cause });
  }
}

/** How long a run that goes on may leave its files alone. */
const QUIET_MS = 10 * 60_000;

/** Whether somebody may be at work in a run's folder. */
export function mayGoOn({ directory, results, test }: StoredRun): boolean {
  if (results !== null) return false;
  const owner = stateOfOwner(test.owner ?? '');
  if (owner !== 'unknown') return owner === 'alive';
  // On another machine, or by an older version: then by when it was last written to.
  const paths = [directory, ...readdirSync(directory).map((name) => join(directory, name))];
  const wroteAt = Math.max(...paths.map((path) => lstatSync(path).mtimeMs));
  return hostWallMs() - wroteAt < QUIET_MS;
}

function hasBegun(directory: string): boolean {
  return [RunFile.history, RunFile.results].some((file) => existsSync(join(directory, file)));
}

/** Whether a run has begun, or a node has logged why it has not. */
export function isWorthKeeping(directory: string): boolean {
  if (hasBegun(directory)) return true;
  const nodes = join(directory, 'nodes');
  const logs = existsSync(nodes) ? readdirSync(nodes).filter((name) => name.endsWith('.log')) : [];
  return logs.some((name) => lstatSync(join(nodes, name)).size > 0);
}

/** Removes a run that has not begun, unless it is worth keeping. That run becomes `latest`. */
export function cleanUpFailedStart(directory: string): void {
  if (hasBegun(directory)) return;
  if (isWorthKeeping(directory)) pointLatest(directory);
  else rmSync(directory, { recursive: true, force: true });
}

/** Returns the path of a run's history. Throws an `InputError` if it has none. */
export function requireHistory(directory: string): string {
  const path = join(directory, RunFile.history);
  if (existsSync(path)) return path;
  const nodes = join(directory, 'nodes');
  const logs = existsSync(nodes) ? `; see the logs in ${nodes}` : '';
  throw new InputError({
    message: `${directory} has no ${RunFile.history}`,
    hint: `its cluster did not start, or the file was removed${logs}`,
  });
}

/** A stored run that was found. */
export interface StoredRun {
  readonly directory: string;
  readonly test: StoredTest;
  /** Null where the harness was killed before it could judge. */
  readonly results: RunResults | null;
}

/**
 * Finds a run by its folder, by `latest`, or by the end of its folder's name, below `out`.
 * Throws an `InputError` where there is none, or more than one.
 */
export function findRun(out: string, name: string): string {
  for (const candidate of [resolve(name), resolve(out, name)]) {
    if (isRun(candidate)) return realpathSync(candidate);
    if (!existsSync(join(candidate, SWEEP_FILE))) continue;
    throw new InputError({
      message: `${name}: expected a run, got a sweep`,
      hint: `pass one of its runs, such as ${join(name, 'run-1')}; \`ordeal open\` shows the run of each violation`,
    });
  }
  const found = listRuns(out).filter((directory) => directory.endsWith(name));
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  throw new InputError({
    message:
      found.length === 0
        ? `no stored run named ${JSON.stringify(name)} in ${out}`
        : `${found.length} stored runs end in ${JSON.stringify(name)}`,
    hint: 'pass a run directory, `latest`, or a unique suffix of a run directory name',
  });
}

/** What shows that a folder is a run's, also where one of them is gone. */
const traces = [RunFile.test, RunFile.history];

export function isRun(directory: string): boolean {
  return traces.some((file) => existsSync(join(directory, file)));
}

/** How `createRunDirectory` names folders. */
const RUN_NAME = /^\d{4}-\d\d-\d\dT\d{6}\.\d{3}Z-\d+(\.\d+)?$/;

/** A run that was killed before it had written anything. */
function isStillborn(directory: string): boolean {
  if (!RUN_NAME.test(basename(directory))) return false;
  return readdirSync(directory).every((name) => name === `${RunFile.test}.new`);
}

/** The folders of all stored runs below `out`, oldest first within a system. */
export function listRuns(out: string): readonly string[] {
  return listStored(out).filter((directory) => isRun(directory) || isStillborn(directory));
}

/** The directories two levels below `out`, where runs and sweeps are stored. */
export function listStored(out: string): readonly string[] {
  const folders = (path: string): string[] => {
    if (!existsSync(path)) return [];
    try {
      return readdirSync(path, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => join(path, entry.name))
        .sort();
    } catch (cause) {
      throw new InputError({ message: `${path} cannot be read: ${messageOf(cause)}`, cause });
    }
  };
  return folders(resolve(out)).flatMap(folders);
}

/**
 * Reads a run's `test.json` and `results.json`. Throws an `InputError` that names the file, and
 * what is wrong in it. `strict`: see `readStoredJson`.
 */
export function readStoredRun(directory: string, { strict = false } = {}): StoredRun {
  const results = join(directory, RunFile.results);
  return {
    directory,
    test: readStoredTest(directory, { strict }),
    results: existsSync(results)
      ? sortRunResults(readStoredJson(results, 'results') as RunResults)
      : null,
  };
}

/** Like `readStoredRun`, but reads only `test.json`. */
export function readStoredTest(directory: string, { strict = false } = {}): StoredTest {
  const path = join(directory, RunFile.test);
  if (!existsSync(path)) {
    const hint = 'the run was stopped before it started, or the file was removed';
    throw new InputError({ message: `${path} is missing`, hint });
  }
  const { format, version } = (parseStoredJson(path) ?? {}) as Partial<StoredTest>;
  if (typeof format === 'number' && format > RUN_FORMAT) {
    throw new InputError({
      message: `${path} has format ${format}, newer than ${RUN_FORMAT}`,
      hint: `it was written by Ordeal ${version}: use that version or a newer one`,
    });
  }
  const hint = `it was written by Ordeal ${version} and has since been corrupted or edited`;
  return readStoredJson(path, 'test', { strict, hint }) as StoredTest;
}

/** The faults that were planned; null where the run has no plan any more. */
export function readStoredPlan(directory: string): FaultPlan | null {
  const path = join(directory, RunFile.plan);
  return existsSync(path) ? (readStoredJson(path, 'plan') as FaultPlan) : null;
}

/** Where the run's failure comes from; null where nobody has found that out. */
export function readStoredOrigin(directory: string): Origin | null {
  const path = join(directory, RunFile.origin);
  return existsSync(path) ? (readStoredJson(path, 'origin') as Origin) : null;
}
