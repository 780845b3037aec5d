// Builds the smaller variants of a fault that shrinking tries.

export function withParams<Fault extends { readonly params: object }>(
  fault: Fault,
  changes: Partial<Fault['params']>,
): Fault {
  return { ...fault, params: { ...fault.params, ...changes } };
}

export function withoutOne<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  return items.length < 2 ? [] : items.map((_, index) => items.toSpliced(index, 1));
}

/** Consecutive parts, whose lengths differ by at most one. None is empty. */
export function split<T>(items: readonly T[], parts: number): readonly (readonly T[])[] {
  const boundary = (index: number): number => Math.round((index * items.length) / parts);
  return Array.from({ length: parts }, (_, index) =>
    items.slice(boundary(index), boundary(index + 1)),
  ).filter(({ length }) => length > 0);
}

export function halves<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  return items.length < 2 ? [] : split(items, 2);
}
