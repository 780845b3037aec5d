// Adds the public surface of a built checkout to test/fixtures/public-surface.txt. It never removes
// a line. Usage: npx tsx scripts/record-surface.mjs [CHECKOUT]

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readSnapshot, snapshotPath, surfaceOf } from '../test/support/public-surface/surface.ts';

const checkout = resolve(process.argv[2] ?? fileURLToPath(new URL('..', import.meta.url)));
const folder = mkdtempSync(join(tmpdir(), 'ordeal-surface-'));
try {
  const before = readSnapshot();
  const all = [...new Set([...before, ...(await surfaceOf(checkout, folder))])].sort();
  writeFileSync(snapshotPath, `${all.join('\n')}\n`);
  console.log(`added ${all.length - before.length} lines to ${snapshotPath}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
