// EDN laid out as in Jepsen's `results.edn`, which scripts often read line by line: a map that does
// not fit on its line has one entry per line, aligned under the first.

import type { Json } from '../../base/json.ts';
import { ednText, keyword } from '../../history/export/edn-text.ts';

/** A number that is written with a decimal point, even if it is whole. */
export class EdnFloat {
  readonly text: string;

  constructor(value: number) {
    this.text = Number.isInteger(value) ? value.toFixed(1) : String(value);
  }
}

/** A symbol stands for the keyword with its description: `Symbol('unknown')` is `:unknown`. */
export type Edn = Json | symbol | EdnFloat | readonly Edn[] | EdnMap;
export type EdnMap = { readonly [name: string]: Edn };

const WIDTH = 70;
/** Keys that are written as numbers, such as the quantiles of latencies. */
const NUMBER = /^(?:0|[1-9]\d{0,14})(?:\.\d*[1-9])?$/;

/** `column` is where the value starts on its line. */
export function prettyEdn(value: Edn, column = 0): string {
  const flat = flatText(value);
  if (column + flat.length <= WIDTH || !isMap(value)) return flat;
  const entries = entriesOf(value).map(
    ([key, item]) => `${key} ${prettyEdn(item, column + key.length + 2)}`,
  );
  return `{${entries.join(`,\n${' '.repeat(column + 1)}`)}}`;
}

function flatText(value: Edn): string {
  if (typeof value === 'symbol') return keyword(value.description ?? '');
  if (value instanceof EdnFloat) return value.text;
  if (Array.isArray(value)) return `[${value.map(flatText).join(' ')}]`;
  if (!isMap(value)) return ednText(value as Json);
  const entries = entriesOf(value).map(([key, item]) => `${key} ${flatText(item)}`);
  return `{${entries.join(', ')}}`;
}

function isMap(value: Edn): value is EdnMap {
  if (Array.isArray(value) || value instanceof EdnFloat) return false;
  return typeof value === 'object' && value !== null;
}

/** With keys as EDN text. Numeric keys are sorted, because objects put `1` before `0.5`. */
function entriesOf(map: EdnMap): readonly (readonly [string, Edn])[] {
  const entries = Object.entries(map).filter(([, item]) => item !== undefined);
  if (entries.every(([name]) => NUMBER.test(name))) {
    return entries.sort(([a], [b]) => Number(a) - Number(b));
  }
  return entries.map(([name, item]) => [keyword(name), item]);
}
