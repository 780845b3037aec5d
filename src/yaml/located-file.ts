// A YAML or JSON file whose values know where they stand, so that every complaint names file, line
// and column.

import { type Document, isMap, isNode, isPair, isScalar, isSeq, type YAMLMap } from 'yaml';
import { InputError, messageOf } from '../base/errors.ts';
import { LIMITS, type Limit } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import type { PlaceAt } from './link-nodes.ts';
import { parseYaml } from './parse-yaml.ts';

/** Keys and positions from the root: `['include', 0, 'seeds']`. */
export type FilePath = readonly (string | number)[];

export class LocatedFile {
  readonly path: string;
  readonly document: Document;
  /** The number of keys and values, with aliases expanded. */
  readonly valueCount: number;
  readonly #placeAt: PlaceAt;
  /** Readers look up the position of every field, and the library's search is linear. */
  readonly #fields = new Map<YAMLMap, ReadonlyMap<unknown, unknown>>();

  /** Throws an `InputError` if the text is not YAML, refers to itself, or exceeds a limit. */
  constructor(
    path: string,
    text: string = readText(path, LIMITS.config),
    tokens: Limit = LIMITS.configTokens,
  ) {
    const { document, placeAt, valueCount } = parseYaml(path, text, tokens);
    this.path = path;
    this.document = document;
    this.valueCount = valueCount;
    this.#placeAt = placeAt;
  }

  /** The whole content. */
  value(): unknown {
    try {
      return this.document.toJS();
    } catch (cause) {
      throw new InputError({ message: `${this.path}:1:1: ${messageOf(cause)}`, cause });
    }
  }

  /**
   * A complaint about the value at `path`, or, where there is none, about the nearest thing around
   * it.
   */
  problem(path: FilePath, message: string, hint?: string): InputError {
    return this.#problemAt(this.#offsetOf(path), message, hint);
  }

  /** A complaint about a key of the map at `path`. */
  keyProblem(path: FilePath, key: string, message: string, hint?: string): InputError {
    const map = path.length === 0 ? this.document.contents : this.document.getIn(path, true);
    const pair = isMap(map)
      ? map.items.find((item) => isPair(item) && String(item.key) === key)
      : undefined;
    const offset = isNode(pair?.key) ? pair.key.range?.[0] : undefined;
    return this.#problemAt(offset ?? this.#offsetOf(path), message, hint);
  }

  /** `campaign.yaml:12:5` */
  placeOf(path: FilePath): string {
    return this.placeAt(this.#offsetOf(path));
  }

  #offsetOf(path: FilePath): number {
    let node: unknown = this.document.contents;
    let offset = this.document.contents?.range?.[0] ?? 0;
    for (const key of path) {
      node = this.#childOf(node, key);
      if (isNode(node)) offset = node.range?.[0] ?? offset;
    }
    return offset;
  }

  #childOf(node: unknown, key: string | number): unknown {
    if (!isMap(node)) return isSeq(node) ? node.get(key, true) : undefined;
    const fields =
      this.#fields.get(node) ??
      new Map(
        node.items.map((pair) => [isScalar(pair.key) ? pair.key.value : pair.key, pair.value]),
      );
    this.#fields.set(node, fields);
    return fields.get(key);
  }

  #problemAt(offset: number, message: string, hint?: string): InputError {
    return new InputError({
      message: `${this.placeAt(offset)}: ${message}`,
      ...(hint === undefined ? {} : { hint }),
    });
  }

  /** The position of a character of the file. */
  placeAt(offset: number): string {
    return this.#placeAt(offset);
  }
}

/** JSON pointer to keys; a position in a list becomes a number. */
export function pathOf(pointer: string, root: unknown): FilePath {
  const path: (string | number)[] = [];
  let at: unknown = root;
  for (const raw of pointer.split('/').slice(1)) {
    const name = raw.replaceAll('~1', '/').replaceAll('~0', '~');
    path.push(Array.isArray(at) ? Number(name) : name);
    at = (at as Record<string, unknown> | null)?.[name];
  }
  return path;
}
