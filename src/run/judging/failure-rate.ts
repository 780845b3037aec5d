// A run whose operations mostly fail while no fault is active has a broken client or a broken
// setup. The few operations that succeed say little about the system, so the run is `unknown`.

import { NOT_OFFERED, type Workload } from '../../../workloads/workload.ts';
import { clip, count, formatNumber } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import {
  isExpectedError,
  isUnavailable,
  isUnreached,
  namesOtherShard,
} from '../../history/expected-error.ts';
import {
  countEvents,
  eventsDuring,
  eventsWith,
  type RecordedHistory,
  someEvent,
} from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { Doubt, RunResults } from '../../results/run.ts';

/**
 * Errors this soon after a fault are not counted, because even a correct system needs time to
 * restart, elect a leader and reconnect.
 */
const RECOVERY_NS = 5e9;
/** Fewer errors than this can be bad luck. */
const ERRORS_MIN = 10;
/** Keeps the quoted error to about two lines, even if it is a whole response body. */
const SHOWN_LENGTH = 200;
/** Error texts may contain unique ids, so only this many groups are kept. */
const GROUPS_MAX = 10_000;
const UNANSWERED: ReadonlySet<string> = new Set(['timeout', 'no-reply', 'not-sent', 'unreachable']);
const OVERLOAD_REMEDY =
  'The system may be overloaded: lower --rate or --concurrency, or raise --op-timeout. A config can store these as load: { rate, concurrency, opTimeout }';

export interface FailureRateContext {
  readonly operations: Workload['operations'];
  readonly faults: readonly Pick<FaultRecord, 'injectedAt' | 'healedAt'>[];
  readonly phasesNs: RunResults['phasesNs'];
  /** A simulation profile may lose or delay messages while no fault is active. */
  readonly hasProfile: boolean;
  /** The run has its own check of nodes that do not serve, which knows a follower's refusals. */
  readonly checksEachNode?: boolean;
  /** A node of a sharded store may refuse the keys that it has not served. */
  readonly topology?: RunResults['topology'];
}

/** Nanoseconds since the start of the run. */
interface Period {
  readonly from: number;
  readonly until: number;
}

export function doubtFailureRate(
  history: RecordedHistory,
  context: FailureRateContext,
): readonly Doubt[] {
  const doubts = doubtMajority(history, context);
  return doubts.length > 0 ? doubts : doubtBrokenKinds(history, context);
}

function doubtMajority(history: RecordedHistory, context: FailureRateContext): readonly Doubt[] {
  // A long history has these counts at hand, and need not be read again.
  const { fail, info } = countEvents(history);
  if (fail + info < ERRORS_MIN) return [];
  let counted = 0;
  const errors = new ErrorGroups();
  for (const op of undisturbedCompletions(history, quietPeriods(context), context)) {
    const code = op.error?.code ?? '';
    if (code === NOT_OFFERED || (context.hasProfile && UNANSWERED.has(code))) continue;
    // From here on, even all errors of the run would not be a majority.
    if (++counted >= 2 * (fail + info)) return [];
    const canBeRefused = context.operations[op.f]?.refused !== undefined;
    if (op.type === 'ok') continue;
    // Unless the run has seen the shards, these referrals mean that the client misses some of them.
    const isMisrouted = context.topology?.kind !== 'sharded' && namesOtherShard(op);
    if (isMisrouted || !isExpectedError(op, canBeRefused)) errors.add(op);
  }
  if (errors.count < ERRORS_MIN || errors.count * 2 <= counted) return [];
  const share = `${formatNumber(errors.count)} of ${formatNumber(counted)} operations`;
  const remedy = errors.timeouts * 2 > errors.count ? `. ${OVERLOAD_REMEDY}` : '';
  const text = `${share} failed while no fault was active; ${errors.describeCommonest()}${remedy}`;
  return [{ code: 'operations-failed', text }];
}

