// A quick proof that registers were strictly serializable, for histories that were: an order of
// the transactions is searched, as linearizations are (Wing and Gong 1993, Lowe 2017). Finding
// none this way says nothing.
//
// Values are unique, so a version that is replaced never returns, and a write has to wait until
// all who saw the version before it had their turn, and for the versions that came before by real
// time (version-zones.ts). What is left to choose is the order of writes that were under way
// together; whatever can come next without such a choice comes next, since it can do no harm
// there.

import { int32Column } from './large-columns.ts';
import { isOver, type Pulse } from './limit.ts';
import { READ } from './micro-ops.ts';
import { OK, type TransactionTable } from './transactions.ts';
import {
  countReaders,
  earliestLastBegins,
  effects,
  readVersions,
  sortVersions,
  type Versions,
} from './version-zones.ts';

/**
 * Whether the transactions are known to be strictly serializable. Values must be unique for each
 * key, and null the only initial value. The search gives up at the limit of `pulse`, or if
 * `isHopeless` says so of the first transaction that it cannot get past.
 */
export function isPlainlySerial(
  table: TransactionTable,
  pulse: Pulse = () => undefined,
  isHopeless: (stalled: number) => boolean = () => false,
): boolean {
  const versions = readVersions(table);
  if (versions === undefined) return false;
  return new SerialSearch(table, sortVersions(table, versions)).run(pulse, isHopeless);
}

/** How many transactions may be taken back: so many, and so many more for each that there is. */
const STEPS_BACK = { least: 300_000, each: 20 } as const;

/** How many are taken back between two looks at the time. */
const STEPS_UNSEEN = 1024;
/** The work of one step, in the units of an allowance. */
const STEP_WORK = 10;

/** Steps back without progress that count as a stall. It doubles with each false alarm. */
const PATIENCE = 1024;

const NONE = -1;
/** A choice that has no alternative. */
const FORCED = -2;

/** Transactions in some order, of which any can be taken out, and put back in reverse. */
class Chain {
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  readonly #end: number;

  /** `count` is above every transaction. */
  constructor(txns: Iterable<number>, count: number) {
    this.#end = count;
    this.next = int32Column(count + 1).fill(count);
    this.#previous = int32Column(count + 1).fill(count);
    let last = count;
    for (const txn of txns) {
      this.next[last] = txn;
      this.#previous[txn] = last;
      last = txn;
    }
    this.next[last] = count;
    this.#previous[count] = last;
  }

