// Reads the JSON reports of vitest.

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import { root } from '../../test/support/imports.ts';

export interface FileResult {
  /** Relative to the repository. */
  readonly path: string;
  /** False if a test failed or was skipped. */
  readonly hasPassed: boolean;
  /** A failure of the file itself, outside its tests; otherwise empty. */
  readonly error: string;
  readonly seconds: number;
}

/** The results in the reports whose file names start with `prefix`. */
export function readResults(directory: string, prefix: string): FileResult[] {
  return readdirSync(directory)
    .filter((name) => name.startsWith(prefix) && name.endsWith('.json'))
    .map((name) => readFileSync(join(directory, name), 'utf8'))
    .flatMap((text) => (text === '' ? [] : (JSON.parse(text) as JsonTestResults).testResults))
    .map(({ name, status, message, assertionResults, startTime, endTime }) => ({
      path: relative(root, name),
      hasPassed: status === 'passed' && assertionResults.every((test) => test.status === 'passed'),
      error: message,
      seconds: Math.round((endTime - startTime) / 1_000),
    }));
}

export function describeSlowest(results: readonly FileResult[]): string {
  const slowest = results.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10);
  const lines = slowest.map(({ path, seconds }) => `${String(seconds).padStart(6)} s  ${path}`);
  return ['slowest files:', ...lines].join('\n');
}
