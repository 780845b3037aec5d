// Follows the pages of a list: by `next`, by `{page}` or `{offset}`, or by the `Link` header.

import { InputError } from '../../base/errors.ts';
import { type Json, objectIn } from '../../base/json.ts';
import { count, formatNumber } from '../../base/text.ts';
import { pathOfLink } from '../http/request.ts';
import { BODY_BYTES_MAX, TOO_LARGE } from '../http/send.ts';
import type { StepOverrides } from '../steps/flow.ts';
import type { Reply, Selector } from '../steps/step.ts';
import { textOfValue } from '../template.ts';
import { largerTotal, nextLink, nextPageHint, nextPageSign } from './next-page.ts';
import type { Page, Reading, RowSettings } from './rows.ts';

const PAGES_MAX = 1_000;
/** The values with which APIs say that there is no next page. */
const NO_NEXT: readonly Json[] = [null, false, '', 0, '0', -1];

export interface PageSettings extends RowSettings {
  readonly next: Selector | null;
  /** Which of `{cursor}`, `{page}` and `{offset}` the request has. */
  readonly uses: readonly string[];
  /** Null if the config does not say. */
  readonly firstPage: number | null;
  /** The query parameter that is `{cursor}`. The first request leaves it out. */
  readonly cursorParameter: string | null;
  /** False for a periodic check: several pages are not one snapshot. */
  readonly followsLinks: boolean;
  /** Whether the server chooses the ids in the rows, so that two equal items are one record. */
  readonly hasServerIds: boolean;
}

/** The pages of one observation. */
export class Pages {
  count = 0;
  readonly #pages: (readonly Json[])[] = [];
  readonly #settings: PageSettings;
  readonly #visited = new Set<string>();
  readonly #records = new Set<string>();
  #first: { readonly fields: readonly string[]; readonly items: readonly Json[] } | null = null;
  #last: readonly [Reply, Page] | null = null;
  #items = 0;
  #length = 0;
  #overlaps = false;

  constructor(settings: PageSettings) {
    this.#settings = settings;
  }

  first(): StepOverrides {
    const { cursorParameter } = this.#settings;
    return {
      ...this.#numbered(),
      ...(cursorParameter !== null && withParameter(cursorParameter, null)),
    };
  }

  /** Whether this status ends the list. An error on a page that the server announced does not. */
  isAbsent(status: number): boolean {
    const { absent, next, uses } = this.#settings;
    const isAnnounced = this.count > 0 && (next !== null || uses.length === 0);
    return absent.includes(status) && (!isAnnounced || status < 300);
  }

