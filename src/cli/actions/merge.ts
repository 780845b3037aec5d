// What `ordeal merge BLOBS…` does: the shards of a campaign, as one result and one gate.

import { resolve } from 'node:path';
import { readBlobs } from '../../campaign/blob.ts';
import { mergeBlobs } from '../../campaign/merge.ts';
import { keepFoundRuns } from '../campaign/found-runs.ts';
import type { reportOptions } from '../campaign/options.ts';
import { reportCampaign } from '../campaign/report.ts';
import type { CommandContext, OptionValues } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import { prepareGate } from '../gate/prepare.ts';

export async function run(
  { output, version }: CommandContext,
  paths: readonly string[],
  options: OptionValues<typeof reportOptions>,
): Promise<ExitCode> {
  // The results already exist, so a report that cannot be written must not hide them.
  const reporting = { ...prepareGate({ known: options.known }), reporters: options.reporter };
  const merged = mergeBlobs(
    paths.flatMap((path) => readBlobs(path).map((blob) => ({ path, blob }))),
  );
  const { plan } = merged;
  const results = await keepFoundRuns(merged, { out: options.out, version });
  const outcome = { ...merged, results, cells: plan.cells, shard: null, codes: [] };
  return reportCampaign(output, outcome, { ...options, reporting, folder: resolve('.') }).exitCode;
}
