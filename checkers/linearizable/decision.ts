// What is decided of a partition, by what, and within which limits.

/**
 * Why a check stopped early. `methods`: none of the allowed procedures can decide the history.
 * `nothing-completed`: there was nothing to check.
 */
export type StopReason =
  'time' | 'memory' | 'configurations' | 'cancelled' | 'methods' | 'nothing-completed';

/** A stop reason in words. */
const STOP_TEXTS: Readonly<Record<StopReason, string>> = {
  time: 'the time budget ran out',
  memory: 'the memory budget ran out',
  configurations: 'the configuration budget ran out',
  cancelled: 'the check was cancelled',
  methods: 'none of the enabled algorithms can decide this history',
  'nothing-completed': 'no operation succeeded, so there was nothing to check',
};

/** Why a check was not decided, and how far it got; the numbers as they are to be shown. */
export function undecidedText(reason: StopReason, decided: string, partitions: string): string {
  if (reason === 'nothing-completed') return STOP_TEXTS[reason];
  return `${STOP_TEXTS[reason]}; ${decided} of ${partitions} partitions are valid`;
}

/** How a partition was decided. */
export type Method =
  | 'chains'
  | 'kv'
  | 'queue'
  | 'stack'
  | 'priority-queue'
  | 'deque'
  | 'locks'
  | 'log'
  | 'counter'
  | 'depth-first'
  | 'breadth-first';

export type PartitionDecision =
  | {
      readonly verdict: 'valid';
      readonly partition: number;
      readonly method: Method;
      /**
       * Regrouped rows in an order that explains them, when one was asked for and the procedure has
       * one.
       */
      readonly witness?: readonly number[] | undefined;
    }
  | {
      readonly verdict: 'invalid';
      readonly partition: number;
      readonly method: Method;
      /**
       * Rows of the regrouped columns that contradict one another, where the procedure names them.
       */
      readonly conflict?: readonly number[];
      /** Why they do. */
      readonly reason?: string;
      /**
       * Regrouped row whose return ends the shortest prefix that is not linearizable, where the
       * procedure knows it.
       */
      readonly failingRow?: number;
    }
  | {
      readonly verdict: 'unknown';
      readonly partition: number;
      readonly reason: StopReason;
      /**
       * Regrouped row of the last return up to which a linearization exists; -1 when none is known.
       */
      readonly validUpToRow: number;
    };

export interface PortfolioLimits {
  /**
   * Configurations looked at, over all partitions; what the second search does beside the first is
   * not counted.
   */
  readonly configurationsMax: number;
  readonly memoryBytesMax: number;
  /** Which procedures may be used; all when left out. */
  readonly methods?: ReadonlySet<Method> | undefined;
  /** Keep an order that explains each valid partition. */
  readonly witness?: boolean | undefined;
  /** Partitions to decide; all when left out. */
  readonly only?: readonly number[] | undefined;
}
