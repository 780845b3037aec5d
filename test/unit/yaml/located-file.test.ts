// YAML as editors and web pages leave it.

import { expect, it } from 'vitest';
import { LocatedFile } from '../../../src/yaml/located-file.ts';

it.each(['\n', '\r\n', '\r'])('lines may end in %j', (end) => {
  const file = new LocatedFile('a.yaml', ['a:', '  b: 1', ''].join(end));
  expect(file.value()).toEqual({ a: { b: 1 } });
  expect(file.placeOf(['a', 'b'])).toBe('a.yaml:2:6');
});

it.each([
  ['```yaml\na: 1\n```\n', 'remove the Markdown code fence in line 1'],
  ['a: 1\nb:\u00a02\nc: 3\n', 'replace the no-break space (U+00A0) in line 2 with a space'],
  ['a: [1\n', 'correct the file'],
])('the syntax error in %j has a hint', (text, hint) => {
  expect(() => new LocatedFile('a.yaml', text)).toThrow(expect.objectContaining({ hint }));
});
