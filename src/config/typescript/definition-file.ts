// Presents the fields of a TypeScript definition as an `ordeal.yaml` whose positions are the lines
// of the TypeScript file, so that both forms have one schema and one reader.

import { isMap, isNode, isSeq } from 'yaml';
import { InputError } from '../../base/errors.ts';
import { LIMITS, type Limit } from '../../base/input/limits.ts';
import { type FilePath, LocatedFile } from '../../yaml/located-file.ts';
import type { Ports } from '../definition.ts';
import { type FoundFile, shownFile } from '../place-in.ts';
import { DATA_OR_HOOK_FIELDS } from './declared-fields.ts';
import { SourceOutline } from './source-outline.ts';

/** The YAML fields that TypeScript has inside `node`. */
const IN_NODE: Readonly<Record<string, FilePath>> = {
  compose: ['node', 'compose'],
  nodes: ['node', 'services'],
  without: ['node', 'without'],
  clientServices: ['node', 'clientServices'],
};

const STEP =
  /^(setup\/\d+|session\/steps\/\d+|(actions|checks)\/[^/]+(\/steps\/\d+)?)(?<run>\/run)?$/;
const GROUP_STATUS = /^groups\/.+\/status$/;
const MAX_DEPTH = 100;

type Locate = (path: FilePath) => string;

interface CopySettings {
  readonly locate: Locate;
  /** Those of a `node` function. They are addressed by name, so a number is replaced. */
  readonly ports: Ports;
  readonly keepsFunctions: boolean;
}

export class DefinitionFile extends LocatedFile {
  /** The fields without undefined values. Unlike `value()`, they keep their functions. */
  readonly fields: unknown;
  readonly #locate: Locate;

  /** Throws an `InputError` for a value that YAML could not express, apart from step functions. */
  constructor(source: FoundFile, name: string, written: object, ports: Ports) {
    const locate = locator(source, name);
    const data = copy(written, [], { locate, ports, keepsFunctions: false });
    // Code generated these values, and they are in memory already.
    const tokens: Limit = { ...LIMITS.configTokens, max: Number.POSITIVE_INFINITY };
    super(shownFile(source.path), JSON.stringify({ systems: { [name]: data } }), tokens);
    this.fields = copy(written, [], { locate, ports, keepsFunctions: true });
    this.#locate = locate;
  }

  /** The readers also report fields that are not data, such as `client`. */
  override problem(path: FilePath, message: string, hint?: string): InputError {
    return new InputError({
      message: `${this.#locate(path.slice(2))}: ${message}`,
      ...(hint && { hint }),
    });
  }

  override placeAt(offset: number): string {
    return this.#locate(pathAt(this.document.contents, offset).slice(2));
  }
}

function locator({ path, text }: FoundFile, name: string): Locate {
  const outline = new SourceOutline(text);
  return ([first = '', ...rest]) => {
    const offset = outline.offsetOf(name, [...(IN_NODE[first] ?? [first]), ...rest]);
    if (offset === null) return shownFile(path);
    return `${shownFile(path)}:${text.slice(0, offset).split('\n').length}`;
  };
}

/** For the schema, a function is replaced by a script, which is valid in the same places. */
function copy(value: unknown, path: FilePath, settings: CopySettings): unknown {
  const { locate, ports, keepsFunctions } = settings;
  const problem = (got: string): InputError =>
    new InputError({
      message: `${locate(path)}: ${path.slice(0, 8).join('.')}: expected a JSON value, got ${got}`,
      hint: 'only an action, a check, a step and their run can be functions',
    });
  const inner = (each: unknown, key: string | number): unknown =>
    copy(each, [...path, key], settings);
  if (path.length > MAX_DEPTH) throw problem('a circular structure');
  if (typeof value === 'function') {
    if (GROUP_STATUS.test(path.join('/'))) return keepsFunctions ? value : 'function';
    const step = STEP.exec(path.join('/'));
    if (step === null) throw problem('a function');
    if (keepsFunctions) return value;
    return step.groups?.['run'] === undefined ? { run: 'function' } : 'function';
  }
  const owner = path.slice(0, -1).join('/');
  if (
    path.at(-1) === 'port' &&
    (STEP.test(owner) || GROUP_STATUS.test(owner) || DATA_OR_HOOK_FIELDS.includes(owner))
  ) {
    const name = Object.keys(ports).find((each) => ports[each] === value);
    if (name !== undefined) return name;
  }
  if (value === null || ['string', 'boolean'].includes(typeof value) || Number.isFinite(value))
    return value;
  if (Array.isArray(value)) return Array.from(value, inner);
  const type = Object.prototype.toString.call(value).slice(8, -1);
  if (type !== 'Object')
    throw problem(['Number', 'Undefined'].includes(type) ? String(value) : type);
  const entries = Object.entries(value as object).filter(([, each]) => each !== undefined);
  return Object.fromEntries(entries.map(([key, each]) => [key, inner(each, key)]));
}

/** The path of the key or value that starts at `offset`. */
function pathAt(node: unknown, offset: number): FilePath {
  const hasBegun = (each: unknown): boolean => isNode(each) && (each.range?.[0] ?? 0) <= offset;
  if (isSeq(node)) {
    const index = node.items.findLastIndex(hasBegun);
    return index < 0 ? [] : [index, ...pathAt(node.items[index], offset)];
  }
  const pair = isMap(node) ? node.items.findLast(({ key }) => hasBegun(key)) : undefined;
  return pair === undefined ? [] : [String(pair.key), ...pathAt(pair.value, offset)];
}
