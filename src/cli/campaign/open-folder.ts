// Opens the folder of a campaign: a new one, or with `--resume` the one that tested the same software.

import { resolve } from 'node:path';
import { count, sentenceList } from '../../base/text.ts';
import { CampaignFolder, findResumable, type Predecessor } from '../../campaign/campaign-folder.ts';
import { isUnfinishedSweep } from '../../campaign/cell-gate.ts';
import { compareSoftware, type SoftwareContext } from '../../campaign/software.ts';
import type { CampaignPlan, PlannedCell } from '../../campaign/types.ts';
import { shownPath } from '../shown-path.ts';
import type { CampaignOptions } from './options.ts';

export interface FolderContext extends Pick<SoftwareContext, 'registry' | 'runtimes'> {
  /** The campaign file. The plan's hash covers all of it that affects a result. */
  readonly file: string;
  readonly note: (text: string) => void;
}

export async function openFolder(
  plan: CampaignPlan,
  cells: readonly PlannedCell[],
  { out, shard, keep, resume, corpus, reporter }: CampaignOptions,
  { file, note, ...context }: FolderContext,
): Promise<CampaignFolder> {
  const earlier = resume ? findResumable({ out, plan, shard }) : null;
  const ignoredFiles = [file, out, corpus, ...reporter.map(({ path }) => path)].flatMap((path) =>
    path === null ? [] : resolve(path),
  );
  const { software, changed, unchecked } = await compareSoftware(cells, earlier?.header.software, {
    ...context,
    ignoredFiles,
  });
  const place = { out, plan, shard, keepAll: keep === 'all', software };
  if (earlier !== null && changed.length > 0) {
    note(
      `${sentenceList(changed)} changed since ${shownPath(earlier.path)} began; starting a new campaign`,
    );
    return CampaignFolder.create(place);
  }
  const resumed = earlier === null ? null : CampaignFolder.resume(place);
  if (resumed === null) {
    if (resume) note('no campaign of this plan to resume; starting a new one');
    return CampaignFolder.create(place);
  }
  for (const text of resumeNotes(resumed, cells)) note(text);
  if (unchecked.length > 0) {
    note(
      `resumed without comparing ${sentenceList(unchecked)}; if the code has changed, omit --resume`,
    );
  }
  return resumed;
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