  /** The first transaction, or the count of all where none is left. */
  get first(): number {
    return this.next[this.#end]!;
  }

  remove(txn: number): void {
    this.next[this.#previous[txn]!] = this.next[txn]!;
    this.#previous[this.next[txn]!] = this.#previous[txn]!;
  }

  putBack(txn: number): void {
    this.next[this.#previous[txn]!] = txn;
    this.#previous[this.next[txn]!] = txn;
  }
}

class SerialSearch {
  readonly #table: TransactionTable;
  readonly #versions: Versions;
  /** When each transaction began; one whose begin is not known is taken for a moment. */
  readonly #begin: Int32Array;
  /** Those that have no place yet: by their begin, and the ok ones by their end. */
  readonly #byBegin: Chain;
  readonly #byEnd: Chain;
  readonly #isPlaced: Uint8Array;
  readonly #middle: Float64Array;
  /** Per version: how many have yet to read it. */
  readonly #readersLeft: Int32Array;
  /** Per write: 1 where its transaction read the version that it replaces. */
  readonly #updates: Uint8Array;
  /** Per place in `versions.byEnd`: the earliest last begin of the versions from there on. */
  readonly #earliestLastBegin: Int32Array;
  /** Per key: the version that is there now; per write, the one that was there before. */
  readonly #current: Int32Array;
  readonly #replaced: Int32Array;
  /** Per key: the first place in `versions.byEnd` whose transaction may have no place yet. */
  readonly #next: Int32Array;
  /** Transactions in order, and for each the one that was chosen, or FORCED. */
  readonly #order: number[] = [];
  readonly #choices: number[] = [];
  /** States from which no order leads on, by their hash. Two with one hash may cost a proof. */
  readonly #dead = new Set<number>();
  #hashA = 0;
  #hashB = 0;

  constructor(table: TransactionTable, versions: Versions) {
    const { count, mops, outcome, invoked, completed } = table;
    this.#table = table;
    this.#versions = versions;
    const tookEffect = effects(table, versions.firstReader);
    this.#begin = invoked.map((at, txn) => (at < 0 ? completed[txn]! : at));
    const txns = [...tookEffect.keys()].filter((txn) => tookEffect[txn] === 1);
    const begin = this.#begin;
    this.#byEnd = new Chain(
      txns.filter((txn) => outcome[txn] === OK),
      count,
    );
    this.#byBegin = new Chain(
      txns.sort((a, b) => begin[a]! - begin[b]!),
      count,
    );
    this.#middle = middles(table, versions, begin);
    this.#isPlaced = new Uint8Array(count);
    this.#readersLeft = countReaders(versions);
    this.#updates = findUpdates(table, versions);
    this.#earliestLastBegin = earliestLastBegins(versions);
    this.#current = Int32Array.from(mops.keys, (_, key) => mops.count + key);
    this.#replaced = int32Column(mops.count);
    this.#next = versions.keyStart.slice();
  }

  /** Whether there is an order that keeps to real time. */
  run(pulse: Pulse, isHopeless: (stalled: number) => boolean): boolean {
    let furthest = -1;
    let patience = PATIENCE;
    let stallsAt = -1;
    let stepsBack = STEPS_BACK.least + STEPS_BACK.each * this.#table.count;
    let after = NONE;
    while (this.#byEnd.first < this.#table.count) {
      const txn = this.#choose(after);
      if (txn !== NONE) {
        this.#place(txn);
        after = this.#dead.size > 0 && this.#dead.has(this.#hash()) ? FORCED : NONE;
        continue;
      }
      this.#dead.add(this.#hash());
      if (this.#byEnd.first > furthest) {
        furthest = this.#byEnd.first;
        stallsAt = stepsBack - patience;
      }
      do {
        const last = this.#order.pop();
        const isLost = last === undefined || stepsBack === 0;
        if (isLost || stepsBack === stallsAt) {
          if (isHopeless(furthest) || isLost) return false;
          patience *= 2;
        }
        stepsBack -= 1;
        if (stepsBack % STEPS_UNSEEN === 0 && isOver(pulse, STEPS_UNSEEN * STEP_WORK)) return false;
        this.#takeBack(last);
        after = this.#choices.pop()!;
      } while (after === FORCED);
    }
    return true;
  }

  /**
   * What may come next: what can do no harm there, else of all others the earliest after the one
   * that was tried already. NONE where there is no other; FORCED says that none is wanted.
   */
  #choose(after: number): number {
    if (after === FORCED) return NONE;
    const firstEnd = this.#table.completed[this.#byEnd.first]!;
    let best = NONE;
    for (
      let txn = this.#byBegin.first;
      txn < this.#table.count && this.#begin[txn]! <= firstEnd;
      txn = this.#byBegin.next[txn]!
    ) {
      if (!this.#canComeNext(txn)) continue;
      if (after === NONE && this.#isHarmless(txn)) {
        this.#choices.push(FORCED);
        return txn;
      }
      if (after !== NONE && !this.#isBefore(after, txn)) continue;
      if (best === NONE || this.#isBefore(txn, best)) best = txn;
    }
    if (best !== NONE) this.#choices.push(best);
    return best;
  }

  /** By the middle of the time in which each must have had its turn. */
  #isBefore(txn: number, other: number): boolean {
    const apart = this.#middle[txn]! - this.#middle[other]!;
    return apart < 0 || (apart === 0 && txn < other);
  }

  /** Whether it sees what is there, and replaces nothing that others have yet to see. */
  #canComeNext(txn: number): boolean {
    const { mops, firstMop } = this.#table;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      const current = this.#current[mops.key[mop]!]!;
      if (mops.kind[mop] === READ) {
        const seen = this.#versions.seen[mop]!;
        if (seen >= 0 && seen !== current) return false;
      } else if (mops.intermediate[mop] === 0) {
        if (this.#readersLeft[current]! > this.#updates[mop]!) return false;
        if (this.#mustWait(mop)) return false;
      }
    }
    return true;
  }

  /** Whether another version of the key, by real time, comes before the one of this write. */
  #mustWait(write: number): boolean {
    const { mops } = this.#table;
    const { byEnd, keyStart, firstEnd, lastBegin } = this.#versions;
    const key = mops.key[write]!;
    const end = keyStart[key + 1]!;
    let place = this.#next[key]!;
    while (place < end && this.#isPlaced[mops.txn[byEnd[place]!]!] === 1) place += 1;
    this.#next[key] = place;
    for (; place < end && firstEnd[byEnd[place]!]! < lastBegin[write]!; place += 1) {
      if (byEnd[place] !== write && this.#isPlaced[mops.txn[byEnd[place]!]!] === 0) return true;
    }
    return false;
  }

  /** Whether each version that it writes comes before all that are left of that key. */
  #isHarmless(txn: number): boolean {
    const { mops, firstMop } = this.#table;
    const { byEnd, placeByEnd, firstEnd, lastBegin } = this.#versions;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      if (mops.kind[mop] === READ || mops.intermediate[mop] === 1) continue;
      const place = placeByEnd[mop]!;
      for (let before = this.#next[mops.key[mop]!]!; before < place; before += 1) {
        const other = byEnd[before]!;
        const isLeft = this.#isPlaced[mops.txn[other]!] === 0;
        if (isLeft && lastBegin[other]! <= firstEnd[mop]!) return false;
      }
      const isLast = place + 1 === this.#versions.keyStart[mops.key[mop]! + 1];
      if (!isLast && this.#earliestLastBegin[place + 1]! <= firstEnd[mop]!) return false;
    }
    return true;
  }

  #place(txn: number): void {
    const { mops, firstMop, outcome } = this.#table;
    this.#isPlaced[txn] = 1;
    this.#order.push(txn);
    this.#byBegin.remove(txn);
    if (outcome[txn] === OK) this.#byEnd.remove(txn);
    this.#mix(txn);
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop += 1) {
      if (mops.kind[mop] === READ) {
        const seen = this.#versions.seen[mop]!;
        if (seen >= 0) this.#readersLeft[seen]! -= 1;
      } else if (mops.intermediate[mop] === 0) {
        this.#replaced[mop] = this.#current[mops.key[mop]!]!;
        this.#current[mops.key[mop]!] = mop;
        this.#mixVersions(mop);
      }
    }
  }

