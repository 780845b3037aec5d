// The folder of a campaign, below that of its runs: `runs/campaigns/<UTC time>-<name>/` with its
// plan, its journal and its reports. The runs themselves lie where all runs lie.

import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import {
  assert,
  HarnessError,
  InputError,
  messageOf,
  OrdealError,
  UsageError,
} from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { readJsonText } from '../base/input/read-json.ts';
import { createNewFolder } from '../base/new-folder.ts';
import type { RunResults } from '../results/run.ts';
import { createRunDirectory, isWorthKeeping, RunFile } from '../run/stored/stored-run.ts';
import { isSweep } from '../sweep/stored/find-sweep.ts';
import type { Limit } from '../verdict/limits.ts';
import { wasInterrupted } from '../verdict/run-facts.ts';
import { type CarriedOver, carryOver, withWarnings } from './carry-over.ts';
import {
  Journal,
  type JournalHeader,
  type JournalLine,
  type ReadJournal,
  readJournal,
  readJournalHeader,
} from './journal.ts';
import { seal } from './plan.ts';
import { endOfResults } from './run-end.ts';
import type { CellStore } from './runner.ts';
import { cellsOfShard, shardText } from './shard.ts';
import {
  type Attempt,
  CAMPAIGN_FORMAT,
  type CampaignPlan,
  type PlannedCell,
  type Shard,
} from './types.ts';

/** Files of a campaign's folder. */
const CampaignFileName = {
  plan: 'plan.json',
  journal: 'journal.jsonl',
  lock: 'lock',
} as const;

const CAMPAIGNS = 'campaigns';

export interface FolderOptions {
  /** Where runs are stored. */
  readonly out: string;
  readonly plan: CampaignPlan;
  readonly shard: Shard | null;
  /** Whether simulations that pass are kept as well. */
  readonly keepAll: boolean;
  readonly software?: JournalHeader['software'];
}

/** The campaign of another version or other software, whose results a new one took over. */
export interface Predecessor extends CarriedOver {
  readonly path: string;
  readonly version: string;
  /** The journal lines that name the directories in which sweeps continue. */
  readonly starts: readonly JournalLine[];
}

export class CampaignFolder implements CellStore {
  readonly path: string;
  /** Attempts of earlier sessions, by cell. */
  readonly before: ReadonlyMap<string, readonly Attempt[]>;
  /** Set in the session that took over another campaign's results. */
  readonly predecessor: Predecessor | null;
  readonly #options: FolderOptions;
  readonly #journal: Journal;
  /** Each cell's last directory in earlier sessions, in which a sweep continues. */
  readonly #started = new Map<string, string>();

  private constructor(
    path: string,
    options: FolderOptions,
    journal: Journal,
    before: ReadonlyMap<string, readonly Attempt[]>,
    lines: readonly JournalLine[],
    predecessor: Predecessor | null = null,
  ) {
    this.path = path;
    this.before = before;
    this.predecessor = predecessor;
    this.#options = options;
    this.#journal = journal;
    for (const line of lines) {
      if (line.type === 'start') this.#started.set(line.cell, resolve(options.out, line.directory));
    }
    const outputs = options.software?.outputs;
    journal.add({ type: 'session', at: hostTimestamp(), pid: process.pid, outputs }, 'soon');
  }

  /** Throws a `UsageError` where nothing can be written below `out`. */
  static create(options: FolderOptions, predecessor: Predecessor | null = null): CampaignFolder {
    try {
      return CampaignFolder.#make(options, predecessor);
    } catch (cause) {
      if (cause instanceof OrdealError) throw cause;
      throw unwritable(options.out, cause);
    }
  }

