// Results that come from other software than the user's current one.

import { shortenedList } from '../../base/text.ts';
import type { RunWarning } from '../../results/run.ts';
import type { CoverageLimit } from '../limits.ts';

/** A chart that generates names has new ones in each cluster. */
const VARYING_SHOWN = 4;

export interface SoftwareLimit {
  readonly code: 'software-changed';
  readonly text: string;
}

/** `difference` is a clause such as "notes.md changed". */
export function keptResults(difference: string): SoftwareLimit {
  return changed(`--accept-changes kept earlier results, although ${difference}`);
}

export function skippedSeeds(difference = 'the software has changed'): SoftwareLimit {
  return changed(`--accept-changes skipped seeds that passed earlier, although ${difference}`);
}

/** The gaps whose texts a record of the software has stored. */
export function acceptedChanges(texts: readonly string[]): readonly SoftwareLimit[] {
  return texts.map(changed);
}

/** `names` are those of deployed objects, such as `ConfigMap db`. */
export function varyingDeployment(names: readonly string[]): readonly CoverageLimit[] {
  if (names.length === 0) return [];
  const text = `the deployed ${shortenedList(names, VARYING_SHOWN)} differed between clusters, so the runs may have tested different settings; set the values that the chart generates, and pin its version`;
  return [{ code: 'deployment-varies', text }];
}

export function unreadDeployment(names: readonly string[]): readonly CoverageLimit[] {
  if (names.length === 0) return [];
  const text = `the deployed ${shortenedList(names, VARYING_SHOWN)} could not be read, so the runs may have tested different settings; give the context the right to list them, or keep finished Jobs and pods`;
  return [{ code: 'deployment-varies', text }];
}

function changed(text: string): SoftwareLimit {
  return { code: 'software-changed', text };
}

/** The simulator refuses native add-ons. A program can do without the optional ones. */
export function assumedFallbacks(
  refusals: readonly { readonly text: string; readonly isOptional?: boolean | undefined }[],
): readonly RunWarning[] {
  const assumption = 'The verdict assumes that the program falls back to JavaScript';
  return refusals
    .filter(({ isOptional }) => isOptional)
    .map(({ text }) => ({ code: 'fallback-assumed', text: `${text}. ${assumption}` }));
}
