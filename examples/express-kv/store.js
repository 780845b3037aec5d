// One replica's entries: a map in memory, and an append-only log on disk.

import fs from 'node:fs';
import { join } from 'node:path';

const { DATA_DIR, BUG } = process.env;
const LOG = join(DATA_DIR, 'log');

// Loaded on first use, so that a disk error fails one request and not the whole process.
let entries;

/** Orders the entries of a key. The ID breaks ties between concurrent writes. */
export function isNewer(a, b) {
  return a.version === b.version ? a.id > b.id : a.version > b.version;
}

export function get(key) {
  entries ??= recover();
  return entries.get(key) ?? { key, value: null, version: 0, id: '' };
}

/** Returns once this entry, or a newer one, is durable. */
export function put(entry) {
  if (!isNewer(entry, get(entry.key))) return;
  withFile(LOG, 'a', (file) => {
    fs.writeFileSync(file, encode(entry));
    if (BUG !== 'no-fsync') fs.fsyncSync(file);
  });
  entries.set(entry.key, entry);
}

function recover() {
  const lines = fs.readFileSync(LOG, { encoding: 'utf8', flag: 'a+' }).split('\n');
  const found = new Map(lines.flatMap(decode).map((entry) => [entry.key, entry]));
  // After a crash, the end of the log may exist only in the page cache. Rewrite it before use.
  withFile(`${LOG}.new`, 'w', (file) => {
    fs.writeFileSync(file, [...found.values()].map(encode).join(''));
    fs.fsyncSync(file);
  });
  fs.renameSync(`${LOG}.new`, LOG);
  withFile(DATA_DIR, 'r', fs.fsyncSync);
  return found;
}

/** The line breaks on both sides separate an entry from a torn neighbour. */
function encode(entry) {
  return `\n${JSON.stringify(entry)}\n`;
}

function decode(line) {
  try {
    return [JSON.parse(line)];
  } catch {
    return []; // an empty line, or a torn write that was never acknowledged
  }
}

function withFile(path, flags, use) {
  const file = fs.openSync(path, flags);
  try {
    use(file);
  } finally {
    fs.closeSync(file);
  }
}
