// The exchange faults in force on one link: chooses the exchanges that they hit, and counts them.

import type { Random } from '../../base/random.ts';
import type {
  CallCounts,
  ExchangeCounts,
  ExchangeEffect,
  ExchangeFault,
  HttpError,
} from '../abilities/exchanges.ts';

/** One exchange that a fault has hit. */
export interface ExchangeHit {
  readonly effect: ExchangeEffect;
  /** Counts that the caller gave up. */
  abandon(): void;
  /** Calls back when the fault is healed. Returns a function that cancels this. */
  onHeal(callback: () => void): () => void;
}

/** Chance alone would often spare a link with little traffic. */
const FIRST_HIT_WITHIN = 10;

interface Tally {
  /** Exchanges until a hit is certain; infinite once the fault has hit since its injection. */
  untilFirstHit: number;
  readonly counts: { -readonly [Name in keyof ExchangeCounts]: number };
  readonly onHeal: Set<() => void>;
}

export class LinkExchanges {
  readonly calls: CallCounts = { connections: 0, requests: 0, notImplemented: 0 };
  readonly #random: Random;
  readonly #tallies = new Map<string, Tally>();
  #faults: readonly ExchangeFault[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  /** Replaces the faults in force. */
  set(faults: readonly ExchangeFault[]): void {
    const before = new Set(this.#faults.map(keyOf));
    for (const fault of faults.filter((each) => !before.has(keyOf(each)))) {
      this.#tallyOf(fault).untilFirstHit = 1 + this.#random.int(FIRST_HIT_WITHIN);
    }
    this.#faults = faults;
    const active = new Set(faults.map(keyOf));
    for (const [key, { onHeal }] of this.#tallies) {
      if (active.has(key)) continue;
      const callbacks = [...onHeal];
      onHeal.clear();
      for (const callback of callbacks) callback();
    }
  }

  counts(fault: ExchangeFault): ExchangeCounts {
    return { ...this.#tallyOf(fault).counts };
  }

  /**
   * Decides on data that is about to pass; null lets it pass. A connection can become half-open at
   * any data, so that one-way streams are hit too. The other effects wait for the start of a reply,
   * which shows that the request was delivered.
   */
  choose(startsReply: boolean): ExchangeHit | null {
    for (const fault of this.#faults) {
      const { effect } = fault;
      if (effect.type === 'http-error' || (!startsReply && effect.type !== 'half-open')) continue;
      if (!this.#hits(fault)) continue;
      const { counts, onHeal } = this.#tallyOf(fault);
      return {
        effect,
        abandon: () => void counts.abandoned++,
        onHeal(callback) {
          onHeal.add(callback);
          return () => void onHeal.delete(callback);
        },
      };
    }
    return null;
  }

  get hasHttpFault(): boolean {
    return this.#faults.some(({ effect }) => effect.type === 'http-error');
  }

  /** Decides on an HTTP request (`before`) or response (`after`); null lets it pass. */
  chooseError(when: HttpError['when']): HttpError | null {
    for (const fault of this.#faults) {
      const { effect } = fault;
      if (effect.type === 'http-error' && effect.when === when && this.#hits(fault)) return effect;
    }
    return null;
  }

  #hits(fault: ExchangeFault): boolean {
    const tally = this.#tallyOf(fault);
    tally.counts.seen++;
    tally.untilFirstHit--;
    if (tally.untilFirstHit > 0 && !this.#random.chance(fault.percent, 100)) return false;
    tally.untilFirstHit = Number.POSITIVE_INFINITY;
    tally.counts.hit++;
    return true;
  }

  #tallyOf(fault: ExchangeFault): Tally {
    const key = keyOf(fault);
    const tally = this.#tallies.get(key) ?? {
      untilFirstHit: Number.POSITIVE_INFINITY,
      counts: { seen: 0, hit: 0, abandoned: 0 },
      onHeal: new Set(),
    };
    this.#tallies.set(key, tally);
    return tally;
  }
}

function keyOf({ effect, percent }: ExchangeFault): string {
  return JSON.stringify([percent, Object.entries(effect).sort()]);
}
