// Merges the names that a decoder could not free of their values, such as words used as ids.

import type { CallName } from '../../../faults/vocabulary/point.ts';
import type { HeldCall, Protocol } from '../../../runtime/abilities/points.ts';

/**
 * Names are merged when more than this many differ in one word: only their number shows that
 * `alice` in `/users/alice` is a key, not a route. A schema may have many tables.
 */
const SIBLINGS_MAX = { keys: 20, tables: 300 };
/** Keeps the sweep finite if a program generates the statements that share one name. */
const SHAPES_MAX = 50;
/**
 * Beyond this many names that begin with one word, only that word counts. This keeps the sweep
 * finite if names differ in several words.
 */
const NAMES_MAX = { keys: 80, tables: 1_000 };
const GRPC_CALL = /^POST \/([\w.]+\.)?[A-Z]\w*\/\w+$/;
const SEPARATOR = /([\s/:])/;

export function callKey({ from, to, name, shape }: CallName): string {
  return `${from} ${to} ${name} ${shape ?? ''}`;
}

export class CallNames {
  /** Each is the callee and a pattern. */
  readonly merged: Set<string>;
  readonly #members = new Map<string, Set<string>>();
  readonly #onMerge: (pattern: CallName, members: ReadonlySet<string>) => void;

  /** `onMerge` gets the `callKey` of each name that a new pattern replaces. */
  constructor(
    merged: Iterable<string>,
    onMerge: (pattern: CallName, members: ReadonlySet<string>) => void,
  ) {
    this.merged = new Set(merged);
    this.#onMerge = onMerge;
  }

  nameOf({ from, to, name, shape, protocol }: HeldCall): CallName {
    const call = { from, to, name, ...(shape !== '' && { shape }) };
    const patterns = patternsOf(name, protocol);
    const known = patterns.find(([pattern]) => this.merged.has(`${to} ${pattern}`));
    if (known !== undefined) return { from, to, name: known[0] };
    for (const [pattern, membersMax] of patterns) {
      const key = `${to} ${pattern}`;
      const members = this.#members.get(`${from} ${key}`) ?? new Set();
      this.#members.set(`${from} ${key}`, members.add(callKey(call)));
      if (members.size <= membersMax) continue;
      this.merged.add(key);
      this.#onMerge({ from, to, name: pattern }, members);
      return { from, to, name: pattern };
    }
    return call;
  }
}

/** The patterns that match a name, the narrowest first, each with its limit. */
function patternsOf(name: string, protocol: Protocol): readonly (readonly [string, number])[] {
  const isHttp = protocol === 'http' || protocol === 'http2';
  const isGrpc = protocol === 'http2' && GRPC_CALL.test(name);
  const kind =
    (isHttp && !isGrpc) || protocol === 'redis' || protocol === 'amqp' ? 'keys' : 'tables';
  const parts = name.split(SEPARATOR);
  // Like tables, the operations after a path are named by programmers.
  const operationAt = isHttp ? parts.indexOf(' ', 2) : -1;
  const kindAt = (index: number): typeof kind =>
    operationAt > 0 && index > operationAt ? 'tables' : kind;
  const siblings = parts.flatMap((part, index) =>
    index > 0 && index % 2 === 0 && part !== ''
      ? [[parts.with(index, '*').join(''), SIBLINGS_MAX[kindAt(index)]] as const]
      : [],
  );
  return [
    [`${name} (*)`, SHAPES_MAX],
    ...siblings,
    [`${parts[0]} **`, NAMES_MAX[kindAt(parts.length)]],
  ];
}
