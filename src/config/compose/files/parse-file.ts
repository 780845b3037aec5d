// Turns one YAML file into Compose values: resolves anchors and merge keys, and interpolates.

import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type YAMLMap,
  type Scalar as YamlScalar,
} from 'yaml';
import { messageOf } from '../../../base/errors.ts';
import { createMeter, LIMITS, type Meter, RefusedInputError } from '../../../base/input/limits.ts';
import type { FilePath, LocatedFile } from '../../../yaml/located-file.ts';
import {
  ComposeValue,
  type Fields,
  type Origin,
  type Scalar,
  type ValueParts,
} from './compose-value.ts';
import { interpolate } from './interpolate.ts';
import { plainScalarText } from './plain-scalars.ts';

/** `path` leads to the Compose content within the file. Throws an `InputError`. */
export function parseFile(file: LocatedFile, origin: Origin, path: FilePath = []): ComposeValue {
  // Rejects merge keys whose values are not maps.
  file.value();
  const meter = createMeter(LIMITS.expansion);
  const placeOf = (node: unknown): string =>
    file.placeAt(isNode(node) ? (node.range?.[0] ?? 0) : 0);

  const read = (written: unknown, key: string, keyPlace: string): ComposeValue => {
    const node = isAlias(written) ? written.resolve(file.document) : written;
    const tag =
      isNode(node) && (node.tag === '!reset' || node.tag === '!override') ? node.tag : null;
    const content = tag === '!reset' ? null : contentOf(node, key);
    const place = isNode(written) ? placeOf(written) : keyPlace;
    return new ComposeValue({ origin, key, place, keyPlace, tag, content });
  };

  const contentOf = (node: unknown, key: string): ValueParts['content'] => {
    if (isMap(node)) return fieldsOf(node);
    if (isScalar(node)) return scalarOf(node, origin, (amount) => meter(amount, file.path));
    if (!isSeq(node)) return null;
    const items = node.items.map((item) => read(item, key, placeOf(item)));
    return items.filter(({ parts }) => parts.tag !== '!reset');
  };

  const fieldsOf = (map: YAMLMap): Fields => {
    const fields = new Map<string, ComposeValue>();
    for (const pair of map.items) {
      const name = isScalar(pair.key) ? (pair.key.source ?? '') : String(pair.key);
      const value = read(pair.value, name, placeOf(pair.key));
      if (name !== '<<') {
        fields.set(name, value);
        continue;
      }
      for (const [inheritedName, inherited] of value
        .oneOrMore()
        .flatMap((each) => [...each.entries])) {
        if (!fields.has(inheritedName)) fields.set(inheritedName, inherited);
      }
    }
    return fields;
  };

  const whole = read(file.document.contents, '', file.placeAt(0));
  return path.reduce(
    (value, key) => (value.isList ? value.items()[Number(key)] : value.field(String(key))) ?? value,
    whole,
  );
}

function scalarOf(node: YamlScalar, { environment }: Origin, meter: Meter): Scalar | null {
  if (node.value === null) return null;
  const written = node.source ?? String(node.value);
  const isPlain = node.type === 'PLAIN' && node.tag === undefined;
  const unset: (string | null)[] = [];
  const used: string[] = [];
  try {
    const source = isPlain ? plainScalarText(written) : written;
    const text = interpolate(
      source,
      (name) => {
        used.push(name);
        return environment[name];
      },
      (name) => unset.push(name),
      meter,
    );
    return {
      text,
      written,
      unset,
      used,
      isNumber: typeof node.value === 'number' || source !== written,
      failure: null,
    };
  } catch (error) {
    if (error instanceof RefusedInputError) throw error;
    return { text: written, written, unset, failure: messageOf(error) };
  }
}
