// Samples the mutants of the benchmark, and writes its two halves. A new sample makes the stored
// results useless, so run it only when the unseen half has been used up.
//
//   npx tsx bench/mutants/sample.ts SEED

import { writeFileSync } from 'node:fs';
import { packageRoot } from '../../src/base/package-root.ts';
import { createRandom } from '../../src/base/random.ts';
import { wholeNumber, wordsOf } from '../support/words.ts';
import { HALVES, type Half, pathOf } from './halves.ts';
import { instrument, mutableFiles, readSystemFile } from './instrument.ts';

/** About a quarter of all mutants count, and each half needs 60 of those. */
const HALF_SIZE = 300;

const seed = wholeNumber(wordsOf('SEED')[0] as string);
const root = packageRoot();
const all = mutableFiles(root).flatMap(
  ({ file }) => instrument(file, readSystemFile(root, file)).ids,
);
const sample = createRandom(seed).fork('mutants').shuffle(all);
for (const [index, name] of HALVES.entries()) {
  const ids = sample.slice(index * HALF_SIZE, (index + 1) * HALF_SIZE).sort();
  const half: Half = { seed, mutants: Object.fromEntries(ids.map((id) => [id, null])) };
  writeFileSync(pathOf(name), `${JSON.stringify(half, null, 2)}\n`);
}
console.log(`sampled ${HALVES.length * HALF_SIZE} of ${all.length} mutants`);
