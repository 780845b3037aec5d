// Raft's durable state, in an append-only journal.

import assert from 'node:assert';
import fs from 'node:fs';
import { hasRestarted, persist, replay } from './journal.js';
import { data, flaws, id } from './settings.js';

const lock = `${data}/repair.lock`;
if (flaws.has('stale-lock')) assert(!fs.existsSync(lock), 'no repair is in progress');

if (flaws.has('unsynced-id')) {
  const path = `${data}/node-id`;
  if (!hasRestarted) fs.writeFileSync(path, id);
  if (!fs.existsSync(path) || fs.readFileSync(path, 'utf8') !== id) {
    console.error('error: failed to load the id of this node');
    process.exit(1);
  }
}

export const durable = { term: 0, votedFor: null };
/** Entries are `{ term, key, value }`. Those of reads and elections have no value. */
export const log = [];

function apply({ from, entries, ...vote }) {
  if (entries) log.splice(from, log.length, ...entries);
  else Object.assign(durable, vote);
}

/** Stores `{ term, votedFor }`, or `{ from, entries }`, which replaces the end of the log. */
export function store(record) {
  if (flaws.has('stale-lock') && record.from < log.length) {
    console.log(`repairing the log from entry ${record.from}`);
    fs.writeFileSync(lock, '');
    fs.rmSync(lock);
  }
  apply(record);
  if (flaws.has('volatile-log') && record.entries) return;
  persist(record);
}

replay(apply);
