import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ENGINE_FLAGS } from '../../../src/search/engine.ts';

// Set from within, a flag that V8 does not know is only complained of; given to Node, it ends it.
const startWith = (flags: readonly string[]) => () =>
  execFileSync(process.execPath, [...flags, '--eval', ''], { stdio: 'pipe' });

test('V8 knows every flag that searches set', () => {
  expect(startWith(ENGINE_FLAGS)).not.toThrow();
  expect(startWith([...ENGINE_FLAGS, '--no-such-flag'])).toThrow(/bad option/);
});
