// What the runs of a search have reached, stored for `ordeal coverage` and told in a sentence.

import { basename } from 'node:path';
import { HarnessError } from '../../base/errors.ts';
import { packageVersion } from '../../base/package-root.ts';
import type { Coverage } from '../../coverage/coverage.ts';
import { type Overview, overviewOf } from '../../coverage/overview.ts';
import { chanceText } from '../../report/coverage.ts';
import { type Line, span } from '../../report/line.ts';
import { commandLine } from '../../report/repeat-command.ts';
import { storeSearch } from '../../search/stored-search.ts';
import { shownPath } from '../shown-path.ts';

export interface Searched {
  readonly system: string;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  /** Its runs that are stored. */
  readonly stored: readonly { readonly directory: string }[];
  readonly coverage: Coverage;
}

export interface ToldCoverage {
  readonly overview: Overview;
  /** The directory of the search, unless it could not be written. */
  readonly folder?: string;
  readonly lines: readonly Line[];
}

/** Where it cannot be written, that is told, and hides nothing of what was found. */
export function storeCoverage(out: string, searched: Searched): ToldCoverage {
  const { stored, coverage, ...about } = searched;
  const kept = stored.map(({ directory }) => basename(directory));
  const overview = overviewOf(coverage);
  const lines: Line[] = [[], [`  ${chanceText(overview)}`]];
  try {
    const folder = storeSearch(out, { ...about, version: packageVersion(), kept, coverage });
    const command = span('command', commandLine(['coverage', shownPath(folder)]));
    return { overview, folder, lines: [...lines, [span('heading', '  Coverage'), '  ', command]] };
  } catch (error) {
    if (!(error instanceof HarnessError)) throw error;
    return {
      overview,
      lines: [...lines, [span('unknown', '  coverage not stored: '), error.message]],
    };
  }
}
