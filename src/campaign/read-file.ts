// Reads a campaign file and validates it against its schema. Errors name file, line and column.

import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { checkSchema } from '../yaml/check-schema.ts';
import { LocatedFile } from '../yaml/located-file.ts';
import { campaignSchema } from './file-schema.ts';
import type { CampaignFile } from './file-types.ts';

export interface ReadCampaign {
  readonly content: CampaignFile;
  /** Locates errors that the schema cannot detect. */
  readonly file: LocatedFile;
}

/** Throws an `InputError`. */
export function readCampaignFile(path: string): ReadCampaign {
  const file = new LocatedFile(path, readText(path, LIMITS.campaign), LIMITS.campaignTokens);
  const value = file.value();
  checkSchema(file, value, campaignSchema);
  return { content: value as CampaignFile, file };
}
