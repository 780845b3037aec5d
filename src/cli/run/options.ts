// The options of `ordeal run`.

import { formatDuration } from '../../base/duration.ts';
import { NO_NEMESIS } from '../../registry/named.ts';
import { runDefaults } from '../../run/defaults.ts';
import { flagRow, type OptionValues, valueRow } from '../command.ts';
import {
  anyText,
  availability,
  duration,
  names,
  oneOf,
  rate,
  wholeNumber,
} from '../option-values.ts';
import {
  bugNames,
  bugsBySystem,
  nemesisNames,
  workloadNames,
  workloadsBySystem,
} from '../registry.ts';
import { consistencyModelNames, consistencyModels } from './consistency-models.ts';

const runtimeChoices = ['auto', 'docker', 'process', 'sim'] as const;

/** Where runs are stored, for every command that stores or looks at them. */
export const outRow = valueRow({
  placeholder: 'dir',
  summary: 'where runs are stored',
  parse: anyText,
  initial: runDefaults.out as string,
  shown: runDefaults.out,
});

/** For every command that starts systems, which may be the user's own. */
export const configRow = valueRow<string | null>({
  placeholder: 'file',
  summary: 'where your own systems are defined',
  parse: anyText,
  initial: null,
  shown: 'the nearest ordeal.config.ts',
});

/** For every command that prints a run. */
export const verboseRow = flagRow('a line for every fault, however many there were');

const LOAD = 'Load';
const FAULTS = 'Faults';
const CLUSTER = 'Cluster';
const SIMULATION = 'Simulation';
const OUTPUT = 'Output';

const switchChoices = ['on', 'off'] as const;

const livenessChoices = ['core', 'none'] as const;

export const worldChoices = ['calm', 'swarm'] as const;
const searchChoices = ['random', 'guided'] as const;

/**
 * Null stands for "not given": the value then comes from the planted bug, the system, or the
 * defaults.
 */
