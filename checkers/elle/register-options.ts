// The options of a register check.

import type { Json } from '../../src/base/json.ts';
import type { RegisterAssumptions } from './register-orders.ts';
import type { TransactionCheckOptions } from './report.ts';

/** The required guarantees and the allowed assumptions for register transactions. */
export interface RegisterCheckOptions extends TransactionCheckOptions, RegisterAssumptions {
  /** The value, besides null, of every register before its first write. It may also be written. */
  readonly initialValue?: Json;
  /**
   * By default, reading a value that was never written is the anomaly `garbage-read`. Use `allowed`
   * if the registers had values before the history began.
   */
  readonly unwrittenReads?: 'anomaly' | 'allowed';
  /**
   * Allows a `valid` report to omit stronger models, allowed anomalies and some statistics. Read
   * committed and read atomic are then checked several times faster. The check of a long history
   * also ends with the first step that finds violations. The verdict is the same.
   */
  readonly requiredOnly?: boolean;
}
