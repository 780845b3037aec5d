// Decides whether a stored sweep continues, is refused, or is replaced by a new sweep.

import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { InterruptedError, UsageError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { canonicalJson, type Json, type JsonObject } from '../../base/json.ts';
import { shortHash } from '../../base/short-hash.ts';
import { count } from '../../base/text.ts';
import { readClusterFacts } from '../../launch/cluster-facts.ts';
import { runDefaults } from '../../run/defaults.ts';
import {
  createRunDirectory,
  RunFile,
  readStoredTest,
  writeWholeFile,
} from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import { compareSoftware } from '../../software/compare.ts';
import type { Software } from '../../software/types.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { RECORDED_CONFIG } from '../recorded-files.ts';
import type { SweepRequest } from '../request.ts';
import type { SweepOutcome, SweepResults } from '../types.ts';
import { isSweep } from './find-sweep.ts';

/** In a sweep that was started again: the relative path of the new sweep. */
const SUCCESSOR_FILE = 'successor';

/** An earlier command has already started this sweep again, so the request resumes that one. */
export interface ReplacedSweep {
  readonly successor: string;
  readonly notes: readonly string[];
}

export interface OpenedSweep {
  readonly directory: string;
  /** A hash of the settings and the config with which the sweep began. */
  readonly fingerprint: string;
  readonly software: Software | undefined;
  /** Set if earlier results are kept. */
  readonly stored: SweepResults | null;
  /** Why they are not kept, if the request was to resume. */
  readonly notes: readonly string[];
}

/** Throws a `UsageError` if the stored sweep had other settings. */
export function requireSameSettings(
  request: SweepRequest,
  spec: RunSpec,
  { directory, results }: SweepOutcome,
): void {
  const stored = results.resume?.fingerprint;
  // Earlier versions set this field only for clusters that reported roles.
  const { baseTimeLimitMs, ...older } = spec;
  const matches = (source?: string): boolean =>
    [spec, older].some((each) => stored === fingerprintOf(request, each, source));
  if (matches()) return;
  // An edited config or an upgraded suite is a change of the software, which can be accepted.
  const first = join(directory, results.runs[0]?.directory ?? '');
  const source = existsSync(join(first, RunFile.test)) ? readStoredTest(first).source : undefined;
  if (matches(source?.sha256)) return;
  throw new UsageError({
    message: `--resume: the sweep in ${directory} had another config or other settings`,
    hint: 'use the command that it printed, or start a new sweep',
  });
}

/** Throws a `UsageError` if other workloads shared the scenarios of the stored sweep. */
export function requireSameWorkloads(
  listed: readonly Chosen[],
  { directory, results }: SweepOutcome,
): void {
  const stored = (results.workloads ?? []).map(({ name }) => name).join(', ');
  if (stored === listed.map(({ workload }) => workload.name).join(', ')) return;
  throw new UsageError({
    message: `--resume: the sweep in ${directory} had other workloads: ${stored}`,
    hint: 'use the command that it printed and the same `gateWorkloads`, or start a new sweep',
  });
}

function fingerprintOf(
  { chosen }: SweepRequest,
  // Sweeps of earlier versions lack these fields, and can still be resumed.
  { toDerive, rehearsalTimeoutMs, failureDetectors, ...others }: RunSpec,
  source: string = chosen.system.source?.sha256 ?? '',
): string {
  // A sweep without this field also ran with the configured timeouts.
  const compared = { ...others, ...(failureDetectors === 'short' && { failureDetectors }) };
  return shortHash(canonicalJson([compared, source, ...(chosen.request.nemesis ?? [])] as Json));
}

/** Rejects with a `UsageError` if the user has changed the project since `earlier`. */
export async function openSweep(
  request: SweepRequest,
  spec: RunSpec,
  earlier: SweepOutcome | null,
  onNote: (text: string) => void,
): Promise<OpenedSweep | ReplacedSweep> {
  const { chosen, runtime, signal, settings, ignoredFiles = [] } = request;
  const written = [chosen.request.out, earlier?.directory, request.directory];
  const deploy = async (): Promise<readonly JsonObject[]> => [
    await readClusterFacts(spec, { chosen, runtime, signal, note: onNote }),
  ];
  const { software, difference } = await compareSoftware(
    {
      registry: chosen.registry,
      setups: [{ ...chosen, runtime }],
      salt: `${spec.system} ${spec.seed}`,
      signal,
      ignoredFiles: [...ignoredFiles, ...written.flatMap((path) => (path ? resolve(path) : []))],
      acceptChanges: settings.acceptChanges,
      pods: runtime.name === 'kubernetes' ? { deploy, isWatched: true } : undefined,
    },
    earlier === null ? null : earlier.results.resume?.software,
  );
  const fresh = { fingerprint: fingerprintOf(request, spec), software, stored: null, notes: [] };
  if (earlier === null)
    return { ...fresh, directory: request.directory ?? createDirectory(spec, chosen.request.out) };
  const { directory, results } = earlier;
  if (signal.aborted && Object.keys(software?.unidentified ?? {}).length > 0)
    throw new InterruptedError({ message: 'interrupted before the sweep was resumed' });
  if (difference === null) {
    const { fingerprint } = results.resume ?? fresh;
    return { ...fresh, directory, fingerprint, stored: results };
  }
  const { length } = results.violations;
  const found = length === 0 ? '' : `, which found ${count(length, 'violation')}`;
  const note = (path: string, action = 'starts again'): string =>
    `${difference.text}, so this sweep ${action}; to continue the earlier one${found}, use --resume ${path} --accept-changes`;
  // The cell of a campaign keeps its directory.
  if (request.directory !== undefined)
    return { ...fresh, directory, notes: [note(setAside(directory))] };
  if (difference.isInProject) {
    throw new UsageError({
      message: `--resume: since the sweep in ${directory} began, ${difference.text}`,
      hint: 'start a new sweep without --resume, or add --accept-changes to continue and keep its results',
    });
  }
  // Otherwise a script that repeats `--resume DIR` would never finish.
  const successor = lastSuccessor(directory);
  if (successor !== null)
    return { successor, notes: [note(directory, `was replaced by ${successor}`)] };
  const created = createSuccessor(directory, spec, chosen.request.out);
  return { ...fresh, directory: created, notes: [note(directory)] };
}

function createDirectory({ system, seed }: RunSpec, out: string = runDefaults.out): string {
  return createRunDirectory(out, system, `sweep-${hostTimestamp()}`, seed);
}

/** Beside the earlier sweep unless that was moved, because a recorded config has a relative path. */
function createSuccessor(earlier: string, spec: RunSpec, out: string | undefined): string {
  const parent = dirname(resolve(earlier));
  const recorded = join(earlier, RECORDED_CONFIG);
  // The name alone is no evidence, because a project is often named like its system.
  const isInPlace =
    basename(parent) === spec.system && [recorded, join(parent, '../latest')].some(existsSync);
  const directory = createDirectory(spec, isInPlace ? dirname(parent) : out);
  if (existsSync(recorded)) copyFileSync(recorded, join(directory, RECORDED_CONFIG));
  writeWholeFile(join(earlier, SUCCESSOR_FILE), relative(earlier, directory));
  return directory;
}

/** Null if the sweep has no successor that still exists. */
function lastSuccessor(directory: string): string | null {
  const chain = new Set([resolve(directory)]);
  // The set grows during the loop.
  for (const each of chain) {
    const file = join(each, SUCCESSOR_FILE);
    if (!existsSync(file)) break;
    const next = resolve(each, readText(file, LIMITS.settings));
    if (chain.has(next)) return null;
    if (isSweep(next)) chain.add(next);
  }
  return [...chain].slice(1).at(-1) ?? null;
}

/** Moves a sweep into a subdirectory, so that its findings can still be read. */
function setAside(directory: string): string {
  const names = readdirSync(directory).filter((name) => !name.startsWith('outdated-'));
  const target = join(directory, `outdated-${hostTimestamp().replaceAll(':', '')}`);
  mkdirSync(target);
  for (const name of names) renameSync(join(directory, name), join(target, name));
  return target;
}
