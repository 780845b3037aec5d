// The signs of a next page, each beside the same response for a complete list of two rows.

import { expect, it } from 'vitest';
import { nextPageHint, nextPageSign } from '../../../../src/clients/rules/next-page.ts';

const items = ['a', 'b'];
const signIn = (fields) =>
  nextPageSign(new Headers(), { data: { items, ...fields } }, ['data', 'items'], 2);

it.each([
  ['Link', '</a?page=2>; rel="next", </a?page=9>; rel="last"', '</next>; rel="first"'],
  ['Link', '</a>; rel=next', '</_next/a.css>; rel=preload'],
  ['X-Total-Count', '3', '2'],
  ['X-Next-Page', '2', ''],
  ['x-ms-continuation', 'c', ''],
  ['X-HasMore', 'true', 'false'],
  ['Content-Range', '0-1/3', '0-1/*'],
])('the header %s: %s', (name, partial, complete) => {
  const sign = (value) => nextPageSign(new Headers({ [name]: value }), items, [], 2);
  expect(sign(partial)).toMatch(new RegExp(name, 'i'));
  expect(sign(complete)).toBeNull();
});

it.each([
  [{ has_more: true }, { has_more: false, next_cursor: 'c' }],
  [{ next: '/a?page=2' }, { next: null }],
  [{ next: 12 }, { next: 0 }],
  [{ has_more: 1 }, { has_more: 0 }],
  [{ IsTruncated: 'true' }, { IsTruncated: 'false' }],
  [{ nextRecordsUrl: '/q' }, { done: true }],
  [{ '@odata.nextLink': '/a' }, { '@odata.count': 2 }],
  [{ links: [{ rel: 'next', href: '/a' }] }, { links: [{ rel: 'self', href: '/a' }] }],
  [{ link: [{ relation: 'next', url: '/a' }] }, { link: [] }],
  [{ 'hydra:view': { 'hydra:next': '/a' } }, { 'hydra:view': { 'hydra:last': '/a' } }],
  [{ result_info: { total_count: 3 } }, { result_info: { total_count: 2 } }],
  [{ numFound: 3 }, { numFound: 2 }],
  [{ pageInfo: { hasNextPage: true } }, { pageInfo: { hasNextPage: false, endCursor: 'c' } }],
  [{ cursor: 'c' }, { cursor: '0' }],
  [
    { limit: 2, count: 2, cursor: 'c' },
    { totalCount: 2, cursor: 'c' },
  ],
  [{ nextPageToken: 't' }, { nextPageToken: '' }],
  [{ _links: { next: { href: '/a' } } }, { _links: { next: { href: null } } }],
  [{ meta: { pagination: { total: 3 } } }, { customer: { totalCount: 3 } }],
  [{ limit: 2, total: 500 }, { total: 500 }],
  [{ totalPages: 2 }, { totalPages: 1 }],
])('the fields %j', (partial, complete) => {
  expect(signIn(partial)).not.toBeNull();
  expect(signIn(complete)).toBeNull();
});

it.each([
  [{ after: 't3' }, { after: null, prev_cursor: 'c' }],
  [{ next_max_id: 7 }, { nextBillingDate: '2030-01-01' }],
  [{ offset: 'itr/rec' }, { offset: 0 }],
  [{ metadata: { continue: 'c' } }, { metadata: { continue: '' } }],
  [{ pageInfo: { endCursor: 'c' } }, { pageInfo: { endCursor: 'c', hasNextPage: false } }],
  [{ total: { value: 3 } }, { total: { value: 2 } }],
  [{ total_rows: 3 }, { totalAmount: 3 }],
  [{ limit: 2 }, { limit: 2, total: 2 }],
  [
    { limit: 2, total: 2, next: 2 },
    { limit: 2, next: null },
  ],
])('the fields %j are only a hint', (partial, complete) => {
  const hintIn = (fields) => nextPageHint(new Headers(), { items, ...fields }, ['items'], 2);
  expect([signIn(partial), hintIn(partial), hintIn(complete)]).toEqual([
    null,
    expect.any(String),
    null,
  ]);
});

it('ignores the pages of an outer list', () => {
  const body = { has_more: true, orders: [{ items }] };
  expect(
    nextPageSign(new Headers({ 'X-Total-Count': '9' }), body, ['orders', 0, 'items'], 2),
  ).toBeNull();
});
