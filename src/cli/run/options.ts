// The options of `ordeal run`.

import { formatDuration } from '../../base/duration.ts';
import { NO_NEMESIS } from '../../registry/named.ts';
import { runDefaults } from '../../run/defaults.ts';
import { APPLICATION_NEMESES } from '../../system/application-nemeses.ts';
import { type DetectorMode, detectorModes } from '../../system/failure-detectors.ts';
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
import { configRow, outRow, verboseRow } from '../options/common.ts';
import {
  bugNames,
  bugsBySystem,
  nemesisNames,
  workloadNames,
  workloadsBySystem,
} from '../registry.ts';
import { consistencyModelNames, consistencyModels } from './consistency-models.ts';
import { helpGroups } from './help-groups.ts';

const runtimeChoices = ['auto', 'docker', 'process', 'sim', 'attach', 'kubernetes'] as const;

const { CLUSTER, LOAD, FAULTS, CHECKS, SIMULATION, OUTPUT, MAELSTROM, COMPATIBILITY } = helpGroups;

const switchChoices = ['on', 'off'] as const;

/** The default of `--time-limit` where no failover is measured. */
export const UNSCALED_TIME_LIMIT = `${formatDuration(runDefaults.timeLimitMs)}; ${formatDuration(runDefaults.applicationTimeLimitMs)} or more for an application's default faults`;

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
    summary:
      'runtime for the nodes: auto, docker, process, kubernetes, sim (deterministic simulation) or, for run, attach (a running cluster)',
    parse: oneOf(runtimeChoices),
    initial: 'auto' as const,
    shown: 'auto: kubernetes for a deploy command, else docker if available, else process',
    choices: () => runtimeChoices,
  }),
  nodes: valueRow<number | null>({
    group: CLUSTER,
    placeholder: 'n',
    summary: 'number of nodes',
    parse: wholeNumber(1, 99),
    initial: null,
    shown: 'set by the system',
  }),
  nodeNames: valueRow<readonly string[] | null>({
    group: MAELSTROM,
    placeholder: 'a,b',
    summary: 'Maelstrom programs: node names',
    parse: names,
    initial: null,
    shown: 'n1,n2,…',
  }),
  image: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'name',
    summary: 'databases: Docker image to run',
    parse: anyText,
    initial: null,
    shown: 'set by the system',
  }),
  binary: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'file',
    summary: 'databases: local executable to run',
    parse: anyText,
    initial: null,
    shown: 'set by the system',
  }),
  zones: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'file',
    summary: 'zones of the nodes and latencies between zones, as a file or JSON',
    parse: anyText,
    initial: null,
    shown: 'set by the system, else one zone',
  }),
  bug: valueRow<readonly string[]>({
    group: CLUSTER,
    placeholder: 'a,b',
    summary: 'planted bugs to enable; their workload, nemesis and settings become the defaults',
    parse: names,
    initial: [],
    choices: bugNames,
    choicesByOperand: bugsBySystem,
  }),
  finding: valueRow<string | null>({
    group: CLUSTER,
    placeholder: 'name',
    summary: 'recipe to run (see `ordeal list findings`); its settings become the defaults',
    parse: anyText,
    initial: null,
  }),
  option: valueRow<readonly string[]>({
    group: CLUSTER,
    placeholder: 'a=x,b=y',
    summary: 'system options, as pairs or a JSON object; see `ordeal list systems NAME`',
    parse: (text) => (text.startsWith('{') ? { ok: true, value: [text] } : names(text)),
    initial: [],
    shown: 'set by the system',
  }),
  workload: valueRow<string | null>({
    group: LOAD,
    placeholder: 'name',
    summary: 'workload: the client operations and their checkers',
    parse: anyText,
    initial: null,
    shown: "the system's first",
    choices: workloadNames,
    choicesByOperand: workloadsBySystem,
  }),
  timeLimit: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'duration of the main phase',
    parse: duration,
    initial: null,
    shown: `${UNSCALED_TIME_LIMIT}; scaled to the failover of your cluster`,
  }),
  rate: valueRow<number | null | undefined>({
    group: LOAD,
    placeholder: 'n|unlimited',
    summary: 'total operations per second',
    parse: rate,
    initial: undefined,
    shown: `${runDefaults.rate}; lower for a slow application`,
  }),
  concurrency: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'concurrent clients',
    parse: wholeNumber(1, 1_000),
    initial: null,
    shown: String(runDefaults.concurrency),
  }),
  standbyClients: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'further clients that send requests while the others are blocked, except to gateways',
    parse: wholeNumber(1, 1_000),
    initial: null,
    shown: 'none',
  }),
  keys: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'number of active keys',
    parse: wholeNumber(1, 10_000),
    initial: null,
    shown: String(runDefaults.keys),
  }),
  opsPerKey: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'operations per key before it is retired',
    parse: wholeNumber(1, 1_000_000),
    initial: null,
    shown: String(runDefaults.operationsPerKeyMax),
  }),
  writeOnce: flagRow('registers: write some keys only once, to prove lost writes', LOAD),
  txnLength: valueRow<number | null>({
    group: LOAD,
    placeholder: 'n',
    summary: 'maximum operations per transaction',
    parse: wholeNumber(1, 100),
    initial: null,
    shown: '4; 8 for 20% of transactions',
  }),
  opTimeout: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'timeout after which an operation is indeterminate',
    parse: duration,
    initial: null,
    shown: `${formatDuration(runDefaults.operationTimeoutMs)}; longer for a slow application`,
  }),
  consistency: valueRow<readonly string[] | null>({
    group: CHECKS,
    placeholder: 'a,b',
    summary: 'transactions: consistency models to check',
    parse: consistencyModels,
    initial: null,
    shown: 'set by the system, else by the workload',
    choices: () => consistencyModelNames,
  }),
  availability: valueRow<number | null>({
    group: CHECKS,
    placeholder: 'total|part',
    summary: 'fraction of operations that must succeed, such as 0.99; total means all',
    parse: availability,
    initial: null,
  }),
  likeMaelstrom: flagRow(
    "Maelstrom programs: use Maelstrom's operation mix and final reads",
    MAELSTROM,
  ),
  recoveryTime: valueRow<number | null>({
    group: LOAD,
    placeholder: 'duration',
    summary: 'idle time between healing and the final reads; unrelated to recoverWithin',
    parse: duration,
    initial: null,
    shown: 'none; 10s with --like-maelstrom',
  }),
  bufferedWrites: flagRow(
    'transactions: allow reads to miss their own writes (anomaly internal)',
    CHECKS,
  ),
  negativeBalances: flagRow('bank: allow negative balances, so no transfer is rejected', CHECKS),
  atLeastOnce: flagRow('queues: allow duplicate delivery', CHECKS),
  maxStaleness: valueRow<number | null>({
    group: CHECKS,
    placeholder: 'duration',
    summary: 'bounded-staleness: maximum time a read may lag',
    parse: duration,
    initial: null,
    shown: 'set by the system, else 5s',
  }),
  maxVersionsBehind: valueRow<number | null>({
    group: CHECKS,
    placeholder: 'n',
    summary: 'bounded-staleness: maximum versions a read may lag',
    parse: wholeNumber(0, 1_000_000),
    initial: null,
    shown: 'unlimited',
  }),
  nemesis: valueRow<readonly string[] | null>({
    group: FAULTS,
    placeholder: 'a,b|none',
    summary: 'fault kinds to inject',
    parse: names,
    initial: null,
    shown: `set by the system, else ${runDefaults.nemesis.join(', ')}, and clock if supported; for an application: ${APPLICATION_NEMESES.join(', ')}`,
    choices: () => [...nemesisNames(), NO_NEMESIS],
  }),
  nemesisInterval: valueRow<number | null>({
    group: FAULTS,
    placeholder: 'duration',
    summary: 'fixed duration of each fault and of the interval after it',
    parse: duration,
    initial: null,
    shown: 'random',
  }),
  plan: valueRow<string | null>({
    group: FAULTS,
    placeholder: 'file',
    summary: 'fault plan to use instead of a generated one, as a file or JSON',
    parse: anyText,
    initial: null,
  }),
  seed: valueRow<number | null>({
    group: FAULTS,
    placeholder: 'n',
    summary: 'random seed for operations, faults and targets',
    parse: wholeNumber(0, Number.MAX_SAFE_INTEGER),
    initial: null,
    shown: 'random, printed',
  }),
  seeds: valueRow<number | null>({
    group: SIMULATION,
    placeholder: 'n',
    summary: 'run n seeds, starting at --seed, and store the failing runs',
    parse: wholeNumber(1, 10_000_000),
    initial: null,
  }),
  search: valueRow<(typeof searchChoices)[number]>({
    group: COMPATIBILITY,
    placeholder: 'name',
    summary: 'with --seeds: random or guided; both run the same seeds',
    parse: oneOf(searchChoices),
    initial: 'random',
    shown: 'random',
    choices: () => searchChoices,
  }),
  jobs: valueRow({
    group: SIMULATION,
    placeholder: 'n',
    summary: 'with --seeds: worker threads',
    parse: wholeNumber(1, 256),
    initial: 1,
    shown: '1',
  }),
  bail: flagRow('with --seeds: stop at the first seed that is not valid', SIMULATION),
  codeCoverage: flagRow('record which source lines run, for `ordeal coverage`', SIMULATION),
  world: valueRow<(typeof worldChoices)[number] | null>({
    group: SIMULATION,
    placeholder: 'name',
    summary:
      'simulation profile: calm (reliable network and disk) or swarm (conditions and fault intensity sampled per seed)',
    parse: oneOf(worldChoices),
    initial: null,
    shown: 'calm; swarm with --seeds',
    choices: () => worldChoices,
  }),
  liveness: valueRow<(typeof livenessChoices)[number] | null>({
    group: CHECKS,
    placeholder: 'name',
    summary:
      'liveness check: core heals only some nodes, and these healthy nodes must make progress; none heals all nodes',
    parse: oneOf(livenessChoices),
    initial: null,
    shown: 'core in sim with faults; none elsewhere',
    choices: () => livenessChoices,
  }),
  failureDetectors: valueRow<DetectorMode | null>({
    group: CHECKS,
    placeholder: 'mode',
    summary: "short lowers the servers' failure-detection timeouts, and configured keeps them",
    parse: oneOf(detectorModes),
    initial: null,
    shown: 'from the config',
    choices: () => detectorModes,
  }),
  invariants: valueRow<(typeof switchChoices)[number]>({
    group: CHECKS,
    placeholder: 'on|off',
    summary: "check the system's internal invariants",
    parse: oneOf(switchChoices),
    initial: 'on',
    shown: 'on',
    choices: () => switchChoices,
  }),
  messages: flagRow('sim, process: store every message in messages.jsonl', OUTPUT),
  keepData: flagRow(
    "docker, process: keep the nodes' data directories unless the run is valid",
    OUTPUT,
  ),
  metrics: valueRow<(typeof switchChoices)[number]>({
    group: OUTPUT,
    placeholder: 'on|off',
    summary: 'store node metrics in metrics.jsonl every second',
    parse: oneOf(switchChoices),
    initial: 'on',
    shown: 'on',
    choices: () => switchChoices,
  }),
  watchClients: flagRow(
    'servers: proxy each client to detect requests sent after an indeterminate result',
    CHECKS,
  ),
  metricsPort: valueRow<number | null>({
    group: OUTPUT,
    placeholder: 'n',
    summary: 'serve node metrics to Prometheus on this port of 127.0.0.1',
    parse: wholeNumber(0, 65_535),
    initial: null,
    shown: 'off',
  }),
  stopOnViolation: flagRow('check during the run and stop at the first violation', CHECKS),
  config: { ...configRow, group: CLUSTER },
  out: { ...outRow, group: OUTPUT },
  verbose: { ...verboseRow, group: OUTPUT },
  json: flagRow('print the result as JSON', OUTPUT),
};

export type RunOptions = OptionValues<typeof runOptions>;
