// The designs of a correct store, combined with the setups of a run.

import { SETUPS, type Setup, type Variant } from './matrix.ts';

type Cell = readonly [readonly Variant[], Setup];

/** Every variant once, in few runs. */
const COMBINED: readonly (readonly Variant[])[] = [
  ['lagging-replica', 'logs-panic', 'no-quorum-check'],
  ['refuses', 'primary-role'],
  ['redirects', 'witness', 'slow-election'],
];

/** Each combination with one setup. */
export const coveringCells = COMBINED.map((variants, row): Cell => [variants, SETUPS[row]]);

export const otherCells = COMBINED.flatMap((variants, row) =>
  SETUPS.filter((_, column) => column !== row).map((setup): Cell => [variants, setup]),
);