  static #make(options: FolderOptions, predecessor: Predecessor | null): CampaignFolder {
    const { out, plan, shard } = options;
    const path = createFolder(out, plan.name);
    lock(path);
    const file = join(path, CampaignFileName.plan);
    writeFileSync(`${file}.new`, `${JSON.stringify(plan)}\n`);
    renameSync(`${file}.new`, file);
    const header: JournalHeader = {
      type: 'campaign',
      format: CAMPAIGN_FORMAT,
      name: plan.name,
      version: plan.version,
      planHash: plan.hash,
      shard: shard === null ? null : shardText(shard),
      startedAt: hostTimestamp(),
      software: options.software,
    };
    const kept = predecessor?.kept ?? new Map<string, readonly Attempt[]>();
    const ends = [...kept].flatMap(([cell, attempts]) =>
      attempts.map((attempt): JournalLine => ({ type: 'end', cell, attempt })),
    );
    const lines = [...(predecessor?.starts ?? []), ...ends];
    const journal = Journal.create(join(path, CampaignFileName.journal), header, lines);
    return new CampaignFolder(path, options, journal, kept, lines, predecessor);
  }

  /**
   * Continues a campaign. If it is another version's, or its results get `limits` because they are
   * of other software, this starts a new folder with the results that still apply.
   */
  static resume(
    { path, header }: StoredCampaign,
    options: FolderOptions,
    limits: readonly Limit[] = [],
  ): CampaignFolder {
    if (header.planHash !== options.plan.hash || limits.length > 0)
      return CampaignFolder.create(options, readPredecessor(path, options, limits));
    lock(path);
    return CampaignFolder.#goOn(path, join(path, CampaignFileName.journal), options);
  }

  begin({ id, spec }: PlannedCell): string {
    const started = this.#started.get(id);
    const directory =
      started !== undefined && isSweep(started) ? started : this.#createDirectory(spec);
    this.#journal.add({ type: 'start', cell: id, directory: this.#below(directory) }, 'soon');
    return directory;
  }

  end(cell: PlannedCell, directory: string, end: Attempt['end'], durationMs: number): Attempt {
    // Refused before anything was started: there is nothing to keep.
    const isStored = isSweep(directory) || (isWorthKeeping(directory) && this.#isWanted(cell, end));
    if (!isStored) rmSync(directory, { recursive: true, force: true });
    const attempt = { end, durationMs, directory: isStored ? this.#below(directory) : null };
    // A simulation that a power failure takes back runs again, to the same end.
    const durability = cell.spec.runtime === 'sim' ? 'soon' : 'now';
    this.#journal.add({ type: 'end', cell: cell.id, attempt }, durability);
    return attempt;
  }

  /** A simulation that came out as expected can be had again at any time. */
  #isWanted({ spec, expect }: PlannedCell, end: Attempt['end']): boolean {
    if (this.#options.keepAll || spec.runtime !== 'sim') return true;
    return end.kind !== 'judged' || end.verdict !== expect;
  }

  close(): void {
    this.#journal.close();
    rmSync(join(this.path, CampaignFileName.lock), { force: true });
  }

  /** From what the journal says once nobody else adds to it. */
  static #goOn(path: string, file: string, options: FolderOptions): CampaignFolder {
    const read = readJournal(file);
    assert(read !== null, 'a journal only grows');
    const { attempts, adopted } = attemptsBefore(read, options.out);
    const journal = Journal.reopen(file, read);
    for (const { cell, attempt } of adopted) journal.add({ type: 'end', cell, attempt }, 'now');
    return new CampaignFolder(path, options, journal, attempts, read.lines);
  }

  #createDirectory({ system, seed }: PlannedCell['spec']): string {
    const { out } = this.#options;
    try {
      return createRunDirectory(out, system, hostTimestamp(), seed);
    } catch (cause) {
      const message = `cannot create a run directory in ${resolve(out)}: ${messageOf(cause)}`;
      throw new HarnessError({
        message,
        hint: 'fix the cause, then continue with --resume',
        cause,
      });
    }
  }

  #below(directory: string): string {
    return relative(resolve(this.#options.out), directory);
  }
}

export interface StoredCampaign {
  readonly path: string;
  readonly header: JournalHeader;
}

/**
 * The newest campaign of the same plan and shard. If there is none: the newest campaign of the same
 * name and shard, provided that it is another version's, or differs only in its regression tests.
 */
export function findResumable({
  out,
  plan,
  shard,
}: Pick<FolderOptions, 'out' | 'plan' | 'shard'>): StoredCampaign | null {
  let newest: StoredCampaign | null = null;
  for (const path of campaignFolders(out).reverse()) {
    const file = join(path, CampaignFileName.journal);
    // Another campaign's journal may be damaged without any harm to this one.
    const header = existsSync(file) ? readJournalHeader(file) : null;
    if (header === null || header.name !== plan.name) continue;
    if (header.shard !== (shard === null ? null : shardText(shard))) continue;
    if (header.planHash === plan.hash) return { path, header };
    newest ??= { path, header };
  }
  // Only the newest: results from before it could hide a failure that it has found.
  if (newest?.header.version !== plan.version) return newest;
  return differsOnlyInRegressions(newest, plan) ? newest : null;
}

