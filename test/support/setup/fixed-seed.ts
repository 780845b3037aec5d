// Property tests use a fixed seed, so that a commit passes or fails repeatably and assertions on
// what a generator reached hold at small case counts. The nightly tier explores new seeds.

import fc from 'fast-check';
import { tier } from '../tiers.ts';

if (tier !== 'nightly') fc.configureGlobal({ seed: 1 });
