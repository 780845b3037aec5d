// Finds the objects in Kubernetes manifests.

import { LineCounter, parseAllDocuments } from 'yaml';

export interface WrittenObject {
  readonly apiVersion: string;
  readonly kind: string;
  /** `name` is the `generateName` of an object that has no other. */
  readonly metadata: { readonly name: string; readonly namespace?: unknown };
  readonly [field: string]: unknown;
}

/** Skips what is not an object. kubectl reports the mistakes in a manifest. */
export function manifestObjects(
  text: string,
): readonly { readonly object: WrittenObject; readonly line: number }[] {
  const lineCounter = new LineCounter();
  const options = { lineCounter, uniqueKeys: false, merge: true };
  return parseAllDocuments(text, options).flatMap((document) => {
    const { line } = lineCounter.linePos(document.contents?.range[0] ?? 0);
    try {
      return objectsOf(document.toJS()).map((object) => ({ object, line }));
    } catch {
      return [];
    }
  });
}

function objectsOf(value: unknown): readonly WrittenObject[] {
  const { apiVersion, kind, metadata, items } = Object(value);
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return [];
  if (Array.isArray(items)) return items.flatMap(objectsOf);
  // The configs of tools such as kind and Skaffold look alike, but have no name.
  const { generateName, name = generateName } = Object(metadata);
  if (name === undefined) return [];
  return [{ ...Object(value), metadata: { ...metadata, name: String(name) } }];
}
