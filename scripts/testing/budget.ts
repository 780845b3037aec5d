// The time of a landing on two cores. test/unit/landing.test.ts checks durations.json against it.

import type { Lane } from './file-groups.ts';

/** Half of the time after which CI is cut off, because the speed of its machines varies. */
export const LANDING_SECONDS_MAX = 45 * 60;
/** Variants are added up to this time. The rest of the budget absorbs a slow machine and errors in the records. */
export const PLANNED_SECONDS = 38 * 60;
/** The packages, tools and `npm ci` on a bare Debian, and the build and starts of the test runner. */
export const INSTALL_SECONDS = 180;
/** In each lane. This also bounds `.ci/run changed`, which has fewer required tests. */
export const VARIANT_SECONDS = 450;

/** Every test file runs within this number of landings. */
export const CYCLE_LANDINGS_MAX = 50;
/** The length of a turn of the rotation: long enough for that cycle, with room for more tests. */
export const TURN_SECONDS: Readonly<Record<Lane, number>> = { clusters: 480, computed: 480 };
