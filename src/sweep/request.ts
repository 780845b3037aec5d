// The argument of a sweep, from the command line, the library or a campaign.

import type { Snapshot } from '../launch/snapshot.ts';
import type { Runtime } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import type { Policy } from '../verdict/gate.ts';
import type { SkippedWrite, SweepSettings, UntestedWrite } from './types.ts';

export interface SweepRequest {
  readonly chosen: Chosen;
  readonly runtime: Runtime;
  readonly settings: SweepSettings;
  readonly signal: AbortSignal;
  /** The known entries that the gate will apply. A cluster's accepted findings are not confirmed. */
  readonly policy?: Policy | undefined;
  /** The absolute paths of files that may change before a resume. */
  readonly ignoredFiles?: readonly string[] | undefined;
  /** An existing directory to use instead of a new one. */
  readonly directory?: string | undefined;
  /** Set in a campaign, which runs the regression tests as cells of their own. */
  readonly isCell?: boolean | undefined;
  /** The result of a first start that preceded the sweep. Null if it gave no usable snapshot. */
  readonly snapshot?: Snapshot | null | undefined;
  /** The recorded write routes for which there is no action. */
  readonly untested?: readonly UntestedWrite[] | undefined;
  /** The writes of recorded reads that count as bookkeeping. */
  readonly skipped?: readonly SkippedWrite[] | undefined;
}
