// Opens the folder of a campaign: a new one, or with `--resume` the one that tested the same software.

import { resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { count } from '../../base/text.ts';
import {
  CampaignFolder,
  findResumable,
  outputsOf,
  type Predecessor,
} from '../../campaign/campaign-folder.ts';
import { isUnfinishedSweep } from '../../campaign/cell-gate.ts';
import type { CampaignPlan, PlannedCell } from '../../campaign/types.ts';
import { readClusterFacts } from '../../launch/cluster-facts.ts';
import type { Registry } from '../../registry/registry.ts';
import { partsOf } from '../../run/parts.ts';
import type { RunSpec } from '../../run/types.ts';
import type { Runtime, RuntimeName } from '../../runtime/types.ts';
import { compareSoftware } from '../../software/compare.ts';
import type { Setup } from '../../software/parts.ts';
import type { SoftwareOptions } from '../../software/types.ts';
import { shownPath } from '../shown-path.ts';
import type { CampaignOptions } from './options.ts';

export interface FolderContext {
  readonly registry: Registry;
  readonly runtimes: ReadonlyMap<RuntimeName, Runtime>;
  readonly software: SoftwareOptions;
  readonly note: (text: string) => void;
}

/** The campaign `file` is ignored, because the plan's hash covers all of it that affects a result. */
export function softwareOptions(
  { out, corpus, known, reporter, resume, acceptChanges }: CampaignOptions,
  file: string,
): SoftwareOptions {
  if (acceptChanges && !resume && corpus === null)
    throw new UsageError({
      message: '--accept-changes needs --resume or --corpus',
      hint: 'add --resume or --corpus, or omit --accept-changes',
    });
  const paths = [file, out, corpus, known, ...reporter.map(({ path }) => path)];
  return { acceptChanges, ignoredFiles: paths.flatMap((path) => (path ? resolve(path) : [])) };
}

export async function openFolder(
  plan: CampaignPlan,
  cells: readonly PlannedCell[],
  { out, shard, keep, resume }: CampaignOptions,
  context: FolderContext,
): Promise<CampaignFolder> {
  const { registry, note } = context;
  const { acceptChanges, ignoredFiles = [] } = context.software;
  const ordinary = cells.filter(({ regression }) => regression === undefined);
  const earlier = resume ? findResumable({ out, plan, shard }) : null;
  // Saving a regression test must not look like a change of the software.
  const specs = distinctSpecs(ordinary.length > 0 ? ordinary : cells);
  const deployed = specs.filter(({ runtime }) => runtime === 'kubernetes');
  const { software, difference, limit } = await compareSoftware(
    {
      registry,
      setups: specs.map((spec) => setupOf(spec, context)),
      pods: deployed.length > 0 ? { deploy: () => deployEach(deployed, context) } : undefined,
      salt: plan.name,
      ignoredFiles: [...ignoredFiles, ...(earlier === null ? [] : outputsOf(earlier))],
      acceptChanges,
    },
    earlier === null ? null : earlier.header.software,
  );
  const place = { out, plan, shard, keepAll: keep === 'all', software };
  if (earlier === null) {
    if (resume) note('no campaign of this plan to resume; starting a new one');
    return CampaignFolder.create(place);
  }
  if (difference !== null) {
    const folder = CampaignFolder.create(place);
    note(`not resuming ${shownPath(earlier.path)}: ${difference.text}; starting a new campaign`);
    note(
      `to keep the earlier results instead, stop this campaign, delete ${shownPath(folder.path)}, and add --accept-changes`,
    );
    return folder;
  }
  const resumed = CampaignFolder.resume(earlier, place, limit === null ? [] : [limit]);
  for (const text of resumeNotes(resumed, cells)) note(text);
  if (limit !== null) note(limit.text);
  return resumed;
}

/** One spec for each setup, in an order that does not depend on the order of the cells. */
function distinctSpecs(cells: readonly PlannedCell[]): readonly RunSpec[] {
  const specs = new Map(
    cells.map(({ spec }) => {
      const { system, runtime, nodes, options, program } = spec;
      return [JSON.stringify([system, runtime, nodes, options, program]), spec];
    }),
  );
  return [...specs].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, spec]) => spec);
}

function setupOf(spec: RunSpec, { registry, runtimes }: FolderContext): Setup {
  const { system } = partsOf(spec, registry);
  return { ...spec, system, runtime: runtimes.get(spec.runtime) as Runtime };
}

/** An interruption ends the process here, and the reaper then removes the namespace. */
async function deployEach(
  specs: readonly RunSpec[],
  { registry, runtimes, note }: FolderContext,
): Promise<readonly JsonObject[]> {
  const launch = { runtime: runtimes.get('kubernetes') as Runtime, note };
  const { signal } = new AbortController();
  const facts: JsonObject[] = [];
  for (const spec of specs)
    facts.push(
      await readClusterFacts(spec, { ...launch, signal, chosen: partsOf(spec, registry) }),
    );
  return facts;
}

function resumeNotes(
  { path, before, predecessor }: CampaignFolder,
  cells: readonly PlannedCell[],
): readonly string[] {
  if (predecessor !== null) return predecessorNotes(predecessor, cells.length);
  const done = cells.filter(({ id }) => before.get(id)?.some((each) => !isUnfinishedSweep(each)));
  return [`resuming ${shownPath(path)}: ${done.length} of ${count(cells.length, 'cell')} done`];
}

function predecessorNotes({ path, version, kept, dropped }: Predecessor, cells: number): string[] {
  const notes = [
    `resuming ${shownPath(path)} of Ordeal ${version}: keeping its results for ${kept.size} of ${count(cells, 'cell')}`,
  ];
  if (dropped.size > 0) {
    const reason = 'the settings differ, or the cell is no longer in this plan or shard';
    notes.push(`not keeping its results for ${count(dropped.size, 'cell')}: ${reason}`);
  }
  for (const [id, attempts] of dropped) {
    if (attempts.some(({ end }) => end.kind === 'judged' && end.verdict === 'invalid')) {
      notes.push(`${id} was invalid in Ordeal ${version}, and that result is not kept`);
    }
  }
  return notes;
}
