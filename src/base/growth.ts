// How what a node counts has grown between two readings.

/** What a counter has counted since it stood at `before`; one that began anew is below that. */
export const growthOf = (now: number, before = 0): number => (now < before ? now : now - before);

/** Measurements up to a bound, as Prometheus names them. */
export const bucketName = (name: string, bound: number): string =>
  `${name}_bucket{le="${bound === Infinity ? '+Inf' : bound}"}`;

const BUCKET = /^(.*)_bucket\{le="(.*)"\}$/;

/** Whether a name is that of a bucket, which says nothing by itself. */
export const isBucket = (name: string): boolean => BUCKET.test(name);

type Values = { readonly [name: string]: number };

/**
 * What `part` of the measurements since `before` were not above, by their buckets: within one they
 * are taken to be spread evenly, as Prometheus' `histogram_quantile` does. Null where there were
 * none.
 */
export function quantileOf(part: number, name: string, now: Values, before: Values): number | null {
  const count = `${name}_count`;
  const isAnew = (now[count] ?? 0) < (before[count] ?? 0);
  const buckets = Object.entries(now)
    .flatMap(([key, value]) => {
      const [, base, bound = ''] = BUCKET.exec(key) ?? [];
      if (base !== name) return [];
      const times = value - (isAnew ? 0 : (before[key] ?? 0));
      return [{ bound: bound === '+Inf' ? Infinity : Number(bound), times }];
    })
    .sort((one, other) => one.bound - other.bound);
  const rank = part * (buckets.at(-1)?.times ?? 0);
  if (rank === 0) return null;
  const at = buckets.findIndex(({ times }) => times >= rank);
  const { bound: low, times: below } = buckets[at - 1] ?? { bound: 0, times: 0 };
  const { bound: high, times } = buckets[at] ?? { bound: Infinity, times: rank };
  // Above the highest bound nothing is known but that.
  return high === Infinity ? low : low + ((high - low) * (rank - below)) / (times - below);
}

/**
 * Whether growth can be counted from this reading. A node that did not answer has not begun at 0
 * for that: after a pause, all that it has ever counted would look like the work of a second.
 */
export const isBase = <Reading extends { readonly values: Values }>(
  reading: Reading | undefined,
): reading is Reading => reading !== undefined && reading.values['up'] !== 0;
