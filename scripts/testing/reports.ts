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
  readonly seconds: number;
}

/** The results in the reports of a tier. Their file names start with the name of the tier. */
export function readResults(directory: string, tier: string): FileResult[] {
  return readdirSync(directory)
    .filter((name) => name.startsWith(tier) && name.endsWith('.json'))
    .map((name) => readFileSync(join(directory, name), 'utf8'))
    .flatMap((text) => (text === '' ? [] : (JSON.parse(text) as JsonTestResults).testResults))
    .map(({ name, status, assertionResults, startTime, endTime }) => ({
      path: relative(root, name),
      hasPassed: status === 'passed' && assertionResults.every((test) => test.status === 'passed'),
      seconds: Math.round((endTime - startTime) / 1_000),
    }));
}

export function passedFiles(results: readonly FileResult[]): string[] {
  return results.filter(({ hasPassed }) => hasPassed).map(({ path }) => path);
}

export function describeSlowest(results: readonly FileResult[]): string {
  const slowest = results.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10);
  const lines = slowest.map(({ path, seconds }) => `${String(seconds).padStart(6)} s  ${path}`);
  return ['slowest files:', ...lines].join('\n');
}
