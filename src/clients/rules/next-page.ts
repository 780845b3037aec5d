// Recognises the usual signs that a list in an HTTP response is only one of several pages.

import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import type { HeaderReader } from '../http/send.ts';
import { type PathStep, valueAtKeys } from '../json-path.ts';

// These match names in lower case, without punctuation or a prefix such as `X-` or `@odata.`.
const PAGING_OBJECT =
  /^((pagination|paging|page)(info|meta|metadata|context)?|pager|pages|cursors?)$/;
const METADATA_OBJECT = /^(\w*(meta|metadata|links?)|(result)?info|view|additionaldata)$/;
const PAGE_SETTING = /^(page|currentpage|perpage|pagesize|limit|offset|skip|startat|previous)$/;
const HAS_MORE =
  /^((has|is)?more|hasnext)(pages?|items|results|records|rows|data)?(available|incollection)?$|^(is)?truncated$/;
const IS_LAST = /^((is)?last(page)?|endof(stream|list|results))$/;
const NEXT =
  /^(next(page|records)?(cursor|token|url|uri|href|path|link|offset|marker)?|nextpage\w+|(next)?continuation(token)?|lastevaluatedkey)$/;
const ROW_COUNT =
  /^(total(count|elements|results|records|docs|entries)|numfound|odatacount|wptotal)$/;
/** Without another sign of paging, these may be the amount of an invoice or a cart. */
const AMBIGUOUS_COUNT = /^(total|totalitems|count)$/;
const PAGE_COUNT = /^((wp)?totalpages|(num|nb)pages|pagecount|lastpage)$/;
// These also occur on a last page, or have other meanings.
const POSSIBLE_CURSOR =
  /^next(?!js|.*(at|date|time|due)$)|cursor|^(pag(e|ing|ination)(token|state|key)|(search|start|starting)?after|marker|bookmark|continue|scrollid|(last|max|since)(id|key)|remaining(items?)?(count)?|incomplete(results)?|partial)$/;
const BACKWARD_CURSOR = /^(prev|before|startcursor)/;
const POSSIBLE_COUNT =
  /^((estimated)?total(size|rows|hits|matches|\w+count)|(item|result|record|row)s?(count|total)|nbhits|found)$/;
