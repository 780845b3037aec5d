// The versions of the packages that tests download. A new release must not fail an unrelated change,
// so only the scheduled run, which sets ORDEAL_TEST_LATEST, takes the newest ones.

import { readFileSync } from 'node:fs';

const PINS = JSON.parse(
  readFileSync(new URL('../../scripts/testing/pins.json', import.meta.url), 'utf8'),
);

/** `wanted` is an argument of `npm install` or `micromamba create`. */
export function pinned(wanted: string): string {
  if (!(wanted in PINS)) throw new Error(`add a version of ${wanted} to scripts/testing/pins.json`);
  return process.env['ORDEAL_TEST_LATEST'] ? wanted : PINS[wanted];
}
