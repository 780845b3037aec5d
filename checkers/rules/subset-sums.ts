// Decides whether some of the indeterminate amounts add up to a given total.

/** Beyond so many bit operations, only the range and the common divisor are checked. */
const SUBSET_WORK_MAX = 100_000_000n;

/** A growing list of sizes, none of them negative. */
export class SubsetSums {
  readonly #sizes: bigint[] = [];
  /** By unit: bit n is set if a subset of the first `count` sizes adds up to n units. */
  readonly #reachable = new Map<bigint, { readonly count: number; readonly bits: bigint }>();
  #total = 0n;
  #unit = 0n;

  add(size: bigint): void {
    this.#sizes.push(size);
    this.#total += size;
    this.#unit = greatestDivisor(this.#unit, size);
  }

  /** The sizes in `extra` count only for this call. */
  has(wanted: bigint, extra: readonly bigint[]): boolean {
    const total = extra.reduce((sum, size) => sum + size, this.#total);
    if (wanted <= 0n || wanted > total) return wanted === 0n;
    const unit = extra.reduce(greatestDivisor, this.#unit);
    if (wanted % unit !== 0n) return false;
    if ((total / unit) * BigInt(this.#sizes.length + extra.length) > SUBSET_WORK_MAX) return true;
    const include = (bits: bigint, size: bigint): bigint => bits | (bits << (size / unit));
    const known = this.#reachable.get(unit) ?? { count: 0, bits: 1n };
    const bits = this.#sizes.slice(known.count).reduce(include, known.bits);
    this.#reachable.set(unit, { count: this.#sizes.length, bits });
    return ((extra.reduce(include, bits) >> (wanted / unit)) & 1n) === 1n;
  }
}

function greatestDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : greatestDivisor(b, a % b);
}
