// Resolves the aliases of a YAML document, limits their expansion, and finds duplicate keys, all in
// one pass. The library would search the whole document for each alias.

import {
  type Alias,
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  type Node,
  type YAMLMap,
} from 'yaml';
import { InputError } from '../base/errors.ts';
import { LIMITS, type Limit, overLimit } from '../base/input/limits.ts';

/** The position of a character: `campaign.yaml:12:5`. */
export type PlaceAt = (offset: number) => string;

/** The size of a node with its aliases expanded. */
interface Size {
  values: number;
  characters: number;
  depth: number;
}

/** Returns the number of keys and values after expansion. Throws an `InputError`. */
export function linkNodes(document: Document, placeAt: PlaceAt, values: Limit): number {
  const anchors = new Map<string, Node>();
  const anchoredSizes = new Map<Node, Size>();
  const placeOf = (node: Node): string => placeAt(node.range?.[0] ?? 0);

  const link = (alias: Alias): Size => {
    const target = anchors.get(alias.source);
    if (target === undefined) {
      // The name is not quoted, because it may be a password.
      const hint = 'define the anchor above it, or put a value that starts with * in quotes';
      throw new InputError({ message: `${placeOf(alias)}: this alias has no anchor`, hint });
    }
    const size = anchoredSizes.get(target);
    if (size === undefined) {
      const message = `${placeOf(alias)}: an anchor contains an alias to itself`;
      throw new InputError({ message, hint: 'remove the alias from the anchored value' });
    }
    Object.assign(alias, { resolve: () => target, toJSON: target.toJSON.bind(target) });
    return size;
  };

  const checkKeys = (map: YAMLMap): void => {
    const keys = new Set<unknown>();
    for (const { key } of map.items) {
      if (!isScalar(key)) continue;
      if (keys.has(key.value)) {
        const message = `${placeOf(key)}: invalid YAML: Map keys must be unique`;
        throw new InputError({ message, hint: 'correct the file' });
      }
      keys.add(key.value);
    }
  };

  const addChild = (size: Size, child: unknown, depth: Limit = LIMITS.yamlDepth): void => {
    if (isPair(child)) {
      addChild(size, child.key, LIMITS.yamlKeyDepth);
      addChild(size, child.value);
    }
    if (!isNode(child)) return;
    const inner = measure(child);
    size.values += inner.values;
    size.characters += inner.characters;
    size.depth = Math.max(size.depth, inner.depth + 1);
    if (size.values > values.max)
      throw overLimit(placeOf(child), { ...values, unit: 'values', subject: 'expanded aliases' });
    if (size.characters > LIMITS.expansion.max) throw overLimit(placeOf(child), LIMITS.expansion);
    if (inner.depth > depth.max) throw overLimit(placeOf(child), depth);
  };

  const measure = (node: Node): Size => {
    if (isAlias(node)) return link(node);
    if (node.anchor) anchors.set(node.anchor, node);
    const characters = isScalar(node) ? (node.source?.length ?? 0) : 0;
    const size: Size = { values: 1, characters, depth: 0 };
    if (isMap(node)) checkKeys(node);
    if (isCollection(node)) for (const item of node.items) addChild(size, item);
    if (node.anchor) anchoredSizes.set(node, size);
    return size;
  };

  return isNode(document.contents) ? measure(document.contents).values : 0;
}
