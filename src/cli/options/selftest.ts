// The options of `ordeal selftest`.

import { runDefaults } from '../../run/defaults.ts';
import type { NemesisProfile } from '../../search/selftest.ts';
import { flagRow, type OptionValues, valueRow } from '../command.ts';
import { anyText, names, oneOf, wholeNumber } from '../option-values.ts';
import { bugNames, nemesisNames } from '../registry.ts';
import { configRow, worldChoices } from '../run/options.ts';

export const SEEDS_MIN = 10;

export const QUICK_SEEDS = 2;

export const MIXED: NemesisProfile = { name: 'mixed', nemesis: [...runDefaults.nemesis, 'clock'] };

/** The faults that every runtime can do, each by itself, and all at once. */
export const PROFILES = ['partition', 'kill', 'pause', MIXED.name];

export const selftestOptions = {
  bug: valueRow<readonly string[]>({
    placeholder: 'a,b',
    summary: 'only these planted bugs',
    parse: names,
    initial: [],
    choices: bugNames,
  }),
  finding: valueRow<readonly string[]>({
    placeholder: 'a,b',
    summary: 'only these findings',
    parse: names,
    initial: [],
  }),
  profiles: valueRow<readonly string[] | null>({
    placeholder: 'a,b',
    summary: "faults to try each bug with besides its entry's: mixed, or names of nemeses",
    parse: names,
    initial: null,
    shown: PROFILES.join(','),
    choices: () => [MIXED.name, 'none', ...nemesisNames()],
  }),
  seeds: valueRow<number | null>({
    placeholder: 'n',
    summary:
      'seeds per row, and runs per finding; under the faults of its entry a bug gets as many as that promises',
    parse: wholeNumber(1, 10_000_000),
    initial: null,
    shown: `${SEEDS_MIN}; of a finding as many as it takes`,
  }),
  quick: flagRow(
    `each bug under the faults of its entry until it is found, the correct system for ${QUICK_SEEDS} seeds`,
  ),
  suites: flagRow(
    'databases in the place of reference systems: is what is known of them still so?',
  ),
  seed: valueRow({
    placeholder: 'n',
    summary: 'the first seed',
    parse: wholeNumber(0, Number.MAX_SAFE_INTEGER),
    initial: 1,
    shown: '1',
  }),
  world: valueRow<(typeof worldChoices)[number]>({
    placeholder: 'name',
    summary:
      'calm: a good network and disk; swarm: each seed draws its own troubles and how hard its faults are',
    parse: oneOf(worldChoices),
    initial: 'calm',
    shown: 'calm',
    choices: () => worldChoices,
  }),
  jobs: valueRow({
    placeholder: 'n',
    summary: 'worker threads; of databases, runs at a time',
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  record: valueRow<string | null>({
    placeholder: 'file',
    summary: 'keeps what was measured there, and goes on with findings where it ended',
    parse: anyText,
    initial: null,
    shown: 'nothing is kept',
  }),
  config: configRow,
  json: flagRow('print the result as one JSON document'),
};

export type SelftestOptions = OptionValues<typeof selftestOptions>;
