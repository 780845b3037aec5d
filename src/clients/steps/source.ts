// The interface of steps that read from or write to a service directly, such as a database.

import type { Json } from '../../base/json.ts';
import type { HookLinks } from '../../config/definition.ts';
import type { Scope } from '../template.ts';

/** No part of the step reached the service. */
export class UnsentError extends Error {}

export interface RowSource {
  readonly usesTls?: boolean;
  /** The npm packages that it loads. */
  readonly packages: readonly string[];
  /**
   * Performs the step, and resolves to its rows. Rejects with an `InputError` if the step itself is
   * wrong, so that retrying is useless.
   */
  read(cluster: HookLinks, scope: Scope, signal: AbortSignal): Promise<readonly Json[]>;
  /** For SQL: its rows are the names of the prepared transactions in the same database. */
  readonly prepared?: RowSource | undefined;
}
