// Fills in a sweep's settings, refuses what is impossible, and creates or reopens its directory.

import { freemem } from 'node:os';
import { resolve } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import { CapabilityError, UsageError } from '../base/errors.ts';
import { canonicalJson, type Json } from '../base/json.ts';
import { randomSeed } from '../base/random.ts';
import { shortHash } from '../base/short-hash.ts';
import { missingFor } from '../faults/capabilities.ts';
import { needsByKind, type PointKind, pointKinds } from '../faults/vocabulary/point.ts';
import { executeRun } from '../launch/execute.ts';
import { canSnapshot, prepareSnapshot } from '../launch/snapshot.ts';
import { hasServers, isStockServer, lacksVolumes, nodeKindOf } from '../registry/node-kind.ts';
import { runDefaults } from '../run/defaults.ts';
import { type PointSelection, type SweepLevel, sweepLevels } from '../run/points/types.ts';
import { createRunDirectory } from '../run/stored-run.ts';
import type { Capabilities, Runtime } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { makeSpec, type PlannedRun, settingNotes } from '../spec/make-spec.ts';
import { nodeNames } from '../system/node-names.ts';
import { requireVariables } from '../system/variables.ts';
import { requiredLevels } from './required-levels.ts';
import { checkSoftware, type Software } from './software/check.ts';
import { readSweep } from './stored-sweep.ts';
import type { SweepResults, SweepSettings } from './types.ts';

export interface SweepRequest {
  readonly chosen: Chosen;
  readonly runtime: Runtime;
  readonly settings: SweepSettings;
  readonly signal: AbortSignal;
  /** An existing directory to use instead of a new one. */
  readonly directory?: string | undefined;
}

export interface PlannedSweep extends Pick<SweepRequest, 'chosen' | 'runtime' | 'signal'> {
  readonly execute: typeof executeRun;
  /** Absent if this system cannot start from a snapshot. */
  readonly prepare?: typeof prepareSnapshot | undefined;
  readonly isApplication: boolean;
  /** What all of its runs have in common. */
  readonly planned: PlannedRun;
  readonly directory: string;
  readonly kinds: readonly PointKind[];
  readonly selection: PointSelection;
  readonly notes: readonly string[];
  readonly timeLimitMs: number;
  readonly jobs: number;
  readonly bail: boolean;
  readonly fingerprint: string;
  readonly software: Software;
  /** Set if the sweep is resumed. */
  readonly stored: SweepResults | null;
}

const NO_FILES =
  'files were not swept, because no service but a stock database has a volume; add --points calls,files to sweep them';
const TIME_LIMIT_MS = 600_000;
/** Runs mostly wait, so memory limits their number before the processors do. */
const JOBS = { maximum: 4, bytesEach: 2 ** 31 };

