// Vitest's JSON report, with the duration of each file. Its own times leave out `beforeAll`.
// The report omits the tests that were not selected, so that "skipped" always means a problem.

import { JsonReporter, type JsonTestResults, type TestModule } from 'vitest/node';
import { keepSelected, titlesOf } from './titles.ts';

// biome-ignore lint/style/noDefaultExport: vitest loads a reporter from the default export.
export default class TimedReporter extends JsonReporter {
  readonly #durations = new Map<string, number>();

  onTestModuleEnd(module: TestModule): void {
    const { collectDuration, duration } = module.diagnostic();
    this.#durations.set(module.moduleId, collectDuration + duration);
  }

  override writeReport(text: string): Promise<void> {
    const report: JsonTestResults = JSON.parse(text);
    for (const file of report.testResults) {
      file.startTime = file.endTime - (this.#durations.get(file.name) ?? 0);
      keepSelected(file, titlesOf(file.name));
    }
    return super.writeReport(JSON.stringify(report));
  }
}
