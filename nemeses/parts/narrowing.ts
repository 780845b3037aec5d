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

export function halves<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  const middle = Math.ceil(items.length / 2);
  return items.length < 2 ? [] : [items.slice(0, middle), items.slice(middle)];
}
