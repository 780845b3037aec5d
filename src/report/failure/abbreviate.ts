// Shortens a long value of a witness, and keeps the parts that matter to its other operations.
//
//   add 26 → ok
//   read → [1,…,25,26,28,…,120]
//   read → [1,…,25,28,…,120] (without 26)

import type { Json } from '../../base/json.ts';
import { clip, sentenceList } from '../../base/text.ts';
import type { Op } from '../../history/types.ts';

/** Written or repeated elements that a list shows, and missing ones that it names. More fill a line. */
const ELEMENTS_MAX = 4;

/** Keeps a list on a line if its elements are documents. */
const ELEMENT_LENGTH_MAX = 24;

/** Characters on each side of a difference, enough for a short word or field name. */
const CONTEXT = 10;

/** Micro-operations that a transaction shows. More fill several lines. */
const MICRO_OPS_MAX = 8;

type MicroOp = readonly [name: string, key: Json, value: Json];

/** `value` belongs to `event`. `others` has one event of each other operation of the witness. */
export function abbreviated(
  value: Json,
  event: Op,
  others: readonly Op[],
  lengthMax: number,
): string {
  if (isTransaction(event, value)) return transactionText(value, others, lengthMax);
  const related = others.filter(({ key }) => key === event.key);
  const values = related.flatMap(({ f, value: each = null }): readonly Json[] =>
    f === 'cas' && Array.isArray(each) ? each : [each],
  );
  const added = related.flatMap(({ f, value: each = null }) =>
    f === 'add' || f === 'append' ? [each] : [],
  );
  return valueText(value, values, added, lengthMax);
}

function isTransaction({ f }: Op, value: Json | undefined): value is readonly MicroOp[] {
  const isMicroOp = (each: Json): boolean => Array.isArray(each) && each.length === 3;
  return f === 'txn' && Array.isArray(value) && value.every(isMicroOp);
}

/** Omits the keys that no other transaction uses, if that is necessary. */
function transactionText(
  own: readonly MicroOp[],
  others: readonly Op[],
  lengthMax: number,
): string {
  const all = others.flatMap((op) => (isTransaction(op, op.value) ? op.value : []));
  const on = (mops: readonly MicroOp[], key: Json): readonly MicroOp[] =>
    mops.filter((mop) => JSON.stringify(mop[1]) === JSON.stringify(key));
  const texts = own.map(([name, key, value]) => {
    const values = on([...all, ...own], key).map((mop) => mop[2]);
    const appended = on(all, key).flatMap((mop) => (mop[0] === 'append' ? [mop[2]] : []));
    const text = valueText(value, values, appended, lengthMax / 2);
    return `[${JSON.stringify(name)},${JSON.stringify(key)},${text}]`;
  });
  const positions = [...own.keys()];
  const shared = positions.filter((at) => on(all, (own[at] as MicroOp)[1]).length > 0);
  const isShort = texts.join().length <= lengthMax;
  const kept = isShort || shared.length === 0 ? positions : shared;
  return `[${withGaps(texts, kept.slice(0, MICRO_OPS_MAX)).join()}]`;
}

function valueText(
  value: Json,
  others: readonly Json[],
  added: readonly Json[],
  lengthMax: number,
): string {
  const text = JSON.stringify(value);
  if (text.length <= lengthMax) return text;
  if (Array.isArray(value)) return listText(value, others, added);
  const rivals = others.map((other) => JSON.stringify(other));
  return aroundDifferences(text, rivals, lengthMax);
}

/** The beginning of a text, and the places where the most similar of the others first differ from it. */
function aroundDifferences(text: string, others: readonly string[], lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  const characters = [...text];
  const places = others
    .filter((other) => other !== text)
    .map((other) => firstDifference(characters, [...other]))
    .filter((at) => at >= CONTEXT)
    .sort((a, b) => b - a)
    .slice(0, ELEMENTS_MAX);
  if (places.length === 0) return clip(text, lengthMax);
  const around = (at: number): number[] =>
    Array.from({ length: 2 * CONTEXT }, (_, offset) => at - CONTEXT + offset);
  return withGaps(characters, [CONTEXT, ...places].flatMap(around)).join('');
}

/** Shows both ends, the added and the repeated elements, and where each other list first differs. */
function listText(list: readonly Json[], others: readonly Json[], added: readonly Json[]): string {
  const textsOf = (each: readonly Json[]): string[] => each.map((one) => JSON.stringify(one));
  const texts = textsOf(list);
  const wanted = new Set(textsOf(added));
  const first = new Map<string, number>();
  const marked: number[] = [];
  for (const [at, text] of texts.entries()) {
    if (first.has(text)) marked.push(first.get(text) as number, at);
    else if (wanted.has(text)) marked.push(at);
    if (!first.has(text)) first.set(text, at);
  }
  const lists = others.filter((other) => Array.isArray(other)).map(textsOf);
  const differences = lists.flatMap((other) => {
    const at = firstDifference(texts, other);
    return at === texts.length && at === other.length ? [] : [at - 1, at];
  });
  const kept = [
    0,
    ...[...new Set(marked)].slice(0, ELEMENTS_MAX),
    ...differences,
    texts.length - 1,
  ];
  const shortened = (text: string, at: number): string =>
    kept.includes(at)
      ? aroundDifferences(
          text,
          lists.flatMap((other) => other[at] ?? []),
          ELEMENT_LENGTH_MAX,
        )
      : text;
  const shown = `[${withGaps(texts.map(shortened), kept).join()}]`;
  const missing = [...wanted].filter((text) => !first.has(text)).slice(0, ELEMENTS_MAX);
  if (missing.length === 0 || new Set(kept).size >= texts.length) return shown;
  return `${shown} (without ${sentenceList(missing.map((text) => clip(text, ELEMENT_LENGTH_MAX)))})`;
}

/** The texts at these positions, with an ellipsis for each gap. */
function withGaps(texts: readonly string[], positions: readonly number[]): readonly string[] {
  const kept = new Set(positions);
  return texts.flatMap((text, at) => {
    if (kept.has(at)) return text;
    return at === 0 || kept.has(at - 1) ? '…' : [];
  });
}

function firstDifference<Each>(a: ArrayLike<Each>, b: ArrayLike<Each>): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return at;
}
