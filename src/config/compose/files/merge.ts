// Compose's rules for merging files and for `extends`: maps are merged, lists are appended, other
// values are replaced. `!reset` removes a value and `!override` replaces it.

import { posix } from 'node:path';
import type { ComposeValue } from './compose-value.ts';

/** Paths within a service whose values are replaced as a whole, even by an empty value. */
const REPLACED =
  /^(command|entrypoint|healthcheck\/test|(ulimits|environment|sysctls|build\/args)\/.*)$/;

/** Merges two Compose files. Positions and folders of merged maps stay those of `base`. */
export function mergeFiles(base: ComposeValue, override: ComposeValue): ComposeValue {
  return merge(base, override, []);
}

/** The service with everything that it inherits from `base`. */
export function extendService(base: ComposeValue, service: ComposeValue): ComposeValue {
  const { entries } = merge(untagged(base), service.with({ tag: null }), ['services', service.key]);
  return service.with({ content: new Map([...entries].filter(([name]) => name !== 'extends')) });
}

function merge(base: ComposeValue, override: ComposeValue, path: readonly string[]): ComposeValue {
  const field = path[0] === 'services' ? path.slice(2).join('/') : '';
  if (override.parts.tag !== null || REPLACED.test(field)) return override;
  if (override.isNull) return base;
  const [first, second] = [longForm(base, field), longForm(override, field)];
  if (first.isList && second.isList) {
    return first.with({ tag: null, content: unique([...first.items(), ...second.items()], field) });
  }
  if (!first.isMap || !second.isMap) return override;
  const fields = new Map(first.entries);
  for (const [name, value] of second.entries) {
    const earlier = fields.get(name);
    fields.set(name, earlier === undefined ? value : merge(earlier, value, [...path, name]));
  }
  return first.with({ tag: null, content: fields });
}

/** Converts the short spelling of a service's field into the one that can be merged. */
export function longForm(value: ComposeValue, field: string): ComposeValue {
  if (value.isNull) return value;
  switch (field) {
    case 'environment':
    case 'sysctls':
    case 'build/args':
      return listAsMap(value, pairOf);
    case 'networks':
      return listAsMap(value, (item) => item.with({ key: item.text(), content: null }));
    case 'depends_on':
      return listAsMap(value, dependencyOf);
    case 'build':
      return value.isMap ? value : value.with({ content: new Map([['context', value]]) });
    case 'env_file':
    case 'dns':
    case 'dns_search':
    case 'tmpfs':
      return value.with({ content: value.oneOrMore() });
    case 'build/extra_hosts':
    case 'extra_hosts':
      return value.isMap ? value.with({ content: value.fields().flatMap(hostLines) }) : value;
    default:
      return value;
  }
}

function listAsMap(
  value: ComposeValue,
  entryOf: (item: ComposeValue) => ComposeValue,
): ComposeValue {
  if (!value.isList) return value;
  const entries = value.parts.origin.findings.each(value.items(), (item) => [entryOf(item)]);
  return value.with({ content: new Map(entries.map((entry) => [entry.key, entry])) });
}

/** `NAME=value`, or `NAME` alone. */
function pairOf(item: ComposeValue): ComposeValue {
  const { scalar } = item;
  if (scalar === null)
    throw item.problem(`${item.key}: expected NAME=value`, 'put the entry in quotes');
  const sign = scalar.text.indexOf('=');
  if (sign < 0) return item.with({ key: item.text(), content: null });
  const content = { ...scalar, text: scalar.text.slice(sign + 1) };
  return item.with({ key: scalar.text.slice(0, sign), content });
}

/** A name in a list resets the condition that an earlier file gave. */
function dependencyOf(item: ComposeValue): ComposeValue {
  const literal = (text: string) =>
    item.with({ content: { text, written: text, unset: [], failure: null } });
  const content = new Map([
    ['condition', literal('service_started')],
    ['required', literal('true')],
  ]);
  return item.with({ key: item.text(), content });
}

function hostLines([name, addresses]: readonly [string, ComposeValue]): readonly ComposeValue[] {
  return addresses.oneOrMore().map((address) => {
    const { scalar } = address;
    return scalar === null
      ? address
      : address.with({ content: { ...scalar, text: `${name}=${scalar.text}` } });
  });
}

/** Of items with the same identity, the last one takes the position of the first. */
function unique(items: readonly ComposeValue[], field: string): readonly ComposeValue[] {
  return [...new Map(items.map((item) => [identityOf(item, field) ?? item, item])).values()];
}

function identityOf(item: ComposeValue, field: string): string | undefined {
  const text = item.scalar?.text;
  const textOf = (name: string) => item.field(name)?.scalar?.text;
  switch (field) {
    case 'volumes':
      return posix.join(textOf('target') ?? text?.split(':')[1] ?? text ?? '', '.');
    case 'secrets':
      return posix.resolve('/run/secrets', textOf('target') ?? textOf('source') ?? text ?? '');
    case 'configs':
      return posix.resolve('/', textOf('target') ?? textOf('source') ?? text ?? '');
    case 'env_file':
      return posix.resolve(item.parts.origin.folder, textOf('path') ?? text ?? '');
    default:
      return text;
  }
}

/** Tags apply to the service that has them, not to services that extend it. */
function untagged(value: ComposeValue): ComposeValue {
  if (!value.isMap) return value.with({ tag: null });
  const content = new Map(value.fields().map(([name, field]) => [name, untagged(field)]));
  return value.with({ tag: null, content });
}
