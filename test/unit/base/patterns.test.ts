import { expect, it } from 'vitest';
import {
  compilePanicPattern,
  compilePattern,
  containsOrMatches,
} from '../../../src/base/patterns.ts';
import { matches } from '../../../src/clients/http/match.ts';
import type { HttpResponse } from '../../../src/clients/http/send.ts';
import { isEvent } from '../../../src/runtime/observation/node-events.ts';

it.each([
  ['/invariant violated/i', /invariant violated/i],
  ['/invariant violated/', /invariant violated/],
  ['/broken/gi', /broken/i],
  ['/^BUG/m', /^BUG/m],
  ['/FATAL/', /FATAL/],
  ['/I/O error/i', /I\/O error/i],
  ['/orders\\/(\\d+)/', /orders\/(\d+)/],
])('reads %s as a literal', (text, pattern) => {
  expect(compilePattern(text)).toEqual(pattern);
});

it.each([
  '/api/',
  '/var/lib',
  '/api/ui',
  '/api/v1/i',
  '/(\\d+)/',
  '/([^/\\s]+)/',
  '/a/b is not in /c/',
])('keeps the slashes of %s', (text) => {
  expect(compilePattern(text)).toEqual(new RegExp(text));
});

it.each([
  ['/deadlock/', /deadlock/],
  ['/assert.*failed|BUG/', /assert.*failed|BUG/],
  ['/corrupt/iu', /corrupt/iu],
  ['/I/O error/', /I\/O error/],
  ['/var/crash/', /\/var\/crash\//],
])('reads the panic pattern %s as %s', (text, pattern) => {
  expect(compilePanicPattern(text)).toEqual(pattern);
});

it('adds the flags of a field, and refuses a malformed literal', () => {
  expect(compilePattern('/id=(\\d+)/gi', 'gm')).toEqual(/id=(\d+)/gim);
  expect(() => compilePattern('/late(/i')).toThrow(SyntaxError);
});

it('matches a literal in the fields that take plain text', () => {
  const headers = new Headers({ location: '/Login?next=/orders' });
  const response = { status: 302, headers, text: 'Sold OUT' } as unknown as HttpResponse;
  expect(matches({ contains: '/sold out/i', location: '/login/i' }, response, null)).toBe(true);
  expect(matches({ location: '/orders/i' }, response, null)).toBe(false);
  expect(isEvent('logs /compact(ing|ion)/i', 'logs', 'Compaction began')).toBe(true);
  expect(containsOrMatches('rapid', '/api/')).toBe(false);
  expect(containsOrMatches('see /a(/i', '/a(/i')).toBe(true);
});
