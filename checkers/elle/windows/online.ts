// Checks list-append transactions during a run. At short intervals, the history so far is projected
// onto the keys in recent use and checked, with outstanding transactions as indeterminate.

import { firstPosition } from '../../../src/history/recorded-history.ts';
import type { History, Op, Process } from '../../../src/history/types.ts';
import type { CheckBudget, OnlineCheck, OnlineViolation } from '../../checker.ts';
import type { Operation } from '../../operations.ts';
import { RecentKeys } from '../../windows/recent-keys.ts';
import type { TransactionCheckOptions } from '../report.ts';
import type { CheckLists } from './check-windows.ts';
import { checkCompletion, keysOf, project } from './projection.ts';

/** A check is due after this long, or after `BATCH_MAX` completions. */
const INTERVAL_NS = 1e9;
const BATCH_MAX = 500;
/** A key with more transactions is left to the final check. */
const KEY_TRANSACTIONS_MAX = 2_000;
/** A check takes no further keys at this size, because it shares a thread with the clients. */
const CHECK_TRANSACTIONS_MAX = 5_000;
/** The limit of a check, in polls of its budget. Real time would make a simulation nondeterministic. */
const STEPS_MAX = 2_000;

/** `push` throws for a malformed transaction. */
export class OnlineListAppend implements OnlineCheck {
  readonly #isInvalid: (history: History) => boolean;
  readonly #byKey: RecentKeys<Operation[]>;
  readonly #open = new Map<Process, { began: Op; ended: Op | null }>();
  /** The keys of the transactions that completed since the last check, and in the interval before. */
  #changed = new Set<string>();
  #changedBefore = new Set<string>();
  #completions = 0;
  #checkedAt = 0;
  #violation: OnlineViolation | null = null;

  constructor(check: CheckLists, options: TransactionCheckOptions, idleEvents?: number) {
    this.#byKey = new RecentKeys(idleEvents);
    this.#isInvalid = (history) =>
      check(history, { ...options, everyModel: false, budget: stepBudget() }).verdict === 'invalid';
  }

  push(op: Op): OnlineViolation | null {
    if (op.process !== 'nemesis') {
      if (op.type === 'invoke') this.#invoke(op);
      else this.#complete(op);
    }
    return this.advance(op.time);
  }

  advance(time: number): OnlineViolation | null {
    const isDue = this.#completions >= BATCH_MAX || time - this.#checkedAt >= INTERVAL_NS;
    if (this.#violation !== null || this.#completions === 0 || !isDue) return this.#violation;
    this.#violation = this.#firstViolation(this.#recentHistory());
    this.#changedBefore = this.#changed;
    this.#changed = new Set();
    this.#completions = 0;
    this.#checkedAt = time;
    return this.#violation;
  }

  #invoke(op: Op): void {
    const transaction = { began: op, ended: null };
    this.#open.set(op.process, transaction);
    for (const key of keysOf(op)) {
      const length = this.#byKey.use(key, () => [])?.push(transaction) ?? 0;
      if (length > KEY_TRANSACTIONS_MAX) this.#byKey.release(key);
    }
  }

  #complete(op: Op): void {
    const transaction = this.#open.get(op.process);
    if (transaction === undefined) throw new Error(`event ${op.index} has no invocation`);
    this.#open.delete(op.process);
    transaction.ended = op;
    checkCompletion(transaction);
    for (const key of keysOf(transaction.began)) this.#changed.add(key);
    this.#completions++;
  }

  #recentHistory(): History {
    const keys = new Set<string>();
    const transactions = new Set<Operation>();
    for (const key of new Set([...this.#changed, ...this.#changedBefore])) {
      const onKey = this.#byKey.peek(key) ?? null;
      if (onKey === null) continue;
      keys.add(key);
      for (const transaction of onKey) transactions.add(transaction);
      if (transactions.size >= CHECK_TRANSACTIONS_MAX) break;
    }
    return project(transactions, keys);
  }

  #firstViolation(history: History): OnlineViolation | null {
    if (!this.#isInvalid(history)) return null;
    const last = firstPosition(history.length - 1, (at) =>
      this.#isInvalid(history.slice(0, at + 1)),
    );
    return { index: (history[last] as Op).index };
  }
}

function stepBudget(): CheckBudget {
  let steps = 0;
  return { timeMsMax: STEPS_MAX, memoryBytesMax: Infinity, now: () => steps++ };
}
