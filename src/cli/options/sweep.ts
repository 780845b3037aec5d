// The options of `ordeal sweep`.

import { hintFor } from '../../base/suggest.ts';
import { type PointKind, pointKinds } from '../../faults/vocabulary/point.ts';
import { ordinaryLevels, type SweepLevel, sweepLevels } from '../../run/points/types.ts';
import { campaignOptions } from '../campaign/options.ts';
import { flagRow, type OptionValues, type Parsed, valueRow } from '../command.ts';
import { anyText, names, wholeNumber } from '../option-values.ts';
import { runOptions } from '../run/options.ts';
import { acceptChangesRow } from './accept-changes.ts';
import { reportOptions } from './sweep-report.ts';

const group = 'Sweep';

/** Parses a list of some of these values, or `all`. */
function someOf<Name extends string>(
  known: readonly Name[],
  all: readonly Name[] = known,
): (text: string) => Parsed<readonly Name[]> {
  return (text) => {
    const parsed = names(text === 'all' ? all.join() : text);
    if (!parsed.ok) return parsed;
    const unknown = parsed.value.find((name) => !known.some((each) => each === name));
    if (unknown !== undefined) {
      return { ok: false, problem: 'is not a valid value', hint: hintFor(unknown, known) };
    }
    return { ok: true, value: known.filter((each) => parsed.value.includes(each)) };
  };
}

/** The sweep splits lists itself, because the description of a point may contain commas. */
function filter(text: string): Parsed<readonly string[]> {
  const parsed = anyText(text);
  return parsed.ok ? { ok: true, value: [text] } : parsed;
}

function variableNames(text: string): Parsed<readonly string[]> {
  const value = text.split(',');
  if (value.every((name) => /^[a-z_]\w*$/i.test(name))) return { ok: true, value };
  return { ok: false, problem: 'is not a valid variable name', hint: 'for example: API_URL' };
}

const { runtime, nodes, image, binary, option, config, out, json } = runOptions;
const { workload, keys, opTimeout, consistency, bufferedWrites, negativeBalances, atLeastOnce } =
  runOptions;

export const sweepOptions = {
  level: valueRow<readonly SweepLevel[] | undefined>({
    group,
    placeholder: 'names',
    summary: `levels to complete: ${ordinaryLevels.join(', ')}, all (of those), or races; each but scenarios and races includes core`,
    parse: someOf(sweepLevels, ordinaryLevels),
    combine: (before = [], next = []) => [...new Set([...before, ...next])],
    initial: undefined,
    shown: 'core, then those that fit the time limit',
    choices: () => [...sweepLevels, 'all'],
  }),
  points: valueRow<readonly PointKind[] | undefined>({
    group,
    placeholder: 'kinds',
    summary: 'calls (between services), files (their operations), events (of a cluster), or all',
    parse: someOf(pointKinds),
    initial: undefined,
    shown: 'those that apply',
    choices: () => pointKinds,
  }),
  timeLimit: {
    ...runOptions.timeLimit,
    group,
    summary: 'time limit of the whole sweep; runs in progress are then checked',
    shown: '10m; 30m for --level scenarios, or 90m on Kubernetes',
  },
  bail: flagRow('stop at the first violation', group),
  only: valueRow<readonly string[] | undefined>({
    group,
    placeholder: 'id|text',
    summary:
      'only these scenarios (a,b), or the points with this id or this text in their description; repeatable',
    parse: filter,
    combine: (before = [], next = []) => [...before, ...next],
    initial: undefined,
  }),
  shard: { ...campaignOptions.shard, group },
  resume: valueRow<string | undefined>({
    group,
    placeholder: 'dir',
    summary: 'continue the sweep in this directory, or latest',
    parse: anyText,
    initial: undefined,
  }),
  acceptChanges: { ...acceptChangesRow, group },
  jobs: valueRow<number | undefined>({
    group,
    placeholder: 'n',
    summary: 'parallel runs',
    parse: wholeNumber(1, 64),
    initial: undefined,
    shown: 'up to 4 (events: 8), as memory and CPU allow; Kubernetes: 1; always 1 in a simulation',
  }),
  urlVariable: valueRow<readonly string[]>({
    group,
    placeholder: 'names',
    summary: 'variables that give the command its address, besides ORDEAL_URL and BASE_URL',
    parse: variableNames,
    combine: (before, next) => [...before, ...next],
    initial: [],
  }),
  seed: { ...runOptions.seed, group },
  runtime,
  nodes,
  image,
  binary,
  option,
  config,
  bug: runOptions.bug,
  nemesis: {
    ...runOptions.nemesis,
    group,
    summary: 'events: use only these nemeses',
    shown: 'all that the system tolerates',
  },
  rate: {
    ...runOptions.rate,
    summary: 'events: operations per second on each cluster',
    shown: '40 for servers, otherwise 100',
  },
  concurrency: { ...runOptions.concurrency, summary: 'events: number of clients on each cluster' },
  workload,
  keys,
  opsPerKey: runOptions.opsPerKey,
  writeOnce: {
    ...runOptions.writeOnce,
    summary: 'events: write some keys of a register only once, even with --ops-per-key',
  },
  opTimeout,
  consistency,
  bufferedWrites,
  negativeBalances,
  atLeastOnce,
  maxStaleness: runOptions.maxStaleness,
  maxVersionsBehind: runOptions.maxVersionsBehind,
  failureDetectors: runOptions.failureDetectors,
  invariants: runOptions.invariants,
  ...reportOptions,
  out,
  verbose: { ...runOptions.verbose, summary: 'print the full result, with every point and gap' },
  json,
};

export type SweepOptions = OptionValues<typeof sweepOptions>;
