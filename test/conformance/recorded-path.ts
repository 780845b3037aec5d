// Locates the recorded histories. CONTRIBUTING.md lists their sources.

import { resolve } from 'node:path';
import { assert } from '../../src/base/errors.ts';

export function recordedPath(...parts: readonly string[]): string {
  const directory = process.env['ORDEAL_TEST_HISTORIES'];
  assert(directory !== undefined, 'conformance tests run only if ORDEAL_TEST_HISTORIES is set');
  return resolve(directory, ...parts);
}
