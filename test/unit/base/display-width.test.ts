import { expect, it } from 'vitest';
import { clipToWidth, displayWidth } from '../../../src/base/display-width.ts';

it('counts wide characters twice and joiners not at all', () => {
  expect(displayWidth('abc')).toBe(3);
  expect(displayWidth('鍵')).toBe(2);
  expect(displayWidth('🔑')).toBe(2);
  expect(displayWidth('e\u0301')).toBe(1);
});

it('cuts to a width without cutting a character in two', () => {
  expect(clipToWidth('ab鍵c', 3)).toBe('ab');
  expect(clipToWidth('ab鍵c', 4)).toBe('ab鍵');
});

it.each([
  ['✅', 2],
  ['🌡', 1],
  ['ｱ', 1],
  ['ก\u0e34', 1],
  ['か\u3099', 2],
  ['a\u200db\ufe0f', 2],
  ['─…→', 3],
])('follows the Unicode tables for %s', (text, width) => {
  expect(displayWidth(text)).toBe(width);
});
