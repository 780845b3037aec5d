// Finds the first event at which two histories differ.

/** How a replayed history compares with the stored one. */
export type Comparison =
  | { readonly same: true; readonly events: number }
  /** `stored` or `replayed` is null where that history is over already. */
  | {
      readonly same: false;
      readonly index: number;
      readonly stored: string | null;
      readonly replayed: string | null;
    };

/** Compares two histories line by line. */
export function compareHistories(
  stored: readonly string[],
  replayed: readonly string[],
): Comparison {
  const length = Math.max(stored.length, replayed.length);
  for (let index = 0; index < length; index++) {
    if (stored[index] === replayed[index]) continue;
    return {
      same: false,
      index,
      stored: stored[index] ?? null,
      replayed: replayed[index] ?? null,
    };
  }
  return { same: true, events: length };
}