/** As in Jepsen's `stats` checker, an optional kind of operation must not always end in an error. */
function doubtBrokenKinds(
  history: RecordedHistory,
  { operations, checksEachNode }: FailureRateContext,
): readonly Doubt[] {
  if (!checksEachNode) return [];
  return Object.entries(operations).flatMap(([f, { refused }]): readonly Doubt[] => {
    const errors = new ErrorGroups();
    for (const op of eventsWith(history, 'f', f)) {
      if (op.f !== f || op.type === 'invoke' || isUnavailable(op) || isUnreached(op)) continue;
      if (
        op.type === 'ok' ||
        op.error?.code === NOT_OFFERED ||
        isExpectedError(op, refused !== undefined)
      )
        return [];
      errors.add(op);
    }
    if (errors.count < ERRORS_MIN) return [];
    return [
      { code: 'operations-failed', text: `no ${f} succeeded; ${errors.describeCommonest()}` },
    ];
  });
}

/** The parts of the main phase without a fault or the recovery from one, in order. */
function quietPeriods({ faults, phasesNs }: FailureRateContext): readonly Period[] {
  const end = phasesNs.liveness ?? phasesNs.heal;
  if (phasesNs.main === undefined || end === undefined) return [];
  const periods: Period[] = [];
  let from = phasesNs.main;
  for (const { injectedAt, healedAt } of faults.toSorted((a, b) => a.injectedAt - b.injectedAt)) {
    periods.push({ from, until: Math.min(injectedAt, end) });
    from = Math.max(from, healedAt + RECOVERY_NS);
  }
  periods.push({ from, until: end });
  return periods.filter((period) => period.from < period.until);
}

/**
 * Completions of the operations that lie within one period. Start-up and recovery may be slow, so
 * in each period a kind of operation counts from its first success on. A kind that never succeeds
 * in the whole run is not waiting for anything, and counts from the start.
 */
function* undisturbedCompletions(
  history: RecordedHistory,
  periods: readonly Period[],
  { checksEachNode, topology }: FailureRateContext,
): Generator<Op> {
  const succeeding = new Map<string, boolean>();
  const succeeds = (f: string): boolean => {
    if (!succeeding.has(f))
      succeeding.set(
        f,
        someEvent(history, (op) => op.type === 'ok' && op.f === f),
      );
    return succeeding.get(f) === true;
  };
  for (const { from, until } of periods) {
    const invokedAt = new Map<Op['process'], number>();
    const servedSince = new Map<string, number>();
    for (const op of eventsDuring(history, from, until)) {
      if (op.process === 'nemesis') continue;
      if (op.type === 'invoke') {
        invokedAt.set(op.process, op.time);
        continue;
      }
      const invoked = invokedAt.get(op.process);
      if (invoked === undefined) continue;
      invokedAt.delete(op.process);
      const kind = checksEachNode
        ? `${op.f} ${op.node} ${topology?.kind === 'sharded' ? op.key : ''}`
        : op.f;
      const since = servedSince.get(kind);
      if (op.type === 'ok' && since === undefined) servedSince.set(kind, op.time);
      const isServed = since !== undefined && invoked >= since;
      if (op.type === 'ok' || isServed || !succeeds(op.f)) yield op;
    }
  }
}

/** Errors that differ only in their numbers (ports, slots, keys) are the same error. */
class ErrorGroups {
  count = 0;
  timeouts = 0;
  readonly #groups = new Map<string, { readonly text: string; times: number }>();

  add({ error, type }: Op): void {
    this.count++;
    if (error?.code === 'timeout') this.timeouts++;
    const text = error?.text || error?.code || type;
    const pattern = text.replace(/\d+/g, '0');
    const group = this.#groups.get(pattern);
    if (group !== undefined) group.times++;
    else if (this.#groups.size < GROUPS_MAX) this.#groups.set(pattern, { text, times: 1 });
  }

  describeCommonest(): string {
    const { text, times } = [...this.#groups.values()].reduce((a, b) =>
      b.times > a.times ? b : a,
    );
    return `the most common error (${count(times, 'time')}): ${clip(text, SHOWN_LENGTH)}`;
  }
}
