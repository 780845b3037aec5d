// Seeded transaction histories as files, intact or damaged.

import type { Json } from '../../../../src/base/json.ts';
import type { Random } from '../../../../src/base/random.ts';
import type { FormatName } from '../../../../src/history/import/formats.ts';
import type { History, Op } from '../../../../src/history/types.ts';

type MicroOp = readonly [string, Json, Json];

/** Each stays distinct for distinct numbers, so a history keeps its verdict. */
const SPELLINGS: readonly ((number: number) => Json)[] = [
  (number) => number,
  (number) => number,
  (number) => number * 1000,
  (number) => 2 ** 30 - 2 + number,
  (number) => 2 ** 31 - 2 + number,
  (number) => 1 - number,
  (number) => number / 2,
  (number) => `v${number}`,
  (number) => ({ id: number }),
];

/** The same history with keys and values of a random type and magnitude. */
export function respelled(history: History, random: Random): History {
  const [spellKey, spellValue] = [random.pick(SPELLINGS), random.pick(SPELLINGS)];
  const keys: Json[] = [];
  const valueFor = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(valueFor);
    return typeof value === 'number' ? spellValue(value) : value;
  };
  const mopFor = ([name, key, value]: MicroOp): MicroOp => {
    if (!keys.includes(key)) keys.push(key);
    return [name, spellKey(keys.indexOf(key)), valueFor(value)];
  };
  return history.map((op) =>
    Array.isArray(op.value) ? { ...op, value: op.value.map(mopFor) } : op,
  );
}

/** The events in a random layout of the format. */
export function eventFile(history: History, format: FormatName, random: Random): string {
  const isEdn = format === 'jepsen-edn';
  const all = ['index', 'time', 'type', 'process', 'f', 'value'] as const;
  const fields = format === 'ordeal' ? all : random.shuffle(all.slice(random.int(3)));
  const comma = random.pick(isEdn ? [' ', ', '] : [',', ', ']);
  const tag = random.pick(['', '#jepsen.history.Op']);
  const textOf = (op: Op): string => {
    const json = JSON.stringify(Object.fromEntries(fields.map((field) => [field, op[field]])));
    const text = json.replaceAll(',', comma);
    if (!isEdn) return comma === ',' ? text : text.replaceAll(':', ': ');
    return (
      tag +
      text
        .replaceAll(':', ' ')
        .replace(/"([a-z]+)"/g, ':$1')
        .replaceAll('null', 'nil')
    );
  };
  const newline = random.pick(['\n', '\r\n']);
  if (format === 'ordeal' || random.chance(2, 3))
    return history.map(textOf).join(newline) + newline;
  return `[${history.map(textOf).join(`,${random.pick(['', newline])}`)}]`;
}

/** Random lines, with interleaved and aborted transactions in Plume's format. */
export function sessionFile(format: 'plume' | 'awdit', random: Random): string {
  const unusual = ['-1', '01', '-0', '2147483648', '999999999999999', '9007199254740993'];
  const number = (): string => (random.chance(1, 25) ? random.pick(unusual) : `${random.int(4)}`);
  const lineOf = (): string => {
    const kind = random.pick(['r', 'w']);
    if (format === 'plume') return `${kind}(${number()},${number()},${random.int(3)},${number()})`;
    return random.chance(1, 3)
      ? random.pick(['-', '---', '==', ''])
      : `${kind} ${number()} ${number()}`;
  };
  return Array.from({ length: 12 }, lineOf).join(random.pick(['\n', '\r\n']));
}

const DAMAGE: readonly string[] = [
  ...' ,\n\r[]{}()":;#\\-.eN01rwé',
  ...['', '', '', '.5', 'null', 'nil', '[]', '4294967296', '12345678901234567'],
  ...[',"process":1', ' :type :ok', ',"key":"k"', ' :error :timeout'],
];

/** The text with one random insertion, replacement or deletion, or cut short. */
export function damaged(text: string, random: Random): string {
  const at = random.int(text.length);
  if (random.chance(1, 20)) return text.slice(0, at);
  return text.slice(0, at) + random.pick(DAMAGE) + text.slice(at + random.int(3));
}
