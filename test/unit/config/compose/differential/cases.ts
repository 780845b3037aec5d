// The cases of cases.yaml, for the test and for the script that records Compose's results.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';

export const shell = { SET: 'here', EMPTY: '', HOME: '/home/user' };
export const recordedPath = join(import.meta.dirname, 'recorded.json');

const written = parse(readFileSync(join(import.meta.dirname, 'cases.yaml'), 'utf8'));

/** `named` are the files given with `-f`; absent: Compose looks for them. */
export const cases = Object.entries(written).map(([name, { '-f': named, ...files }]) => ({
  name,
  named,
  files,
}));

export function writeFiles(folder: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
