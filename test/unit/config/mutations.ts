// Systematic mistakes in a config: every field of a valid one is replaced or removed in turn.

/** Source text for leaves; objects and lists are rendered with one field a line. */
export type Tree = string | readonly Tree[] | { readonly [key: string]: Tree };

export interface Mutant {
  /** `systems.0.options = null` */
  readonly name: string;
  readonly tree: Tree;
}

/** A key that starts with `=>` holds the result of a function: `{ '=> x': … }` is `(x) => (…)`. */
export function render(tree: Tree): string {
  if (typeof tree === 'string') return tree;
  if (Array.isArray(tree)) return `[\n${tree.map(render).join(',\n')}\n]`;
  const entries = Object.entries(tree);
  const [key = '', result = ''] = entries[0] ?? [];
  if (key.startsWith('=>')) return `(${key.slice(2).trim()}) => (${render(result)})`;
  return `{\n${entries.map(([name, value]) => `${name}: ${render(value)}`).join(',\n')}\n}`;
}

/** Each node of the tree replaced by each of `values`, and each field removed. */
export function mutantsOf(tree: Tree, values: readonly string[], path = ''): Mutant[] {
  const own = values.map((value) => ({ name: `${path} = ${value}`, tree: value }));
  if (typeof tree === 'string') return own;
  const rebuild = (entries: [string, Tree][]): Tree =>
    Array.isArray(tree) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
  const entries = Object.entries(tree);
  const inner = entries.flatMap(([key, child], index) => {
    const place = key.startsWith('=>') ? `${path}()` : `${path}.${key}`.replace(/^\./, '');
    const removed = { name: `${place} removed`, tree: rebuild(entries.toSpliced(index, 1)) };
    const replaced = mutantsOf(child, values, place).map((mutant) => ({
      name: mutant.name,
      tree: rebuild(entries.with(index, [key, mutant.tree])),
    }));
    return [removed, ...replaced];
  });
  return [...own, ...inner];
}

/** The tree with the node at `path` replaced; `=>` steps into the result of a function. */
export function replaced(tree: Tree, [key, ...rest]: readonly string[], source: string): Tree {
  if (key === undefined) return source;
  if (Array.isArray(tree)) return tree.with(Number(key), replaced(tree[key], rest, source));
  return { ...(tree as object), [key]: replaced(tree[key], rest, source) };
}
