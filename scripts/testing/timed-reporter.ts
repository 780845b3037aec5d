// Vitest's JSON report, with the duration of each file. Its own times leave out `beforeAll`.
// The report omits the tests that were not selected, so that "skipped" always means a problem.

import { readFile, writeFile } from 'node:fs/promises';
import { JsonReporter, type JsonTestResults, type TestModule } from 'vitest/node';
import { keepSelected, titlesOf } from './titles.ts';

// biome-ignore lint/style/noDefaultExport: vitest loads a reporter from the default export.
export default class TimedReporter extends JsonReporter {
  readonly #durations = new Map<string, number>();

  onTestModuleEnd(module: TestModule): void {
    const { collectDuration, duration } = module.diagnostic();
    this.#durations.set(module.moduleId, collectDuration + duration);
  }

  /** Vitest has no hook before it writes the report, so this rewrites the file. */
  override async onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    await super.onTestRunEnd(modules);
    const { outputFile } = this.ctx.config;
    const path = typeof outputFile === 'string' ? outputFile : outputFile['json'];
    if (path === undefined) throw new Error('expected --outputFile.json');
    const report: JsonTestResults = JSON.parse(await readFile(path, 'utf8'));
    for (const file of report.testResults) {
      file.startTime = file.endTime - (this.#durations.get(file.name) ?? 0);
      keepSelected(file, titlesOf(file.name));
    }
    await writeFile(path, JSON.stringify(report));
  }
}