  #takeBack(txn: number): void {
    const { mops, firstMop, outcome } = this.#table;
    for (let mop = firstMop[txn + 1]! - 1; mop >= firstMop[txn]!; mop -= 1) {
      const key = mops.key[mop]!;
      if (mops.kind[mop] === READ) {
        const seen = this.#versions.seen[mop]!;
        if (seen >= 0) this.#readersLeft[seen]! += 1;
      } else if (mops.intermediate[mop] === 0) {
        this.#mixVersions(mop);
        this.#current[key] = this.#replaced[mop]!;
        this.#next[key] = Math.min(this.#next[key]!, this.#versions.placeByEnd[mop]!);
      }
    }
    this.#mix(txn);
    if (outcome[txn] === OK) this.#byEnd.putBack(txn);
    this.#byBegin.putBack(txn);
    this.#isPlaced[txn] = 0;
  }

  /** What has its place, and the version that is there of each key, as a number. */
  #hash(): number {
    return (this.#hashA >>> 0) * 0x200000 + (this.#hashB & 0x1fffff);
  }

  #mixVersions(write: number): void {
    this.#mix(~this.#replaced[write]!);
    this.#mix(~write);
  }

  /** Doing it twice undoes it. */
  #mix(number: number): void {
    let bits = Math.imul(number ^ (number >>> 16), 0x45d9f3b);
    bits = Math.imul(bits ^ (bits >>> 15), 0x2c1b3c6d);
    this.#hashA ^= bits ^ (bits >>> 13);
    this.#hashB ^= Math.imul(bits ^ (bits >>> 11), 0x297a2d39);
  }
}

function findUpdates({ mops }: TransactionTable, { seen }: Versions): Uint8Array {
  const updates = new Uint8Array(mops.count);
  for (let mop = 0; mop < mops.count; mop += 1) {
    const previous = mops.previous[mop]!;
    // Along the operations on one key of a transaction: what the first one read.
    updates[mop] = previous < 0 ? (seen[mop]! >= 0 ? 1 : 0) : updates[previous]!;
  }
  return updates;
}

/**
 * The middle between the earliest and the latest moment at which each transaction can have taken
 * effect: after those that it read from, before those that read from it.
 */
function middles(
  { mops, completed }: TransactionTable,
  { seen }: Versions,
  begin: Int32Array,
): Float64Array {
  const earliest = begin.slice();
  const latest = completed.slice();
  const writerOf = (mop: number): number => {
    const version = seen[mop]!;
    return version >= 0 && version < mops.count ? mops.txn[version]! : -1;
  };
  for (let mop = 0; mop < mops.count; mop += 1) {
    const writer = writerOf(mop);
    if (writer >= 0)
      earliest[mops.txn[mop]!] = Math.max(earliest[mops.txn[mop]!]!, earliest[writer]!);
  }
  for (let mop = mops.count - 1; mop >= 0; mop -= 1) {
    const writer = writerOf(mop);
    if (writer >= 0) latest[writer] = Math.min(latest[writer]!, latest[mops.txn[mop]!]!);
  }
  return Float64Array.from(earliest, (from, txn) => from + latest[txn]!);
}
