// Fills in a sweep's settings, refuses what is impossible, and creates or reopens its directory.

import { freemem } from 'node:os';
import { resolve } from 'node:path';
import { usesFootprints } from '../../checkers/footprints/reading.ts';
import { hostTimestamp } from '../base/clock.ts';
import { UsageError } from '../base/errors.ts';
import { canonicalJson, type Json } from '../base/json.ts';
import { randomSeed } from '../base/random.ts';
import { shortHash } from '../base/short-hash.ts';
import { executeRun } from '../launch/execute.ts';
import { canSnapshot, prepareSnapshot } from '../launch/snapshot.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { runDefaults } from '../run/defaults.ts';
import type { PointSelection } from '../run/points/types.ts';
import { createRunDirectory } from '../run/stored-run.ts';
import type { Runtime } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { makeSpec, type PlannedRun, settingNotes } from '../spec/make-spec.ts';
import { requireVariables } from '../system/variables.ts';
import { chooseKinds, type SweptKinds, withStepLevels } from './choose-kinds.ts';
import { requiredLevels } from './required-levels.ts';
import { checkSoftware, type Software } from './software/check.ts';
import { readSweep } from './stored-sweep.ts';
import type { SkippedWrite, SweepResults, SweepSettings, UntestedWrite } from './types.ts';

export interface SweepRequest {
  readonly chosen: Chosen;
  readonly runtime: Runtime;
  readonly settings: SweepSettings;
  readonly signal: AbortSignal;
  /** The absolute paths of files that may change before a resume. */
  readonly ignoredFiles?: readonly string[] | undefined;
  /** An existing directory to use instead of a new one. */
  readonly directory?: string | undefined;
  /** The recorded write routes for which there is no action. */
  readonly untested?: readonly UntestedWrite[] | undefined;
  /** The writes of recorded reads that count as bookkeeping. */
  readonly skipped?: readonly SkippedWrite[] | undefined;
}

export interface PlannedSweep
  extends SweptKinds,
    Pick<SweepRequest, 'chosen' | 'runtime' | 'signal' | 'untested' | 'skipped'> {
  readonly execute: typeof executeRun;
  /** Absent if this system cannot start from a snapshot. */
  readonly prepare?: typeof prepareSnapshot | undefined;
  readonly isApplication: boolean;
  readonly hasFootprints: boolean;
  /** What all of its runs have in common. */
  readonly planned: PlannedRun;
  readonly directory: string;
  readonly selection: PointSelection;
  readonly timeLimitMs: number;
  readonly jobs: number;
  readonly bail: boolean;
  readonly fingerprint: string;
  readonly software: Software;
  /** Set if the sweep is resumed. */
  readonly stored: SweepResults | null;
}

export const TIME_LIMIT_MS = 600_000;
/** Runs mostly wait, so memory limits their number before the processors do. */
const JOBS = { maximum: 4, withEvents: 6, bytesEach: 2 ** 31 };

export async function planSweep(request: SweepRequest): Promise<PlannedSweep> {
  const { chosen, runtime, settings, signal } = request;
  const { system } = chosen;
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
  const fingerprint = shortHash(
    canonicalJson([
      compared,
      system.source?.sha256 ?? '',
      ...(chosen.request.nemesis ?? []),
    ] as Json),
  );
  if (stored !== null && stored.resume?.fingerprint !== fingerprint) {
    throw new UsageError({
      message: `--resume: the sweep in ${settings.resume} had another config or other settings`,
      hint: 'use the command that it printed, or start a new sweep',
    });
  }
  const { kinds, events, notes } = chooseKinds({
    chosen,
    spec: planned.spec,
    capabilities,
    stored,
    selection: { points, only, levels },
    namedLevels: settings.levels,
  });
  const resumed =
    settings.resume === undefined
      ? null
      : { directory: settings.resume, software: stored?.resume?.software };
  const checked = await checkSoftware({ ...request, fingerprint, resumed });
  const { out = runDefaults.out } = chosen.request;
  const directory =
    settings.resume ??
    request.directory ??
    createRunDirectory(out, system.name, `sweep-${hostTimestamp()}`, seed);
  const affordable = Math.max(
    1,
    Math.min(events ? JOBS.withEvents : JOBS.maximum, Math.floor(freemem() / JOBS.bytesEach)),
  );
  return {
    chosen: { ...chosen, request: { ...chosen.request, metrics: chosen.request.metrics ?? false } },
    ...{ runtime, signal, planned, kinds, events, fingerprint, stored, isApplication },
    prepare: canSnapshot({ chosen, planned, runtime }) ? prepareSnapshot : undefined,
    execute: executeRun,
    hasFootprints: usesFootprints(system, chosen.workload),
    untested: request.untested,
    skipped: request.skipped,
    software: checked.software,
    directory: resolve(directory),
    selection: {
      points: points?.filter((kind) => (kind === 'events' ? events : kinds.includes(kind))),
      only,
      shard,
      levels: withStepLevels(levels, { kinds, events }),
    },
    notes: [...planned.notes, ...notes, ...checked.notes],
    timeLimitMs: settings.timeLimitMs ?? TIME_LIMIT_MS,
    jobs: runtime.name === 'sim' ? 1 : (settings.jobs ?? affordable),
    bail: settings.bail === true,
  };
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
