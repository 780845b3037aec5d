// `npm run test:full [-- DIRECTORY]`: runs the full tier, and writes its JSON reports into the
// directory. If that holds reports of other tiers, files that would only be repeated are left out.

import { existsSync } from 'node:fs';
import { runLanes } from './lanes.ts';
import { passedFiles, readResults } from './reports.ts';
import { dependsOnTier, NIGHTLY_SUFFIX, selectForMachine, testFiles } from './tier-files.ts';

const [reports] = process.argv.slice(2);
const passedIn = (tier: string): string[] =>
  reports !== undefined && existsSync(reports) ? passedFiles(readResults(reports, tier)) : [];

const repeated = [
  ...passedIn('fast').filter((path) => !dependsOnTier(path)),
  ...passedIn('nightly'),
];
const hasRecordings = Boolean(process.env['ORDEAL_TEST_HISTORIES']);
const files = selectForMachine(testFiles())
  .filter((path) => !path.endsWith(NIGHTLY_SUFFIX) && !repeated.includes(path))
  .filter((path) => hasRecordings || !path.startsWith('test/conformance/'));
const { hasPassed } = await runLanes({ tier: 'full', files, reports });
process.exitCode = hasPassed ? 0 : 1;
