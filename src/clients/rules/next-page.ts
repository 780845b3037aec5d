// Recognises the usual signs that a list in an HTTP response is only one of several pages.

import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import { type PathStep, valueAtKeys } from '../json-path.ts';

// These match names in lower case, without punctuation or a header's `X-`.
const PAGING_OBJECT = /^(pagination|paging|pager|pageinfo|pages?|cursors?)$/;
const METADATA_OBJECT = /^(meta|metadata|responsemetadata|info|links)$/;
const PAGE_SETTING = /^(page|currentpage|perpage|pagesize|limit|offset|skip|startat|previous)$/;
const HAS_MORE = /^(has(more|next)(pages?|items|results)?|more|(is)?truncated)$/;
const IS_LAST = /^(is)?last(page)?$/;
const NEXT =
  /^((odata)?next(page)?(cursor|token|url|uri|link|offset|marker)?|(next)?continuationtoken|lastevaluatedkey)$/;
const ROW_COUNT = /^(total(count|elements|results|records|docs)|odatacount|wptotal)$/;
/** Without another sign of paging, these may be the amount of an invoice or a cart. */
const AMBIGUOUS_COUNT = /^(total|totalitems|count)$/;
const PAGE_COUNT = /^(totalpages|pagecount|lastpage)$/;
const HTML_NEXT =
  /<(a|link)\s(?=[^<>]*href=["']?[^"'#\s])[^<>]*(rel|class)=(["']([^"']* )?)?next["'\s>]/i;

interface Field {
  /** For messages: `the field has_more`. */
  readonly label: string;
  readonly name: string;
  readonly value: Json;
  /** Whether its surroundings are about paging. */
  readonly isPaging: boolean;
}

/** The target of `Link: <…>; rel="next"`, or null. */
export function nextLink(headers: Headers): string | null {
  const next = /<([^>]*)>[^<]*;\s*rel\s*=\s*(["']([^"']* )?)?next(?![\w-])/i;
  return next.exec(headers.get('link') ?? '')?.[1] ?? null;
}

/**
 * Describes the sign; null if there is none. `path` leads to the list, of which `rows` rows have
 * been read. After an empty last page, only a count is a sign.
 */
export function nextPageSign(
  headers: Headers,
  body: Json,
  path: readonly PathStep[],
  rows: number,
  { pages, endsEmpty } = { pages: 1, endsEmpty: false },
): string | null {
  // The pages of an outer list say nothing about a list inside one of its items.
  const start = path.findLastIndex((step) => typeof step === 'number') + 1;
  if (start === 0 && !endsEmpty && nextLink(headers) !== null)
    return 'the Link header has rel="next"';
  if (typeof body === 'string' && !endsEmpty && HTML_NEXT.test(body))
    return 'the page links to the next one';
  const fields = start === 0 ? headerFields(headers) : [];
  for (let depth = start; depth < path.length; depth++) {
    const { [path[depth] as string]: _, ...siblings } = objectIn(
      valueAtKeys(body, path.slice(0, depth)),
    );
    fields.push(...bodyFields(siblings, false));
  }
  const stated = fields.find((field) => statesMore(field, rows, pages) === true);
  if (stated !== undefined) return `${stated.label} is ${stated.value}`;
  if (endsEmpty) return null;
  // Some APIs return a cursor with the last page too. `count` may be the size of this page.
  if (fields.some((field) => field.name !== 'count' && statesMore(field, rows, pages) === false))
    return null;
  const pointer = fields.find((field) => pointsToNext(field, rows));
  return pointer === undefined ? null : `${pointer.label} is set`;
}

/** A number beside the list that exceeds its length, and may or may not count all its rows. */
export function largerTotal(body: Json, path: readonly PathStep[], rows: number): number | null {
  const fields = path.flatMap((_, depth) =>
    bodyFields(objectIn(valueAtKeys(body, path.slice(0, depth))), false),
  );
  const total = fields.find(
    ({ name, value }) => AMBIGUOUS_COUNT.test(name) && Number(value) > rows,
  );
  return total === undefined ? null : Number(total.value);
}

function headerFields(headers: Headers): Field[] {
  return [...headers].map(([header, text]): Field => {
    const label = `the header ${header}`;
    if (header === 'content-range') {
      return {
        label: `the total in ${label}`,
        name: 'total',
        value: text.split('/')[1] ?? null,
        isPaging: true,
      };
    }
    const value = text === 'true' || text === 'false' ? text === 'true' : text;
    return {
      label,
      name: plainName(header.replace(/^(x-)?(pagination-)?/, '')),
      value,
      isPaging: true,
    };
  });
}

function bodyFields(object: JsonObject, isInPaging: boolean): Field[] {
  const isPaging =
    isInPaging || Object.keys(object).some((key) => PAGE_SETTING.test(plainName(key)));
  return Object.entries(object).flatMap(([key, value]) => {
    const name = plainName(key);
    const isNested = PAGING_OBJECT.test(name) || METADATA_OBJECT.test(name);
    const nested = isNested ? bodyFields(objectIn(value), PAGING_OBJECT.test(name)) : [];
    return nested.length > 0 ? nested : { label: `the field ${key}`, name, value, isPaging };
  });
}

/** Null if the field does not state whether there are more rows. */
function statesMore({ name, value, isPaging }: Field, rows: number, pages: number): boolean | null {
  if (typeof value === 'boolean') {
    if (HAS_MORE.test(name)) return value;
    return IS_LAST.test(name) ? !value : null;
  }
  if (typeof value === 'object' || !/^\d+$/.test(String(value))) return null;
  if (PAGE_COUNT.test(name)) return Number(value) > pages;
  const isCount = ROW_COUNT.test(name) || (isPaging && AMBIGUOUS_COUNT.test(name));
  // A total below the number of rows was not computed.
  return isCount && Number(value) >= rows ? Number(value) > rows : null;
}

function pointsToNext({ name, value, isPaging }: Field, rows: number): boolean {
  if (name === 'next' && typeof value === 'number' && !isPaging) return false;
  return (NEXT.test(name) || (name === 'cursor' && rows > 0)) && isSet(value);
}

function isSet(value: Json): boolean {
  if (typeof value === 'object' && value !== null) return Object.values(value).some(isSet);
  return Boolean(value) && value !== '0' && value !== -1;
}

function plainName(name: string): string {
  return name.toLowerCase().replace(/[^a-z]/g, '');
}
