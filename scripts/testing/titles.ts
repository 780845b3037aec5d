// Selects tests by title within single files. Vitest's own option applies one pattern to all files.

import { BaseSequencer, type JsonTestResult, type TestSpecification } from 'vitest/node';

/** By absolute path. Set by lanes.ts. */
const TITLES: Readonly<Record<string, readonly string[]>> = JSON.parse(
  process.env['ORDEAL_TEST_TITLES'] ?? '{}',
);

/** Parts of the titles of the selected tests. An empty list selects the whole file. */
export function titlesOf(file: string): readonly string[] {
  return TITLES[file] ?? [];
}

export class TitleSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).map((file) => {
      const titles = titlesOf(file.moduleId);
      if (titles.length === 0) return file;
      const pattern = titles.map((title) => title.replace(/\W/g, '\\$&')).join('|');
      // Vitest finds a file's environment by this object, so a new specification would not run.
      return Object.assign(file, { testNamePattern: new RegExp(pattern) });
    });
  }
}

/** Removes the other tests from a file's report. A title that selected nothing fails the file. */
export function keepSelected(file: JsonTestResult, titles: readonly string[]): void {
  if (titles.length === 0) return;
  const tests = file.assertionResults;
  file.assertionResults = tests.filter(({ fullName }) =>
    titles.some((title) => fullName.includes(title)),
  );
  const missing = titles.find((title) => !tests.some(({ fullName }) => fullName.includes(title)));
  if (missing === undefined) return;
  file.status = 'failed';
  file.message ||= `no test has "${missing}" in its title; update scripts/testing/features.ts`;
}
