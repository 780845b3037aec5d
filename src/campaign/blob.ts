// What a shard hands over: the whole plan, its own part of it, and what became of that. `ordeal
// merge` needs nothing else, and a checksum tells it where a file was cut short or edited.

import { InputError, messageOf } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { checkJsonSize } from '../base/input/read-json.ts';
import { unframeBlobs } from './blob-frames.ts';
import { hashOf } from './plan.ts';
import { CAMPAIGN_FORMAT, type CampaignPlan, type CellResult } from './types.ts';

export interface Blob {
  readonly type: 'ordeal-blob';
  readonly format: number;
  readonly plan: CampaignPlan;
  /** `2/8`; null for the whole plan. */
  readonly shard: string | null;
  readonly startedAt: string;
  readonly wallMs: number;
  readonly results: readonly CellResult[];
  /** SHA-256 over all of the above. */
  readonly checksum: string;
}

export function makeBlob(
  parts: Pick<Blob, 'plan' | 'shard' | 'startedAt' | 'wallMs' | 'results'>,
): Blob {
  const { plan, shard, startedAt, wallMs, results } = parts;
  const type = 'ordeal-blob';
  const body = { type, format: CAMPAIGN_FORMAT, plan, shard, startedAt, wallMs, results } as const;
  return { ...body, checksum: hashOf(body) };
}

/**
 * The blobs of a file: one, or those that a log holds in lines. Throws an `InputError` as
 * `readBlob` does.
 */
export function readBlobs(path: string): readonly Blob[] {
  const text = readText(path, LIMITS.blob);
  if (!/ordeal-blob \d+\/\d+ /.test(text)) return [parseBlob(path, text)];
  return Array.from(unframeBlobs(text, path), (each) => parseBlob(path, each));
}

/** Throws an `InputError` where the file is no blob, was cut short, or was changed since. */
export function readBlob(path: string): Blob {
  return parseBlob(path, readText(path, LIMITS.blob));
}

/** Like `readBlob`, for text. `path` names it in errors. */
export function parseBlob(path: string, text: string): Blob {
  checkJsonSize(text, path);
  let blob: Blob;
  try {
    blob = JSON.parse(text) as Blob;
  } catch (cause) {
    const line = lineCount(text);
    const message = `${path}:${line}: invalid or truncated blob: ${messageOf(cause)}`;
    throw new InputError({ message, hint: 'download the blob of that shard again', cause });
  }
  if (blob?.type !== 'ordeal-blob' || !Array.isArray(blob.results) || blob.plan == null) {
    const hint = 'to write a blob, run: ordeal campaign FILE --shard 1/2 --reporter blob=FILE';
    throw new InputError({ message: `${path}:1: not a blob file`, hint });
  }
  if (blob.format > CAMPAIGN_FORMAT) {
    const hint = `it was written by Ordeal ${blob.plan.version}: merge with that version`;
    throw new InputError({
      message: `${path}:1: blob format ${blob.format} is not supported`,
      hint,
    });
  }
  const { checksum, ...body } = blob;
  if (hashOf(body) === checksum) return blob;
  const message = `${path}:1: checksum mismatch: the blob was modified after it was written`;
  throw new InputError({ message, hint: 'download the blob of that shard again' });
}

/** A huge text has too many lines for an array. */
function lineCount(text: string): number {
  let count = 1;
  for (let at = 0; at < text.length; at++) if (text[at] === '\n') count++;
  return count;
}
