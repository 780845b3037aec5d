// The estimated memory of long YAML scalars, with a heap limit of 40 MiB.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LIMITS } from '../../../src/base/input/limits.ts';
import { parseYaml } from '../../../src/yaml/parse-yaml.ts';

beforeEach(() => void vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=40'));
afterEach(() => vi.unstubAllEnvs());

const parse = (value) => parseYaml('big.yaml', `text: ${value}\n`, LIMITS.configTokens);

it.each([
  ['a block of ordinary lines', `|${`\n  ${'x'.repeat(76)}`.repeat(5_000)}`],
  ['a long text in single quotes', `'${'x'.repeat(400_000)}'`],
])('accepts %s', (_, value) => {
  expect(parse(value).document.get('text').length).toBeGreaterThan(380_000);
});

it.each([
  ['a block of many empty lines', `|\n  x${'\n'.repeat(200_000)}  x`],
  ['a long text in double quotes', `"${'x'.repeat(400_000)}"`],
])('refuses %s', (_, value) => {
  expect(() => parse(value)).toThrow('exceed the Node.js heap limit of 40 MiB');
});
