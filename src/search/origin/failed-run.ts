// A failing run as it was, as far as its origin depends on it.

import type { FaultRecord } from '../../faults/fault-record.ts';
import type { SentMessage } from './sent-messages.ts';

export interface FailedRun {
  /** Nanoseconds since the start of the run. */
  readonly failedAt: number;
  /** The faults that had begun by then, in their order. */
  readonly faults: readonly Pick<FaultRecord, 'id' | 'injectedAt'>[];
  /** Whether its messages are TCP segments. */
  readonly usesTcp: boolean;
  /** Whether the complete run, replayed without this fault, no longer shows the violation. */
  readonly needs: (fault: string) => Promise<boolean>;
  /** The messages that were sent after `from`, up to `to`, in their order. */
  readonly sent: (from: number, to: number) => Promise<readonly SentMessage[]>;
}
