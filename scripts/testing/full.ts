// `npm run test:full [-- DIRECTORY] [--with-slice]`: runs the full tier, and writes its JSON reports
// into the directory. If that holds a report of the fast tier, files that would only be repeated are
// left out. --with-slice adds this commit's nightly slice, which alone would leave one lane idle.

import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { runLanes } from './lanes.ts';
import { planNightly, sliceOfCheckout } from './nightly-run.ts';
import { passedFiles, readResults } from './reports.ts';
import { dependsOnTier, NIGHTLY_SUFFIX, selectForMachine, testFiles } from './tier-files.ts';

const { values, positionals } = parseArgs({
  options: { 'with-slice': { type: 'boolean' } },
  allowPositionals: true,
});
const [reports] = positionals;
const slices = values['with-slice'] ? [planNightly(sliceOfCheckout())] : [];
for (const slice of slices) console.log(slice.announcement);

const fastResults =
  reports !== undefined && existsSync(reports) ? readResults(reports, 'fast') : [];
const repeated = [
  ...passedFiles(fastResults).filter((path) => !dependsOnTier(path)),
  ...slices.flatMap((slice) => slice.files),
];
const hasRecordings = Boolean(process.env['ORDEAL_TEST_HISTORIES']);
const files = selectForMachine(testFiles())
  .filter((path) => !path.endsWith(NIGHTLY_SUFFIX) && !repeated.includes(path))
  .filter((path) => hasRecordings || !path.startsWith('test/conformance/'));
const { hasPassed, results } = await runLanes([...slices, { tier: 'full', files }], reports);
for (const slice of slices) console.log(slice.summarize(results));
process.exitCode = hasPassed ? 0 : 1;