export async function planSweep(request: SweepRequest): Promise<PlannedSweep> {
  const { chosen, runtime, settings, signal } = request;
  const { system } = chosen;
  if (!hasServers(system)) {
    throw new CapabilityError({
      message: `${system.name} cannot be swept: its nodes exchange messages through Ordeal, and have no connections or files of their own`,
      hint: 'use ordeal hunt, which searches the schedules of such programs',
    });
  }
  requireVariables(system.variables?.());
  const stored = settings.resume === undefined ? null : readSweep(settings.resume);
  const { points, only, shard } = stored?.selection ?? settings;
  // A resumed sweep can add levels, but not drop one that it requires.
  const kept = stored === null ? [] : requiredLevels(stored.selection);
  const levels = settings.levels
    ? [...new Set([...kept, ...settings.levels])]
    : stored?.selection.levels;
  const isApplication = system.recovery?.isApplication === true;
  const capabilities = await runtime.capabilities(nodeKindOf(system, chosen));
  const seed = stored?.seed ?? chosen.request.seed ?? randomSeed();
  const planned = baseRun(chosen, runtime, seed);
  // Sweeps of earlier versions lack these fields, and can still be resumed.
  const { toDerive, rehearsalTimeoutMs, ...compared } = planned.spec;
  const fingerprint = shortHash(canonicalJson([compared, system.source?.sha256 ?? ''] as Json));
  if (stored !== null && stored.resume?.fingerprint !== fingerprint) {
    throw new UsageError({
      message: `--resume: the sweep in ${settings.resume} had another config or other settings`,
      hint: 'use the command that it printed, or start a new sweep',
    });
  }
  // The file system for storage faults would only slow such a stack down.
  const skipsFiles =
    points === undefined &&
    isApplication &&
    nodeNames(planned.spec).every((id) => isStockServer(system, id) || lacksVolumes(system, id));
  if (skipsFiles || points?.includes('files') === false) refuseFileLevel(settings.levels);
  const requested = points ?? (levels?.includes('files') ? pointKinds : undefined);
  const { kinds, notes } = chooseKinds(skipsFiles ? ['calls'] : requested, capabilities);
  const resumed =
    settings.resume === undefined
      ? null
      : { directory: settings.resume, software: stored?.resume?.software };
  const checked = await checkSoftware({ chosen, runtime, signal, fingerprint, resumed });
  const { out = runDefaults.out } = chosen.request;
  const directory =
    settings.resume ??
    request.directory ??
    createRunDirectory(out, system.name, `sweep-${hostTimestamp()}`, seed);
  const affordable = Math.max(1, Math.min(JOBS.maximum, Math.floor(freemem() / JOBS.bytesEach)));
  return {
    chosen: { ...chosen, request: { ...chosen.request, metrics: chosen.request.metrics ?? false } },
    ...{ runtime, signal, planned, kinds, fingerprint, stored, isApplication },
    prepare: canSnapshot({ chosen, planned, runtime }) ? prepareSnapshot : undefined,
    execute: executeRun,
    software: checked.software,
    directory: resolve(directory),
    selection: { points, only, shard, levels },
    notes: [...planned.notes, ...notes, ...checked.notes, ...(skipsFiles ? [NO_FILES] : [])],
    timeLimitMs: settings.timeLimitMs ?? TIME_LIMIT_MS,
    jobs: runtime.name === 'sim' ? 1 : (settings.jobs ?? affordable),
    bail: settings.bail === true,
  };
}

/** The level would pass without any fault. `--level all` means those that apply. */
function refuseFileLevel(levels: readonly SweepLevel[] = []): void {
  const isAll = sweepLevels.every((level) => level === 'core' || levels.includes(level));
  if (isAll || !levels.includes('files')) return;
  throw new UsageError({
    message: '--level files: this sweep covers only calls',
    hint: 'start a sweep with --points calls,files; only files in volumes are swept',
  });
}

function baseRun(chosen: Chosen, { name }: Runtime, seed: number): PlannedRun {
  const request = { ...chosen.request, bail: undefined, seed };
  const planned = makeSpec(
    { ...chosen, request, nemeses: [] },
    { runtime: name, capabilities: null, seed },
  );
  // A held call needs a second client.
  const concurrency = Math.max(2, planned.spec.concurrency);
  const spec = {
    ...planned.spec,
    concurrency,
    plan: [],
    timeLimitMs: 0,
    liveness: 'none' as const,
  };
  return { ...planned, spec, notes: [...planned.notes, ...settingNotes(chosen.system, spec)] };
}

function chooseKinds(
  requested: readonly PointKind[] | undefined,
  capabilities: Capabilities,
): Pick<PlannedSweep, 'kinds' | 'notes'> {
  const wanted = pointKinds.filter((kind) => requested?.includes(kind) ?? true);
  const lacks = wanted.flatMap((kind) => {
    const [lack] = needsByKind[kind].flatMap((need) => missingFor(need, capabilities) ?? []);
    return lack
      ? { kind, message: `${kind} cannot be swept: ${lack.reason}`, hint: lack.remedy }
      : [];
  });
  const kinds = wanted.filter((kind) => lacks.every((lack) => lack.kind !== kind));
  if (lacks[0] && (requested !== undefined || kinds.length === 0))
    throw new CapabilityError(lacks[0]);
  return { kinds, notes: lacks.map(({ message, hint }) => `${message}; ${hint}`) };
}
