// An append-only file of JSON records.

import fs from 'node:fs';
import { data, variants } from './settings.js';

const path = `${data}/journal`;
export const hasRestarted = fs.existsSync(path);
const journal = fs.openSync(path, 'a');
fs.fsyncSync(fs.openSync(data, 'r'));

export function persist(record) {
  fs.writeSync(journal, `${JSON.stringify(record)}\n`);
  const start = performance.now();
  fs.fsyncSync(journal);
  if (variants.has('exits-on-stall') && performance.now() - start > 200) {
    console.error('fatal error: disk stall detected');
    process.exit(1);
  }
}

/** Applies the stored records, and removes an incomplete last one. */
export function replay(apply) {
  const bytes = fs.readFileSync(path);
  fs.ftruncateSync(journal, bytes.lastIndexOf('\n') + 1);
  // The node may have been killed between a write and its sync.
  fs.fsyncSync(journal);
  for (const line of bytes.toString().split('\n').slice(0, -1)) apply(JSON.parse(line));
}
