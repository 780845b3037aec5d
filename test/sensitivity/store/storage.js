// Raft's durable state, in an append-only journal.

import assert from 'node:assert';
import fs from 'node:fs';
import { data, flaw } from './settings.js';

const path = `${data}/journal`;
const lock = `${data}/repair.lock`;
if (flaw === 'stale-lock') assert(!fs.existsSync(lock), 'no repair is in progress');
export const hasRestarted = fs.existsSync(path);
const journal = fs.openSync(path, 'a');
fs.fsyncSync(fs.openSync(data, 'r'));

export const durable = { term: 0, votedFor: null };
/** Entries are `{ term, key, value }`. Those of reads and elections have no value. */
export const log = [];

function apply({ from, entries, ...vote }) {
  if (entries) log.splice(from, log.length, ...entries);
  else Object.assign(durable, vote);
}

/** Stores `{ term, votedFor }`, or `{ from, entries }`, which replaces the end of the log. */
export function store(record) {
  if (flaw === 'stale-lock' && record.from < log.length) {
    console.log(`repairing the log from entry ${record.from}`);
    fs.writeFileSync(lock, '');
    fs.rmSync(lock);
  }
  apply(record);
  if (flaw === 'volatile-log' && record.entries) return;
  fs.writeSync(journal, `${JSON.stringify(record)}\n`);
  fs.fsyncSync(journal);
}

const bytes = fs.readFileSync(path);
fs.ftruncateSync(journal, bytes.lastIndexOf('\n') + 1);
for (const line of bytes.toString().split('\n').slice(0, -1)) apply(JSON.parse(line));