const PAGE_SIZE = /^((items|hits)?perpage|pagesize|pagelen|limit|max(results|items|keys)|take)$/;
const HTML_NEXT =
  /<(a|link)\s(?=[^<>]*href=["']?[^"'#\s])[^<>]*(rel|class)=(["']([^"']* )?)?next["'\s>]/i;
const HTML_NEXT_TEXT =
  /<(a|button)\s[^<>]*(aria-label=["']next\b|>\s*(next|older|(load|show) more)\b)/i;

interface Field {
  /** For messages: `the field has_more`. */
  readonly label: string;
  readonly name: string;
  readonly value: Json;
  /** Whether its surroundings are about paging. */
  readonly isPaging: boolean;
}

/** The target of `Link: <…>; rel="next"`, or null. */
export function nextLink(headers: HeaderReader): string | null {
  const next = /<([^>]*)>[^<]*;\s*rel\s*=\s*(["']([^"']* )?)?next(?![\w-])/i;
  return next.exec(headers.get('link') ?? '')?.[1] ?? null;
}

/**
 * Describes the sign; null if there is none. `path` leads to the list, of which `rows` rows have
 * been read. After an empty last page, only a count is a sign.
 */
export function nextPageSign(
  headers: HeaderReader,
  body: Json,
  path: readonly PathStep[],
  rows: number,
  { pages, endsEmpty } = { pages: 1, endsEmpty: false },
): string | null {
  if (innerStart(path) === 0 && !endsEmpty && nextLink(headers) !== null)
    return 'the Link header has rel="next"';
  if (typeof body === 'string' && !endsEmpty && HTML_NEXT.test(body))
    return 'the page links to the next one';
  const fields = fieldsAround(headers, body, path);
  const stated = fields.find((field) => statesMore(field, rows, pages) === true);
  if (stated !== undefined) return `${stated.label} is ${stated.value}`;
  if (endsEmpty) return null;
  // Some APIs return a cursor with the last page too. `count` may be the size of this page.
  if (fields.some((field) => field.name !== 'count' && statesMore(field, rows, pages) === false))
    return null;
  const pointer = fields.find((field) => pointsToNext(field, rows));
  return pointer === undefined ? null : `${pointer.label} is set`;
}

/**
 * Describes a weaker sign on a first page; null if there is none. It casts doubt only on a list that
 * lacks expected rows.
 */
export function nextPageHint(
  headers: HeaderReader,
  body: Json,
  path: readonly PathStep[],
  rows: number,
): string | null {
  if (rows === 0) return null;
  if (typeof body === 'string' && HTML_NEXT_TEXT.test(body)) return 'the page offers more rows';
  const fields = fieldsAround(headers, body, path);
  const deniesMore = (field: Field): boolean =>
    NEXT.test(field.name)
      ? !isSet(field.value)
      : !AMBIGUOUS_COUNT.test(field.name) && statesMore(field, rows, 1) === false;
  if (fields.some(deniesMore)) return null;
  const isCounted = fields.some(
    ({ name, value }) => name.includes('total') && Number(value) === rows,
  );
  const hint = fields.find((field) =>
    PAGE_SIZE.test(field.name)
      ? !isCounted && Number(field.value) === rows
      : suggestsMore(field, rows),
  );
  return hint === undefined ? null : `see ${hint.label}`;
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

/** The pages of an outer list say nothing about a list inside one of its items, which starts here. */
function innerStart(path: readonly PathStep[]): number {
  return path.findLastIndex((step) => typeof step === 'number') + 1;
}

function fieldsAround(
  headers: HeaderReader,
  body: Json,
  path: readonly PathStep[],
): readonly Field[] {
  const start = innerStart(path);
  const fields = start === 0 ? headerFields(headers) : [];
  for (let depth = start; depth < path.length; depth++) {
    const { [path[depth] as string]: _, ...siblings } = objectIn(
      valueAtKeys(body, path.slice(0, depth)),
    );
    fields.push(...bodyFields(siblings, false));
  }
  return fields;
}

function headerFields(headers: HeaderReader): Field[] {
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
    return {
      label,
      name: plainName(header.replace(/^(x-)?(pagination-|ms-)?/, '')),
      value: text,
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
    const nested = isNested ? bodyFields(membersOf(value), PAGING_OBJECT.test(name)) : [];
    return nested.length > 0 ? nested : { label: `the field ${key}`, name, value, isPaging };
  });
}

/** A list of links, such as `[{ rel: 'next', href }]`, becomes an object of their targets. */
function membersOf(value: Json): JsonObject {
  if (!Array.isArray(value)) return objectIn(value);
  return Object.fromEntries(
    value
      .map(objectIn)
      .flatMap(({ rel, relation = rel, href, url, uri }) =>
        relation === 'next' ? [[relation, href ?? url ?? uri ?? null]] : [],
      ),
  );
}

/** Null if the field does not state whether there are more rows. */
function statesMore({ name, value, isPaging }: Field, rows: number, pages: number): boolean | null {
  if (HAS_MORE.test(name) && /^(true|false|1|0)$/i.test(String(value))) return isSet(value);
  if (IS_LAST.test(name) && /^(true|false)$/i.test(String(value))) return !isSet(value);
  if (typeof value === 'object' || !/^\d+$/.test(String(value))) return null;
  if (PAGE_COUNT.test(name)) return Number(value) > pages;
  const isCount = ROW_COUNT.test(name) || (isPaging && AMBIGUOUS_COUNT.test(name));
  // A total below the number of rows was not computed.
  return isCount && Number(value) >= rows ? Number(value) > rows : null;
}

function pointsToNext({ name, value }: Field, rows: number): boolean {
  return (NEXT.test(name) || (name === 'cursor' && rows > 0)) && isSet(value);
}

function suggestsMore({ name, value }: Field, rows: number): boolean {
  if (POSSIBLE_COUNT.test(name)) return Number(value) > rows;
  if (name === 'pages') return Number(value) > 1;
  // Elasticsearch's total is an object, and Airtable's offset is a cursor.
  if (name === 'total') return Number(objectIn(value)['value']) > rows;
  if (name === 'offset') return isSet(value);
  return (
    (POSSIBLE_CURSOR.test(name) || HAS_MORE.test(name)) &&
    !BACKWARD_CURSOR.test(name) &&
    isSet(value)
  );
}

function isSet(value: Json): boolean {
  if (typeof value === 'object' && value !== null) return Object.values(value).some(isSet);
  return Boolean(value) && !/^(0|-1|false)$/i.test(String(value));
}

function plainName(name: string): string {
  return name.toLowerCase().replace(/^hydra:|^@?odata\.(?=next)|[^a-z]/g, '');
}
