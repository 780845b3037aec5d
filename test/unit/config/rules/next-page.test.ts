// The signs of a next page, each beside the same response for a complete list of two rows.

import { expect, it } from 'vitest';
import { nextPageSign } from '../../../../src/clients/rules/next-page.ts';

const items = ['a', 'b'];
const signIn = (fields) =>
  nextPageSign(new Headers(), { data: { items, ...fields } }, ['data', 'items'], 2);

it.each([
  ['Link', '</a?page=2>; rel="next", </a?page=9>; rel="last"', '</next>; rel="first"'],
  ['Link', '</a>; rel=next', '</_next/a.css>; rel=preload'],
  ['X-Total-Count', '3', '2'],
  ['X-Next-Page', '2', ''],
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
  [{ page: 1, next: 2 }, { next: 2 }],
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

it('ignores the pages of an outer list', () => {
  const body = { has_more: true, orders: [{ items }] };
  expect(
    nextPageSign(new Headers({ 'X-Total-Count': '9' }), body, ['orders', 0, 'items'], 2),
  ).toBeNull();
});
