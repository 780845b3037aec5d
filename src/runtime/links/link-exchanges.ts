// The exchange faults in force on one link: chooses the exchanges that they hit, and counts them.

import type { Random } from '../../base/random.ts';
import type {
  CallCounts,
  ExchangeCounts,
  ExchangeEffect,
  ExchangeFault,
  HttpError,
} from '../abilities/exchanges.ts';

type EffectType = ExchangeEffect['type'];
/** The effects that break or stall one connection. */
type BreakingType = Exclude<EffectType, 'read-only' | 'outage'>;

/** One exchange that a fault has hit. */
export interface ExchangeHit<Type extends EffectType = BreakingType> {
  readonly effect: ExchangeEffect & { readonly type: Type };
  /** Counts that the caller gave up. */
  abandon(): void;
  /** Removes it from the hits, because the fault had no effect. */
  withdraw(): void;
  /** Calls back when the fault is healed. Returns a function that cancels this. */
  onHeal(callback: () => void): () => void;
}

/** Chance alone would often spare a link with little traffic. */
const FIRST_HIT_WITHIN = 10;

/** These wait for the start of a reply, which shows that the request was delivered. */
const AT_REPLY: readonly BreakingType[] = [
  'lost-reply',
  'late-reply',
  'reset',
  'clean-close',
  'half-open',
];
/** So that one-way streams are hit too. */
const AT_ANY_DATA: readonly BreakingType[] = ['half-open'];

interface Tally {
  /** Exchanges until a hit is certain; infinite once the fault has hit since its injection. */
  untilFirstHit: number;
  readonly counts: { -readonly [Name in keyof ExchangeCounts]: number };
  readonly onHeal: Set<() => void>;
}

export class LinkExchanges {
  readonly calls: CallCounts = { connections: 0, requests: 0, notImplemented: 0 };
  /** Whether connections are decoded, as `DECODED_EFFECTS` require. */
  readonly decodes: boolean;
  /** Called when a fault is injected: one callback for each open connection. */
  readonly watchers = new Set<() => void>();
  readonly #random: Random;
  readonly #tallies = new Map<string, Tally>();
  #faults: readonly ExchangeFault[] = [];

  constructor(random: Random, decodes = false) {
    this.decodes = decodes;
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
    if ([...active].every((key) => before.has(key))) return;
    for (const watcher of [...this.watchers]) watcher();
  }

  counts(fault: ExchangeFault): ExchangeCounts {
    return { ...this.#tallyOf(fault).counts };
  }

  /** Decides on data that is about to pass; null lets it pass. */
  choose(startsReply: boolean): ExchangeHit | null {
    return this.chooseAmong(startsReply ? AT_REPLY : AT_ANY_DATA);
  }

  /** Whether an outage fails a connection, which then counts as hit. */
  refusesConnection(): boolean {
    return this.chooseAmong(['outage']) !== null;
  }

  /** Offers one target to the faults of these types. */
  chooseAmong<Type extends EffectType>(types: readonly Type[]): ExchangeHit<Type> | null {
    for (const fault of this.#faults) {
      const { effect } = fault;
      if (!isAmong(effect, types) || !this.#hits(fault)) continue;
      const { counts, onHeal } = this.#tallyOf(fault);
      return {
        effect,
        abandon: () => void counts.abandoned++,
        withdraw: () => void counts.hit--,
        onHeal(callback) {
          onHeal.add(callback);
          return () => void onHeal.delete(callback);
        },
      };
    }
    return null;
  }

  has(type: ExchangeFault['effect']['type']): boolean {
    return this.#faults.some(({ effect }) => effect.type === type);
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

function isAmong<Type extends EffectType>(
  effect: ExchangeFault['effect'],
  types: readonly Type[],
): effect is Extract<ExchangeEffect, { type: Type }> {
  return types.some((type) => type === effect.type);
}

function keyOf({ effect, percent }: ExchangeFault): string {
  return JSON.stringify([percent, Object.entries(effect).sort()]);
}
