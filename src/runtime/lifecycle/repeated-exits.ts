// Recognises a service that will exit at every start, so that a run need not wait for it.
// Repetition alone does not show that: a service also repeats one error until a lock expires or
// its database is up. The error must therefore also name a cause that time does not remove.

import type { NodeId } from '../../node/types.ts';
import type { NodeExit } from '../types.ts';

/** One exit more than a crash loop needs, and long enough to outlast a race between two starts. */
const PROOF = { exits: 4, spanMs: 5_000 };
/** As in Docker, a service that has run for ten seconds has started. */
const SERIES_ENDS_NS = 10e9;

const DAMAGED_DATA = /corrupt|checksum|\bcrc|truncated|\btorn\b|bad magic/i;
const BROKEN_PROGRAM = /ReferenceError|NameError|(unknown|unrecognized) (flag|option)/i;
/** The input may also be the response of a dependency that is still starting. */
const BAD_INPUT =
  /invalid|malformed|unreadable|\bpars(e|ing)|decod(e|ing)|unmarshal|SyntaxError|unexpected (token|end)|(wrong|bad) (length|size|format|record)|out of (range|bounds)|cannot find module/i;
/** These rule out a permanent cause anywhere in the last lines of the log. */
const WAITING = /(?<![bc])lock|\blease|ECONN|refused|in use|expire/i;
/** These do so only in the error itself, because regular log lines contain them too. */
const TRANSIENT =
  /connect|time.?out|timed out|deadline|unavailable|ready|\byet\b|still|again|retry|attempt|wait|busy|temporar|leader|quorum|peer|session|owner|respon|reply|http|\bjob/i;
/** Times, process ids and addresses. Other numbers, such as a segment's, may show progress. */
const VARYING =
  /\d+:\d\d:\d\d([.,]\d+)?|\b\d{10,}(\.\d+)?|\bpid\W*\d+|\[\d+\]|\b\d+:[A-Z]\b|0x[\da-f]+/g;

export interface ExitContext {
  /** Only the exits after this time count, in nanoseconds. */
  readonly since: number;
  readonly now: number;
  /** A limit that the config sets is never shortened. */
  readonly declaredMs: number | undefined;
  /** Whether the service may use another one that listens, but is not ready. */
  readonly hasDependencies: boolean;
  /** Later, a program may also fail on one message, until its queue drops that. */
  readonly isFirstStart: boolean;
}

interface Series {
  readonly pattern: string;
  readonly times: number[];
}

export class RepeatedExits {
  readonly #series = new Map<NodeId, Series>();

  note(exit: NodeExit, time: number): void {
    const pattern = exit.reason.replace(VARYING, '0');
    const series = this.#current(exit.node, time);
    if (!namesLastingCause(exit)) this.#series.delete(exit.node);
    else if (series?.pattern === pattern) series.times.push(time);
    else this.#series.set(exit.node, { pattern, times: [time] });
  }

  /** Whether the service has recently repeated an error that may be permanent. */
  isRepeating(node: NodeId, now: number): boolean {
    return (this.#current(node, now)?.times.length ?? 0) > 1;
  }

  isPermanent(node: NodeId, context: ExitContext): boolean {
    const { since, now, declaredMs = 0, hasDependencies, isFirstStart } = context;
    const { pattern = '', times = [] } = this.#current(node, now) ?? {};
    const isLocal = DAMAGED_DATA.test(pattern) || (isFirstStart && BROKEN_PROGRAM.test(pattern));
    if (hasDependencies && !isLocal) return false;
    const counted = times.filter((time) => time >= since);
    const spanMs = ((counted.at(-1) ?? 0) - (counted[0] ?? 0)) / 1e6;
    return counted.length >= PROOF.exits && spanMs >= Math.max(PROOF.spanMs, declaredMs);
  }

  #current(node: NodeId, now: number): Series | undefined {
    const series = this.#series.get(node);
    return now - (series?.times.at(-1) ?? 0) < SERIES_ENDS_NS ? series : undefined;
  }
}

/** Whether the error names something that may go away, such as a lease or a busy port. */
export function namesTransientCause({ reason }: NodeExit): boolean {
  return WAITING.test(reason) || TRANSIENT.test(reason);
}

function namesLastingCause({ code, reason, lastLines = [] }: NodeExit): boolean {
  if (code === 0 || TRANSIENT.test(reason)) return false;
  if ([reason, ...lastLines].some((line) => WAITING.test(line))) return false;
  return [DAMAGED_DATA, BROKEN_PROGRAM, BAD_INPUT].some((cause) => cause.test(reason));
}
