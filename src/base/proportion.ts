// How often something happened in a number of tries, and how sure that is.

export interface Proportion {
  readonly hits: number;
  readonly of: number;
}

/** Standard deviations on each side of the mean that 95 % of a normal distribution lie within. */
const Z = 1.959964;

/**
 * The 95 % confidence interval after Wilson ("Probable Inference, the Law of Succession, and
 * Statistical Inference", 1927): it is right for a few tries, and for none or all of them, too.
 */
export function intervalOf({ hits, of }: Proportion): readonly [low: number, high: number] {
  if (of === 0) return [0, 1];
  const share = hits / of;
  const middle = share + Z ** 2 / (2 * of);
  const reach = Z * Math.sqrt((share * (1 - share) + Z ** 2 / (4 * of)) / of);
  const scale = 1 + Z ** 2 / of;
  return [Math.max(0, (middle - reach) / scale), Math.min(1, (middle + reach) / scale)];
}

/** `(95 %: 40–89 %)`, for seven of ten. */
export function intervalText(proportion: Proportion): string {
  const [low, high] = intervalOf(proportion).map((share) => Math.round(share * 100));
  return `(95 %: ${low}–${high} %)`;
}
