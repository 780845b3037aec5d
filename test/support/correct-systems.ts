// Copies the projects in test/fixtures/released/correct, with optional edits.

import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from './imports.ts';
import { projectWith } from './project-files.ts';

/** A text in one of the project's files, and its replacement. */
export type Edit = readonly [string, string];

/** Saves a minute. The in-memory cluster has no failover, so this makes it `unknown` at best. */
export const SHORT_OPENING: Edit = ['    client:', '    failoverWithin: 2s\n$&'];

/** The in-memory cluster appends to a journal, but never reads it. */
export const withJournal = (path: string): Edit => [
  "if (verb === 'dump')",
  `if (verb === 'add') require('fs').appendFile('${path}', value, () => {});\n$&`,
];

export function correctSystem(name: string, ...edits: readonly Edit[]): string {
  const source = join(root, 'test/fixtures/released/correct', name);
  let files = readdirSync(source).map((file) => [file, readFileSync(join(source, file), 'utf8')]);
  for (const [from, to] of edits) {
    expect(files.join()).toContain(from);
    files = files.map(([file, text]) => [file, text.replace(from, to)]);
  }
  const folder = projectWith(Object.fromEntries(files));
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  return folder;
}
