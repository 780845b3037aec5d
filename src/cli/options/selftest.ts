// The options of `ordeal selftest`.

import { runDefaults } from '../../run/defaults.ts';
import type { NemesisProfile } from '../../search/selftest.ts';
import { flagRow, type OptionValues, valueRow } from '../command.ts';
import { anyText, names, oneOf, wholeNumber } from '../option-values.ts';
import { bugNames, nemesisNames } from '../registry.ts';
import { worldChoices } from '../run/options.ts';
import { configRow } from './common.ts';

export const SEEDS_MIN = 10;

export const QUICK_SEEDS = 2;

export const MIXED: NemesisProfile = { name: 'mixed', nemesis: [...runDefaults.nemesis, 'clock'] };

/** The faults that every runtime can do, each by itself, and all at once. */
export const PROFILES = ['partition', 'kill', 'pause', MIXED.name];

export const selftestOptions = {
  bug: valueRow<readonly string[]>({
    placeholder: 'a,b',
    summary: 'test only these planted bugs',
    parse: names,
    initial: [],
    choices: bugNames,
  }),
  finding: valueRow<readonly string[]>({
    placeholder: 'a,b',
    summary: 'test only these recipes',
    parse: names,
    initial: [],
  }),
  profiles: valueRow<readonly string[] | null>({
    placeholder: 'a,b',
    summary: 'additional fault profiles for each bug: nemesis names, mixed or none',
    parse: names,
    initial: null,
    shown: PROFILES.join(','),
    choices: () => [MIXED.name, 'none', ...nemesisNames()],
  }),
  seeds: valueRow<number | null>({
    placeholder: 'n',
    summary:
      "seeds per row, or runs per recipe; a bug's declared faults use its declared seed count",
    parse: wholeNumber(1, 10_000_000),
    initial: null,
    shown: `${SEEDS_MIN}; recipes run until reproduced`,
  }),
  quick: flagRow(
    `run each bug with its declared faults until found, and the correct system for ${QUICK_SEEDS} seeds`,
  ),
  suites: flagRow('run the recipes of the database suites instead'),
  seed: valueRow({
    placeholder: 'n',
    summary: 'first seed',
    parse: wholeNumber(0, Number.MAX_SAFE_INTEGER),
    initial: 1,
    shown: '1',
  }),
  world: valueRow<(typeof worldChoices)[number]>({
    placeholder: 'name',
    summary:
      'simulation profile: calm (reliable network and disk) or swarm (conditions and fault intensity sampled per seed)',
    parse: oneOf(worldChoices),
    initial: 'calm',
    shown: 'calm',
    choices: () => worldChoices,
  }),
  jobs: valueRow({
    placeholder: 'n',
    summary: 'worker threads, or parallel database runs',
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  record: valueRow<string | null>({
    placeholder: 'file',
    summary: 'save results to this file, and resume recipes from it',
    parse: anyText,
    initial: null,
    shown: 'not saved',
  }),
  config: configRow,
  json: flagRow('print the result as JSON'),
};

export type SelftestOptions = OptionValues<typeof selftestOptions>;