export const runOptions = {
  runtime: valueRow({
    group: CLUSTER,
    placeholder: 'name',
    summary: 'where nodes live: auto, docker, process or sim',
    parse: oneOf(runtimeChoices),
    initial: 'auto' as const,
    shown: 'auto: docker where an engine answers, else process',
    choices: () => runtimeChoices,
  }),
  nodes: valueRow<number | null>({
    group: CLUSTER,
    placeholder: 'n',
    summary: 'number of nodes',
    parse: wholeNumber(1, 99),
    initial: null,
    shown: "the system's own",
  }),
  nodeNames: valueRow<readonly string[] | null>({
    group: CLUSTER,
    placeholder: 'a,b',
    summary: 'for Maelstrom programs: the names of the nodes',
    parse: names,
    initial: null,
    shown: 'n1,n2,…',
  }),
  image: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'name',
    summary: 'for databases: the image that nodes run',
    parse: anyText,
    initial: null,
    shown: "the definition's own",
  }),
  binary: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'file',
    summary: 'for databases: the program of this machine that nodes run',
    parse: anyText,
    initial: null,
    shown: "the definition's own",
  }),
  zones: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'file',
    summary:
      'which nodes are in which zone, and how long messages take between them; a file or JSON',
    parse: anyText,
    initial: null,
    shown: "the system's own, else all are in one place",
  }),
  bug: valueRow<readonly string[]>({
    group: CLUSTER,
    placeholder: 'a,b',
    summary: 'planted bugs to switch on; their workload, nemesis and settings become the defaults',
    parse: names,
    initial: [],
    choices: bugNames,
    choicesByOperand: bugsBySystem,
  }),
  finding: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'name',
    summary:
      'what is known of the system, as `ordeal list findings` has it: its settings become the defaults',
    parse: anyText,
    initial: null,
  }),
  option: valueRow<readonly string[]>({
    group: CLUSTER,
    placeholder: 'a=x,b=y',
    summary: "the system's own settings, as `ordeal list` names them; or one JSON object",
    parse: (text) => (text.startsWith('{') ? { ok: true, value: [text] } : names(text)),
    initial: [],
    shown: "the system's own",
  }),
  workload: valueRow<string | null>({
    group: LOAD,
    placeholder: 'name',
    summary: 'what clients ask for, and how the answers are judged',
    parse: anyText,
    initial: null,
    shown: "the system's first",
    choices: workloadNames,
    choicesByOperand: workloadsBySystem,
  }),
  timeLimit: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'length of the main phase',
    parse: duration,
    initial: null,
    shown: formatDuration(runDefaults.timeLimitMs),
  }),
  rate: valueRow<number | null | undefined>({
    group: LOAD,
    placeholder: 'n|unlimited',
    summary: 'operations per second, over all clients',
    parse: rate,
    initial: undefined,
    shown: String(runDefaults.rate),
  }),
  concurrency: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'clients at work at one time',
    parse: wholeNumber(1, 1_000),
    initial: null,
    shown: String(runDefaults.concurrency),
  }),
  keys: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'keys in use at one time',
    parse: wholeNumber(1, 10_000),
    initial: null,
    shown: String(runDefaults.keys),
  }),
  opsPerKey: valueRow({
    group: LOAD,
    placeholder: 'n',
    summary: 'operations on one key before it is retired',
    parse: wholeNumber(1, 1_000_000),
    initial: runDefaults.operationsPerKeyMax as number,
    shown: String(runDefaults.operationsPerKeyMax),
  }),
  txnLength: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'for transactions: the most operations in one',
    parse: wholeNumber(1, 100),
    initial: null,
    shown: '4, and 8 in one of five',
  }),
  opTimeout: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'an operation that is not decided after this long is unknown',
    parse: duration,
    initial: null,
    shown: formatDuration(runDefaults.operationTimeoutMs),
  }),
  consistency: valueRow<readonly string[] | null>({
    group: LOAD,
    placeholder: 'a,b',
    summary: 'for transactions: the consistency models that must hold',
    parse: consistencyModels,
    initial: null,
    shown: "the workload's own",
    choices: () => consistencyModelNames,
  }),
  availability: valueRow<number | null>({
    group: LOAD,
    placeholder: 'total|part',
    summary: 'the part of all operations that must succeed: 0.99, or total for every one',
    parse: availability,
    initial: null,
  }),
  likeMaelstrom: flagRow(
    "for Maelstrom programs: use Maelstrom's operation mix and final reads",
    LOAD,
  ),
  recoveryTime: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'idle time between healing and the final reads',
    parse: duration,
    initial: null,
    shown: 'none; 10s with --like-maelstrom',
  }),
  negativeBalances: flagRow(
    'for banks: accounts may be below zero, so no transfer is refused',
    LOAD,
  ),
  atLeastOnce: flagRow('for queues: what was put in may come out more than once', LOAD),
  maxStaleness: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'for bounded-staleness: how long ago a value may have been replaced that is read',
    parse: duration,
    initial: null,
    shown: "the system's own, else 5s",
  }),
  maxVersionsBehind: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'for bounded-staleness: how many later versions of it there may be',
    parse: wholeNumber(0, 1_000_000),
    initial: null,
    shown: 'any number',
  }),
  nemesis: valueRow<readonly string[] | null>({
    group: FAULTS,
    placeholder: 'a,b|none',
    summary: 'kinds of faults to inject, overlapping and mixed',
    parse: names,
    initial: null,
    shown: `${runDefaults.nemesis.join(',')}, and clock where the runtime can`,
    choices: () => [...nemesisNames(), NO_NEMESIS],
  }),
  nemesisInterval: valueRow<number | null>({
    group: FAULTS,
    placeholder: 'duration',
    summary: 'a fault every so often, which lasts as long, then peace for as long again',
    parse: duration,
    initial: null,
    shown: 'drawn',
  }),
  plan: valueRow<string | null>({
    group: FAULTS,
    placeholder: 'file',
    summary: 'a fault plan to carry out, instead of one drawn from the seed; a file or JSON',
    parse: anyText,
    initial: null,
  }),
  seed: valueRow<number | null>({
    group: FAULTS,
    placeholder: 'n',
    summary: 'decides operations, faults and targets',
    parse: wholeNumber(0, Number.MAX_SAFE_INTEGER),
    initial: null,
    shown: 'drawn, and shown',
  }),
  seeds: valueRow<number | null>({
    group: SIMULATION,
    placeholder: 'n',
    summary: 'try this many seeds, from --seed on, and keep the runs that fail',
    parse: wholeNumber(1, 10_000_000),
    initial: null,
  }),
  search: valueRow<(typeof searchChoices)[number]>({
    group: SIMULATION,
    placeholder: 'name',
    summary:
      'for --seeds: random draws every run; guided goes on from those that were like no other',
    parse: oneOf(searchChoices),
    initial: 'random',
    shown: 'random',
    choices: () => searchChoices,
  }),
  jobs: valueRow({
    group: SIMULATION,
    placeholder: 'n',
    summary: 'worker threads for --seeds',
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  bail: flagRow('with --seeds: stop at the first seed that is not valid', SIMULATION),
  world: valueRow<(typeof worldChoices)[number] | null>({
    group: SIMULATION,
    placeholder: 'name',
    summary:
      'calm: a good network and disk; swarm: each seed draws its own troubles and how hard its faults are',
    parse: oneOf(worldChoices),
    initial: null,
    shown: 'calm; swarm with --seeds',
    choices: () => worldChoices,
  }),
  liveness: valueRow<(typeof livenessChoices)[number] | null>({
    group: FAULTS,
    placeholder: 'name',
    summary:
      'after the faults: core leaves a core in peace, which must serve; none heals all at once',
    parse: oneOf(livenessChoices),
    initial: null,
    shown: 'core in sim with faults; none elsewhere',
    choices: () => livenessChoices,
  }),
  invariants: valueRow<(typeof switchChoices)[number]>({
    group: FAULTS,
    placeholder: 'on|off',
    summary:
      'hold nodes to what the system promises of its inside, whether or not a client sees it',
    parse: oneOf(switchChoices),
    initial: 'on',
    shown: 'on',
    choices: () => switchChoices,
  }),
  messages: flagRow(
    'sim and process: store every message in messages.jsonl; docker carries them out of sight',
    OUTPUT,
  ),
  metrics: valueRow<(typeof switchChoices)[number]>({
    group: OUTPUT,
    placeholder: 'on|off',
    summary: 'once a second, store what nodes count and measure in metrics.jsonl',
    parse: oneOf(switchChoices),
    initial: 'on',
    shown: 'on',
    choices: () => switchChoices,
  }),
  watchClients: flagRow('servers: see by a forwarder whether clients go on after an info', OUTPUT),
  metricsPort: valueRow<number | null>({
    group: OUTPUT,
    placeholder: 'n',
    summary: 'tell Prometheus what all nodes measure, at this port of 127.0.0.1',
    parse: wholeNumber(0, 65_535),
    initial: null,
    shown: 'nobody is told',
  }),
  stopOnViolation: flagRow('judge while the run goes on, and end it at the first violation', LOAD),
  config: { ...configRow, group: CLUSTER },
  out: { ...outRow, group: OUTPUT },
  verbose: { ...verboseRow, group: OUTPUT },
  json: flagRow('print the result as one JSON document', OUTPUT),
};

export type RunOptions = OptionValues<typeof runOptions>;
