// Property tests use a fixed seed, so that a commit passes or fails repeatably and assertions on
// what a generator reached hold at small case counts. `npm run test:nightly -- --seed N` changes it.

import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['ORDEAL_TEST_SEED'] ?? 1) });
