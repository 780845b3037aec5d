// Reads and validates campaign files and known files. Errors name file, line and column.

import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import type { JsonObject } from '../base/json.ts';
import { checkSchema } from '../yaml/check-schema.ts';
import { LocatedFile } from '../yaml/located-file.ts';
import { campaignSchema, knownFileSchema } from './file-schema.ts';
import type { CampaignFile, FileKnown } from './file-types.ts';
import { checkExpiryDates } from './known-entries.ts';

export interface ReadCampaign {
  readonly content: CampaignFile;
  /** Locates errors that the schema cannot detect. */
  readonly file: LocatedFile;
}

/** Throws an `InputError`. */
export function readCampaignFile(path: string): ReadCampaign {
  return readChecked<CampaignFile>(path, campaignSchema);
}

/** Reads the accepted findings of a sweep. Throws an `InputError`. */
export function readKnownFile(path: string): readonly FileKnown[] {
  const { content, file } = readChecked<{ known?: FileKnown[] | null } | null>(
    path,
    knownFileSchema,
    'a known file',
  );
  const entries = content?.known ?? [];
  checkExpiryDates(file, entries);
  return entries;
}

export function readChecked<Content>(
  path: string,
  schema: JsonObject,
  subject?: string,
): { readonly content: Content; readonly file: LocatedFile } {
  const wording = subject === undefined ? {} : { subject, remedy: 'remove outdated entries' };
  const text = readText(path, { ...LIMITS.campaign, ...wording });
  const file = new LocatedFile(path, text, { ...LIMITS.campaignTokens, ...wording });
  const value = file.value();
  checkSchema(file, value, schema);
  return { content: value as Content, file };
}
