// Recognizes the files that Ordeal writes. A name alone is no evidence: users have the same names.

import { basename, extname, join } from 'node:path';
import { readHead } from '../base/input/read-file.ts';
import { isFile } from '../base/node-package.ts';

/** Accepting a finding in this file does not change the software. */
export const KNOWN_FILE = 'ordeal.known.yaml';
/** Neither does saving a regression test in this directory. */
export const REGRESSIONS_DIRECTORY = 'ordeal.regressions';

/** Enough for each pattern below, including the security policy at the start of a page. */
const HEAD_BYTES = 1_024;
const STORED_NAME = /^(sweep-)?\d{4}-\d\d-\d\dT\d{6}\.\d{3}Z-/;
/** The start of the main file of a run, a sweep, a search and a campaign, in all releases. */
const MAIN_FILES: Readonly<Record<string, RegExp>> = {
  'test.json': /^\{\s*"format": ?\d+,.*"runId":/s,
  'sweep.json': /^\{.*"verdict":.*"system":.*"runtime":/s,
  'coverage.json': /^\{\s*"format": ?\d+,.*"startedAt":/s,
  'journal.jsonl': /^\{"type":"campaign","format":/,
};
/** The start of a report or of a file in a corpus, by extension. */
const REPORTS: Readonly<Record<string, RegExp>> = {
  '.html': /<meta name="generator" content="Ordeal">/,
  '.xml': /^<\?xml [^>]*>\s*<testsuites name="[^"]*" tests=/,
  '.json': /^\{"type":"ordeal-blob",|^\{"subject":"[\da-f]{16}","(spec|passed)":/,
  '.software': /^\{"type":"ordeal-software",/,
};

/** Requires the name too, so that a result that was copied beside source files cannot hide them. */
export function isStoredResult(directory: string): boolean {
  if (!STORED_NAME.test(basename(directory))) return false;
  return Object.entries(MAIN_FILES).some(([name, head]) => beginsWith(join(directory, name), head));
}

export function isReport(file: string): boolean {
  const head = REPORTS[extname(file)];
  return head !== undefined && beginsWith(file, head);
}

function beginsWith(file: string, head: RegExp): boolean {
  return isFile(file) && head.test(readHead(file, HEAD_BYTES).toString());
}