function differsOnlyInRegressions({ path, header }: StoredCampaign, plan: CampaignPlan): boolean {
  const hashOfRest = (each: CampaignPlan): string =>
    seal({ ...each, cells: each.cells.filter(({ regression }) => !regression) }).hash;
  try {
    const earlier = readPlan(join(path, CampaignFileName.plan), header.planHash);
    return hashOfRest(earlier) === hashOfRest(plan);
  } catch (error) {
    // The damaged plan of another campaign does no harm to this one.
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** The paths to which the sessions of a campaign wrote, such as reports and redirected output. */
export function outputsOf({ path }: StoredCampaign): readonly string[] {
  const { lines = [] } = readJournal(join(path, CampaignFileName.journal)) ?? {};
  return lines.flatMap((line) => (line.type === 'session' ? (line.outputs ?? []) : []));
}

/** The folder for the blobs and reports of `ordeal submit`. Throws a `UsageError`. */
export function createSubmissionFolder(out: string, name: string): string {
  try {
    return createFolder(out, name);
  } catch (cause) {
    throw unwritable(out, cause);
  }
}

function createFolder(out: string, name: string): string {
  return createNewFolder(resolve(out, CAMPAIGNS), `${hostTimestamp().replaceAll(':', '')}-${name}`);
}

function unwritable(out: string, cause: unknown): UsageError {
  const message = `--out: ${resolve(out)} cannot be written: ${messageOf(cause)}`;
  return new UsageError({ message, hint: 'specify a writable directory', cause });
}

/** Leaves the folder unchanged, so that the version that wrote it can still resume it. */
function readPredecessor(
  path: string,
  { out, plan, shard }: FolderOptions,
  limits: readonly Limit[],
): Predecessor {
  refuseLocked(path);
  const journal = readJournal(join(path, CampaignFileName.journal));
  assert(journal !== null, 'a journal only grows');
  const earlier = readPlan(join(path, CampaignFileName.plan), journal.header.planHash);
  const { attempts } = attemptsBefore(journal, out);
  const carried = carryOver(attempts, earlier, plan, cellsOfShard(plan.cells, shard));
  const limited = (attempt: Attempt): Attempt => ({
    ...attempt,
    end: withWarnings(attempt.end, limits),
  });
  const kept = new Map([...carried.kept].map(([cell, made]) => [cell, made.map(limited)]));
  // Accepting changes also keeps the progress of unfinished sweeps.
  const starts = (limits.length > 0 ? journal.lines : []).filter(
    (line) =>
      line.type === 'start' &&
      (earlier.hash === plan.hash || kept.has(line.cell)) &&
      isSweep(resolve(out, line.directory)),
  );
  return { path, version: earlier.version, ...carried, kept, starts };
}

/** Throws an `InputError` unless the file holds the plan with this hash. */
function readPlan(file: string, hash: string): CampaignPlan {
  const hint = 'restart the campaign without --resume';
  const text = readJsonText(file, LIMITS.stored);
  let plan: CampaignPlan;
  try {
    plan = seal(JSON.parse(text) as CampaignPlan);
  } catch (cause) {
    throw new InputError({ message: `${file} cannot be read: ${messageOf(cause)}`, hint, cause });
  }
  if (plan.hash === hash) return plan;
  throw new InputError({ message: `${file} does not match the plan hash in its journal`, hint });
}

/** The folders of all campaigns below `out`, oldest first. */
function campaignFolders(out: string): string[] {
  const parent = resolve(out, CAMPAIGNS);
  if (!existsSync(parent)) return [];
  return readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(parent, entry.name))
    .sort();
}

/**
 * One Ordeal at a time: two would run every cell twice. The lock of a process that is gone is taken
 * over.
 */
function lock(path: string): void {
  const file = join(path, CampaignFileName.lock);
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
  refuseLocked(path);
  writeFileSync(file, String(process.pid));
}

/** Throws a `UsageError` if another running process holds the folder's lock. */
function refuseLocked(path: string): void {
  const file = join(path, CampaignFileName.lock);
  if (!existsSync(file)) return;
  const pid = Number(readText(file, LIMITS.settings));
  if (Number.isSafeInteger(pid) && pid > 0 && pid !== process.pid && isAlive(pid)) {
    throw new UsageError({
      message: `${path} is locked by process ${pid}`,
      hint: `wait for it to finish, or remove ${file} if that process is not running this campaign`,
    });
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/**
 * What earlier sessions have shown. A verdict stays, whatever it is. A failure of the harness is no
 * result of the cell, so such a cell runs again. A run that was judged, though Ordeal was killed
 * before it could write that down, has its verdict in its folder.
 */
function attemptsBefore({ lines }: ReadJournal, out: string): Before {
  const attempts = new Map<string, Attempt[]>();
  const adopted: Adopted[] = [];
  const open = new Map<string, string>();
  const keep = (cell: string, attempt: Attempt): void => {
    attempts.set(cell, [...(attempts.get(cell) ?? []), attempt]);
  };
  for (const line of lines) {
    if (line.type === 'start') open.set(line.cell, line.directory);
    if (line.type !== 'end') continue;
    open.delete(line.cell);
    if (line.attempt.end.kind === 'judged') keep(line.cell, line.attempt);
  }
  for (const [cell, directory] of open) {
    const attempt = judgedIn(resolve(out, directory), directory);
    if (attempt === null) continue;
    keep(cell, attempt);
    adopted.push({ cell, attempt });
  }
  return { attempts, adopted };
}

interface Adopted {
  readonly cell: string;
  readonly attempt: Attempt;
}

interface Before {
  readonly attempts: ReadonlyMap<string, readonly Attempt[]>;
  /** Those that the journal does not have yet. */
  readonly adopted: readonly Adopted[];
}

function judgedIn(path: string, directory: string): Attempt | null {
  const file = join(path, RunFile.results);
  if (!existsSync(file)) return null;
  const text = readJsonText(file, LIMITS.stored);
  try {
    const results = JSON.parse(text) as RunResults;
    if (wasInterrupted(results) && results.verdict !== 'invalid') return null;
    const durations = Object.values(results.durationsMs);
    const durationMs = durations.reduce((sum, each) => sum + each, 0);
    return { end: endOfResults(results), durationMs, directory };
  } catch (cause) {
    // It was written whole, so it may hold a violation that must not be lost in silence.
    throw new InputError({
      message: `${file} cannot be read: ${messageOf(cause)}`,
      hint: `remove ${path} to run that cell again`,
      cause,
    });
  }
}
