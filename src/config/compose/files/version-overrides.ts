// Merges the `services` of a version in `ordeal.yaml` into a project, like an override file.

import { hintFor } from '../../../base/suggest.ts';
import type { ComposeValue, Scalar } from './compose-value.ts';
import { mergeFiles } from './merge.ts';

/** Throws an `InputError` with the position. */
export function withOverrides(tree: ComposeValue, overrides: ComposeValue): ComposeValue {
  const known = new Map(tree.field('services')?.fields());
  const services = overrides.fields().map(([name, override]) => {
    const base = known.get(name);
    if (base !== undefined) return [name, asComposeService(asWritten(override), base)] as const;
    throw override.atKey.problem(`unknown service ${name}`, hintFor(name, [...known.keys()]));
  });
  const content = new Map([['services', overrides.with({ content: new Map(services) })]]);
  return mergeFiles(tree, tree.with({ content }));
}

/** Compose reads `2.10` as 2.1, but a config's values keep their text. */
function asWritten(value: ComposeValue): ComposeValue {
  if (value.isList) return value.with({ content: value.items().map(asWritten) });
  const { content } = value.parts;
  if (content instanceof Map)
    return value.with({
      content: new Map([...value.entries].map(([key, each]) => [key, asWritten(each)])),
    });
  const scalar = content as Scalar | null;
  return scalar?.isNumber
    ? value.with({ content: { ...scalar, text: scalar.written, isNumber: false } })
    : value;
}

function asComposeService(override: ComposeValue, base: ComposeValue): ComposeValue {
  const fields = new Map(override.entries);
  const tag = override.field('tag');
  if (tag !== null) {
    if (fields.has('image')) throw tag.problem('tag cannot be used with image', 'remove one');
    fields.delete('tag');
    fields.set('image', retagged(base, tag));
  }
  // An inherited build or `pull_policy: never` would keep the new image from running.
  for (const key of ['build', 'pull_policy']) {
    if (fields.has('image') && !fields.has(key))
      fields.set(key, override.with({ key, tag: '!reset', content: null }));
  }
  return override.with({ content: fields });
}

function retagged(service: ComposeValue, tag: ComposeValue): ComposeValue {
  const image = service.field('image');
  if (image === null) throw tag.problem(`tag: ${service.key} has no image`, 'use image or build');
  if (!/^\w[\w.-]*$/.test(tag.text())) throw tag.invalid('an image tag');
  const repository = image
    .text()
    .replace(/@.*/, '')
    .replace(/:[^/]*$/, '');
  const text = `${repository}:${tag.text()}`;
  return tag.with({
    key: 'image',
    content: { text, written: tag.written, unset: [], failure: null },
  });
}
