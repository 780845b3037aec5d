// The ability to inject faults into network links, and to measure their effect.

import type { Link } from '../faults.ts';
import type { ExchangeCounts, ExchangeFault, HttpCalls } from './exchanges.ts';

export interface Links {
  /** Sets every link: those listed as they say, all others clear. */
  setLinks(links: readonly LinkState[]): Promise<void>;
  /**
   * Messages or packets dropped so far by faults on a link, since the cluster started. Where
   * `probe` is set the runtime first sends something harmless down the link, so that a cut of a
   * silent link can be seen too.
   */
  dropped(link: Link, probe: boolean): Promise<number>;
  /**
   * What else faults did to a link's messages; `probe` sends some first (`duplicate-messages`,
   * `reorder-messages`).
   */
  linkEffects(link: Link, probe: boolean): Promise<LinkEffects>;
  /** Sends something harmless down a link, which no node program sees, and tells how it fared. */
  transit(link: Link, options: ProbeOptions): Promise<Transit>;
  /** What a fault did to the connections that `link.from` opened (`break-exchanges`). */
  exchanges?(link: Link, fault: ExchangeFault): Promise<ExchangeCounts>;
  /** The links between services that have carried plain HTTP (`break-exchanges`). */
  httpCalls?(): Promise<readonly HttpCalls[]>;
  /** The links whose use can be counted. Counting may start with the first call. */
  activity?(): Promise<readonly LinkActivity[]>;
  /** Tests the network after a failed start. Returns clauses for the error's message. */
  diagnose?(): Promise<readonly string[]>;
  /** The connections that clients have open, each with its node. */
  clients(): readonly Link[];
  /**
   * How many messages of nodes cut links have stopped; null where none was cut, absent where nobody
   * counts them.
   */
  messagesCut?(): number | null;
}

/**
 * What the network between two nodes does to messages from one to the other. A link that is not
 * listed is clear.
 */
export interface LinkState extends Link {
  /** Drops everything. */
  readonly cut: boolean;
  /** Of every 100 messages, how many are lost. 0 for none. */
  readonly lossPercent: number;
  /** Added to the time of every message (`delay-messages`). */
  readonly delayMs?: number;
  /** A further delay, drawn for each message evenly between 0 and this (`delay-messages`). */
  readonly jitterMs?: number;
  /** Of every 100 messages, how many arrive twice (`duplicate-messages`). */
  readonly duplicatePercent?: number;
  /** Of every 100 messages, how many are overtaken by later ones (`reorder-messages`). */
  readonly reorderPercent?: number;
  /** Speed of the link (`limit-bandwidth`). */
  readonly bytesPerSecond?: number;
  /** Holds messages back; they arrive once the link is set otherwise (`clog-links`). */
  readonly clogged?: boolean;
  /**
   * Resets the connections of the link, now and again after each of these periods
   * (`reset-connections`).
   */
  readonly resetEveryMs?: number;
  /** Faults of the connections that `from` opens to `to` (`break-exchanges`). */
  readonly exchanges?: readonly ExchangeFault[];
}

export interface LinkActivity extends Link {
  /** Grows with the link's own traffic, also if a fault stops it. Probes do not count. */
  readonly count: number;
}

/** What faults have done to the messages of a link, counted since the cluster started. */
export interface LinkEffects {
  readonly duplicated: number;
  /** Messages that a later one overtook. */
  readonly reordered: number;
}

/** What became of a probe that was sent down a link. */
export type Transit =
  /** It arrived, and that became known, after `ms` milliseconds of the cluster's clock. */
  | { readonly kind: 'arrived'; readonly ms: number }
  | { readonly kind: 'late' }
  /** Its connection was reset, or it was lost with one. */
  | { readonly kind: 'reset' };

export interface ProbeOptions {
  readonly bytes: number;
  /** A probe that takes longer is `late`. */
  readonly timeoutMs: number;
  /** Stays on its way this long at least, so that a reset can hit it. */
  readonly holdMs?: number;
}