  /** Returns the request for the next page, or null after the last. Throws if they never end. */
  async add(reply: Reply, page: Page): Promise<StepOverrides | null> {
    const items = page.items ?? [];
    this.#pages.push(page.rows);
    this.#first ??= { fields: Object.keys(objectIn(reply.body)), items };
    this.#last = [reply, page];
    this.count += 1;
    this.#items += items.length;
    this.#length += reply.text.length;
    const next = await this.#next(reply, page);
    if (next !== null || this.count > 1) this.#noteRecords(page);
    if (next === null) return null;
    if (this.#visited.has(next.key)) {
      // Some APIs end with an empty page that points to itself.
      if (items.length === 0) return null;
      throw endless(`page ${this.count} repeats an earlier page`);
    }
    if (this.count === PAGES_MAX) throw endless(`there are more than ${formatNumber(PAGES_MAX)}`);
    if (this.#length > BODY_BYTES_MAX) throw endless(`their content ${TOO_LARGE}`);
    this.#visited.add(next.key);
    return next;
  }

  /** Whether page 0 precedes the first page that was read, instead of being another name for it. */
  isPrecededBy({ items }: Page): boolean {
    const first = new Set(this.#first?.items.map((item) => JSON.stringify(item)));
    return (
      items !== null && items.length > 0 && !items.some((item) => first.has(JSON.stringify(item)))
    );
  }

  /** The rows so far, with the reason why others may be missing. */
  partial(incomplete: string): Reading {
    return { rows: this.#pages.flat(), pages: this.#pages, incomplete };
  }

  /** All rows. `endsAbsent`: the request after the last added page had a status in `absent`. */
  reading(endsAbsent: boolean): Reading {
    const rows = this.#pages.flat();
    if (this.#last === null) return { rows };
    const [{ http, body }, { items, notes }] = this.#last;
    if (this.#overlaps) {
      return this.partial(
        'a record is on two pages, so another may be on none; sort the list by a unique field, or query the database',
      );
    }
    const unusual = notes?.otherFields?.find((name) => !this.#first?.fields.includes(name));
    if (unusual !== undefined)
      return this.partial(`page ${this.count} has the field ${unusual} instead of a list`);
    const kept = notes !== undefined && (this.count === 1 || notes.mayBePartial) ? { notes } : {};
    if (items === null) return { rows, ...kept };
    const path = this.#settings.value?.path?.prefix ?? [];
    const read = {
      pages: this.count,
      endsEmpty: endsAbsent || (items.length === 0 && this.count > 1),
    };
    const headers = http?.headers ?? new Headers();
    const remedy = this.#settings.followsLinks
      ? 'check or add next, use {page} or {offset}'
      : 'request all rows at once';
    const nextPage = (sign: string): string =>
      `a next page after ${count(this.#items, 'row')} (${sign}); ${remedy}, or query the database`;
    const sign = nextPageSign(headers, body, path, this.#items, read);
    if (sign !== null) return this.partial(`the list has ${nextPage(sign)}`);
    const total = notes?.wasNull ? null : largerTotal(body, path, this.#items);
    const hint =
      this.count === 1 && !endsAbsent ? nextPageHint(headers, body, path, this.#items) : null;
    if (total === null && hint === null) return { rows, ...kept };
    return {
      rows,
      notes: {
        ...notes,
        ...(total !== null && { total }),
        ...(hint !== null && { mayBePartial: `the list may have ${nextPage(hint)}` }),
      },
    };
  }

  async #next(
    reply: Reply,
    { items }: Page,
  ): Promise<(StepOverrides & { readonly key: string }) | null> {
    const { next, uses, followsLinks, value } = this.#settings;
    const { http } = reply;
    const byLink = (link: string): StepOverrides & { readonly key: string } => {
      const key = pathOfLink(link, http?.url);
      return { key, mapPath: () => key };
    };
    if (next !== null) {
      const [cursor = null] = await next.select(reply);
      if (NO_NEXT.includes(cursor)) return null;
      const key = textOfValue(cursor);
      if (uses.includes('cursor')) return { key, scope: { ...this.#numbered().scope, cursor } };
      if (uses.length === 0)
        return /^(https?:|\/|[\w./-]*\?)/.test(key)
          ? byLink(key)
          : { key, ...withParameter('cursor', key) };
    }
    if (items === null) return null;
    if (uses.length > 0)
      return items.length === 0 ? null : { key: JSON.stringify(items), ...this.#numbered() };
    // The pages of an outer list say nothing about a list inside one of its items.
    const isInner = value?.path?.prefix.some((step) => typeof step === 'number') === true;
    const link = followsLinks && !isInner && http !== undefined ? nextLink(http.headers) : null;
    return link === null ? null : byLink(link);
  }

  #numbered(): StepOverrides {
    const { uses, firstPage } = this.#settings;
    return uses.length === 0
      ? {}
      : { scope: { page: (firstPage ?? 1) + this.count, offset: this.#items } };
  }

  /** An unstable order or a concurrent insert repeats a record, which is not a duplicate effect. */
  #noteRecords({ items, rows }: Page): void {
    const ids = new Set(this.#settings.hasServerIds ? [] : rows);
    const records = (items ?? []).flatMap((item) => {
      const { id, _id } = objectIn(objectIn(item)['node'] ?? item);
      const key = id ?? _id;
      return key === undefined || ids.has(key) ? [] : JSON.stringify(item);
    });
    this.#overlaps ||= records.some((record) => this.#records.has(record));
    for (const record of records) this.#records.add(record);
  }
}

function withParameter(name: string, value: string | null): StepOverrides {
  return {
    mapPath(path) {
      const url = new URL(`http://host${path}`);
      if (value === null) url.searchParams.delete(name);
      else url.searchParams.set(name, value);
      return url.pathname + url.search;
    },
  };
}

function endless(reason: string): InputError {
  return new InputError({
    message: `the pages do not end: ${reason}`,
    hint: 'check next and the name of the parameter that has {cursor}, {page} or {offset}, or request larger pages',
  });
}
