// Who may import whom, as data: the rooms of the house and the doors between them
// (docs/architecture.md).

export interface Layer {
  /** Path prefixes of the files in it; the longest prefix of all layers decides. */
  readonly files: string;
  /**
   * What it may load, besides its own files: a folder with all below it (`src/run/`), the files
   * right in a folder (`src/runtime/*`), or one file.
   */
  readonly values: readonly string[];
  /** What it may import types from, besides; written likewise. */
  readonly types: readonly string[];
  /** Packages, besides Node's own modules. */
  readonly packages: readonly string[];
  /** `node:` modules: all, none, or these. */
  readonly builtins: 'all' | readonly string[];
}

/** What every layer may use: the helpers, the system's contract, and readers of structured data. */
const base = ['src/base/', 'src/system/', 'src/schema/', 'src/yaml/'];
/** What there is, by name. Systems and workloads may be the user's own, so they are handed on. */
const registries = [
  'src/registry/registry.ts',
  'src/registry/open.ts',
  'src/registry/given-program.ts',
  'src/registry/node-kind.ts',
  'nemeses/index.ts',
];
const callTaps = ['src/runtime/abilities/points.ts', 'src/runtime/calls/'];
/** The parts that all runtimes share. */
const runtimeParts = [
  'src/runtime/*',
  'src/runtime/abilities/refusals.ts',
  'src/runtime/abilities/wrap-cluster.ts',
  'src/runtime/clocks/',
  'src/runtime/deployment/',
  'src/runtime/host/',
  'src/runtime/lifecycle/',
  'src/runtime/links/',
  'src/runtime/observation/',
];
const runtimeTypes = [
  'src/runtime/deployment/measurements.ts',
  'src/runtime/abilities/',
  'src/runtime/faults.ts',
  'src/runtime/implementation.ts',
  'src/runtime/types.ts',
];

export const layers: readonly Layer[] = [
  {
    files: 'systems/',
    values: ['src/node/errors.ts', 'src/base/json.ts', 'src/base/clock.ts', 'src/base/hook.ts'],
    types: [
      'src/system/changes.ts',
      'src/system/invariant.ts',
      'src/system/node-access.ts',
      'src/node/types.ts',
      'src/base/random.ts',
      'src/system/system.ts',
      'src/system/zones.ts',
      'src/history/',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: [],
  },
  {
    // What a user could have written: nothing that is not public.
    files: 'suites/',
    values: [],
    types: [],
    packages: [
      ...['ordeal', 'amqplib', 'bullmq', 'ioredis', 'mongodb', 'mysql2', 'nats', 'pg', 'pg-boss'],
      'redis-semaphore',
    ],
    builtins: ['node:http2', 'node:net', 'node:stream/consumers', 'node:timers/promises'],
  },
  {
    files: 'checkers/',
    values: [
      'src/history/',
      'src/base/json.ts',
      'src/base/text.ts',
      'src/base/worker-thread.ts',
      'src/base/duration.ts',
      'src/base/request-ids.ts',
    ],
    types: [],
    packages: [],
    builtins: ['node:worker_threads'],
  },
  {
    files: 'workloads/',
    values: ['checkers/', 'src/generator/', 'src/history/', ...base],
    types: [],
    packages: [],
    builtins: [],
  },
  {
    files: 'nemeses/',
    // A record is written in the fault vocabulary; who carries faults out is nothing to it.
    values: [...base, 'src/faults/vocabulary/', 'src/runtime/abilities/points.ts'],
    types: [...runtimeTypes, 'src/node/types.ts'],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/base/',
    values: [],
    types: [],
    packages: ['debug', 'get-east-asian-width', 'pure-rand'],
    builtins: 'all',
  },
  {
    // The contract between a system under test and the harness.
    files: 'src/system/',
    values: ['src/base/'],
    types: ['src/history/', 'src/node/types.ts', ...runtimeTypes],
    packages: [],
    builtins: [],
  },
  { files: 'src/history/', values: base, types: [], packages: ['fzstd'], builtins: 'all' },
  { files: 'src/yaml/', values: base, types: [], packages: ['yaml'], builtins: [] },
  { files: 'src/schema/', values: base, types: [], packages: ['ajv'], builtins: 'all' },
  { files: 'src/generator/', values: base, types: ['src/history/'], packages: [], builtins: [] },
  {
    // The package's entry points: they pass on what is public, and nothing else imports them.
    files: 'src/library/',
    values: [
      ...base,
      'checkers/',
      'src/generator/',
      'src/history/',
      'src/node/errors.ts',
      'src/library/start-run.ts',
      'src/clients/',
      'src/config/mapping/',
      'src/config/define.ts',
      'src/config/definition.ts',
      'src/config/maelstrom/maelstrom.ts',
      'src/run/run-checkers.ts',
      'workloads/final-reads.ts',
    ],
    types: [
      'workloads/',
      'nemeses/fault-types.ts',
      'src/config/',
      'src/node/types.ts',
      'src/spec/request.ts',
      'src/stack/',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: [],
  },
  {
    // Loads what runs a test only once it is asked for.
    files: 'src/library/start-run.ts',
    values: ['src/library/'],
    types: ['src/stack/types.ts'],
    packages: [],
    builtins: [],
  },
  {
    // One test from a program: all that `ordeal run` needs.
    files: 'src/library/run.ts',
    values: [
      ...base,
      ...registries,
      'src/config/load-config.ts',
      'src/launch/',
      'src/library/',
      'src/runtime/choose-runtime.ts',
      'src/spec/',
    ],
    types: ['src/run/types.ts'],
    packages: [],
    builtins: ['node:path'],
  },
  {
    files: 'src/library/sweep.ts',
    values: [
      'src/registry/node-kind.ts',
      ...base,
      'src/faults/vocabulary/point.ts',
      'src/launch/',
      'src/library/',
      'src/run/points/types.ts',
      'src/runtime/choose-runtime.ts',
      'src/spec/',
      'src/sweep/',
    ],
    types: [],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/library/start.ts',
    values: [
      ...base,
      ...registries,
      'src/config/',
      'src/library/',
      'src/runtime/choose-runtime.ts',
      'src/stack/',
    ],
    types: ['src/spec/'],
    packages: [],
    builtins: ['node:fs', 'node:path', 'node:url'],
  },
  {
    // A live run that a user's test drives.
    files: 'src/stack/',
    values: [
      ...base,
      ...registries,
      'src/faults/',
      'src/schema/',
      'src/system/',
      'src/run/',
      'src/runtime/',
      'src/spec/',
    ],
    types: ['nemeses/fault-types.ts', 'src/node/types.ts'],
    packages: [],
    builtins: 'all',
  },
  {
    // From a request to a spec, for every entry point.
    files: 'src/spec/',
    values: [
      'src/runtime/deployment/check-settings.ts',
      ...base,
      'src/run/secrets/known-secrets.ts',
      ...registries,
      'checkers/elle/models.ts',
      'src/faults/',
      'src/registry/named.ts',
      'src/run/defaults.ts',
      'src/run/violation-watch.ts',
      'src/search/hunt-sampling.ts',
      'src/search/load.ts',
      'src/search/seeds.ts',
      'workloads/index.ts',
    ],
    types: [
      'checkers/checker.ts',
      'src/node/types.ts',
      'src/run/',
      'src/search/',
      'workloads/',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: ['node:fs'],
  },
  {
    // From a resolved request to stored runs, for the command line and the library.
    files: 'src/launch/',
    values: [...base, 'src/run/', 'src/search/', 'src/spec/', 'src/sweep/'],
    types: ['src/node/types.ts', ...runtimeParts],
    packages: [],
    builtins: ['node:fs', 'node:path'],
  },
  {
    // Identifies what a sweep tests, in every runtime.
    files: 'src/sweep/software/',
    values: [
      ...base,
      'src/registry/node-kind.ts',
      'src/run/defaults.ts',
      'src/runtime/host/host-tools.ts',
      'src/runtime/process/commands.ts',
      'src/runtime/sim/',
      'src/search/file-hash.ts',
    ],
    types: ['src/spec/choose-parts.ts', ...runtimeTypes],
    packages: [],
    builtins: ['node:crypto', 'node:fs', 'node:path'],
  },
  {
    // A series of runs that fails every step once.
    files: 'src/sweep/',
    values: [
      ...base,
      'checkers/recovery.ts',
      'checkers/rules/rule-checker.ts',
      'nemeses/index.ts',
      'nemeses/parts/',
      'src/faults/',
      'src/launch/execute.ts',
      'src/registry/node-kind.ts',
      'src/run/',
      'src/search/call-sites/point-site.ts',
      'src/spec/',
      'src/system/variables.ts',
    ],
    types: ['checkers/checker.ts', ...runtimeParts],
    packages: ['p-limit'],
    builtins: ['node:fs', 'node:os', 'node:path'],
  },
  {
    // Looks up systems, workloads and nemeses by name. A config file is loaded only on demand.
    files: 'src/registry/',
    values: [
      'src/runtime/deployment/deployment.ts',
      ...base,
      'src/config/find-config.ts',
      'src/config/load-config.ts',
      'systems/index.ts',
      'workloads/index.ts',
      'nemeses/index.ts',
    ],
    types: ['workloads/', 'src/config/definition.ts', 'src/faults/vocabulary/', ...runtimeTypes],
    packages: [],
    builtins: 'all',
  },
  {
    // Turns a user's config file into systems. Besides the runtimes, only this module and the
    // registry know how nodes are started.
    files: 'src/config/',
    values: [
      ...base,
      'src/faults/plan/changes.ts',
      'src/faults/plan/rules.ts',
      'src/faults/plan/schema.ts',
      'src/registry/named.ts',
      'src/registry/registry.ts',
      'src/registry/suites.ts',
      'src/clients/',
      'workloads/index.ts',
      'workloads/recovery.ts',
      'workloads/rules/',
      'checkers/rules/rule.ts',
      'nemeses/index.ts',
    ],
    types: [
      'checkers/checker.ts',
      'workloads/',
      'src/faults/vocabulary/',
      'src/generator/generator.ts',
      'src/history/',
      'src/node/',
      ...runtimeTypes,
    ],
    packages: ['jiti', 'yaml'],
    builtins: [
      'node:crypto',
      'node:fs',
      'node:module',
      'node:net',
      'node:os',
      'node:path',
      'node:url',
      'node:util',
    ],
  },
  {
    // Performs the requests that a config describes. It never reads or validates a config.
    files: 'src/clients/',
    values: [
      ...base,
      'checkers/rules/',
      'src/history/',
      'src/node/errors.ts',
      'src/node/line-splitter.ts',
      'src/registry/suites.ts',
      'workloads/',
    ],
    types: ['src/config/', 'src/node/', ...runtimeTypes],
    packages: [
      'css-select',
      'htmlparser2',
      'ioredis',
      'json-p3',
      'mongodb',
      'mysql2',
      'pg',
      'tough-cookie',
    ],
    builtins: 'all',
  },
  {
    files: 'src/node/',
    // Only the program that runs in a container knows the bundled systems.
    values: [...base, 'systems/index.ts'],
    types: [],
    packages: [],
    builtins: 'all',
  },
  {
    files: 'src/runtime/',
    values: [
      'src/runtime/sim/stepped/postgresql/settings.ts',
      'src/runtime/sim/stepped/redis/command-line.ts',
      'src/runtime/sandbox/subnet.ts',
      ...base,
      'src/node/',
      'src/runtime/sim/nodejs/program-hash.ts',
    ],
    types: [],
    packages: ['@balena/dockerignore'],
    builtins: 'all',
  },
  {
    // What disturbs and measures the network of a node, wherever that is: no engine is known here.
    files: 'src/runtime/sandbox/',
    values: [...base, 'src/node/', ...runtimeParts, ...callTaps],
    types: runtimeTypes,
    packages: [],
    builtins: 'all',
  },
  {
    // Which runtime a run gets: the one place that knows all of them.
    files: 'src/runtime/choose-runtime.ts',
    values: [...base, 'src/runtime/'],
    types: [],
    packages: [],
    builtins: [],
  },
  {
    // The file system for storage faults on real servers.
    files: 'src/runtime/disk/',
    values: [...base, ...runtimeParts, 'src/runtime/sandbox/'],
    types: ['src/node/types.ts', ...runtimeTypes],
    packages: ['picomatch'],
    builtins: 'all',
  },
  {
    files: 'src/runtime/docker/',
    values: [...base, 'src/node/', ...runtimeParts, 'src/runtime/disk/', 'src/runtime/sandbox/'],
    types: runtimeTypes,
    packages: ['dockerode', 'execa', 'p-limit', 'tar-stream'],
    builtins: 'all',
  },
  {
    files: 'src/runtime/process/',
    values: [
      ...base,
      'src/runtime/stdio/',
      'src/node/',
      ...runtimeParts,
      'src/runtime/disk/',
      'src/runtime/sandbox/',
    ],
    types: runtimeTypes,
    packages: [],
    builtins: 'all',
  },
  {
    files: 'src/runtime/sim/',
    values: [
      ...base,
      'src/node/errors.ts',
      'src/node/line-splitter.ts',
      'src/node/metrics.ts',
      ...runtimeParts,
      'src/runtime/disk/',
      'src/runtime/stdio/',
      ...callTaps,
      // Maelstrom programs and stepped databases are programs of this machine.
      'src/runtime/process/account.ts',
      'src/runtime/process/leftovers.ts',
      'src/runtime/process/line-checker.ts',
      'src/runtime/process/speaker-host.ts',
    ],
    types: ['src/node/types.ts', ...runtimeTypes],
    packages: ['@jridgewell/trace-mapping'],
    builtins: 'all',
  },
  {
    // What a kind of fault is made of: known to every kind, and knows none.
    files: 'src/faults/vocabulary/',
    values: ['src/base/errors.ts'],
    types: [...base, ...runtimeTypes, 'src/node/types.ts'],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/faults/',
    values: [...base, 'nemeses/', 'src/faults/vocabulary/', ...runtimeParts],
    types: ['src/history/', 'src/node/types.ts', 'src/run/', ...runtimeTypes],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/run/',
    // Runtimes and workloads are handed to it; whether a system went on it judges itself.
    values: [
      ...base,
      ...registries,
      'checkers/accepts-events.ts',
      'checkers/availability.ts',
      'checkers/crash-loop.ts',
      'checkers/liveness.ts',
      'checkers/node-reads.ts',
      'checkers/proven-anomalies.ts',
      'checkers/panic.ts',
      'checkers/recovery.ts',
      'checkers/restart.ts',
      'checkers/result-names.ts',
      'checkers/rules/rule.ts',
      'checkers/time-left.ts',
      'src/runtime/abilities/points.ts',
      'src/runtime/abilities/refusals.ts',
      'workloads/index.ts',
      'workloads/workload.ts',
      'checkers/stats.ts',
      'checkers/windows/windowed-check.ts',
      'nemeses/',
      'src/coverage/reached.ts',
      'src/faults/',
      'src/generator/',
      'src/history/',
      'src/runtime/observation/assertion-output.ts',
      'src/runtime/lifecycle/restart-policy.ts',
      'workloads/final-reads.ts',
      'workloads/maelstrom/index.ts',
    ],
    types: [
      'checkers/checker.ts',
      'src/node/types.ts',
      'workloads/',
      ...runtimeTypes,
      ...runtimeParts,
      'src/runtime/sim/profile.ts',
    ],
    packages: [],
    builtins: 'all',
  },
  {
    // What many runs have reached, and what they never did.
    files: 'src/coverage/',
    values: [...base, 'nemeses/index.ts', 'src/run/signature.ts', 'src/runtime/faults.ts'],
    types: ['src/run/', ...runtimeTypes],
    packages: [],
    builtins: [],
  },
  {
    // Which source lines ran. It reads the sources and their maps.
    files: 'src/coverage/code/',
    values: [...base, 'src/run/stored-json.ts', 'src/run/stored-run.ts'],
    types: [],
    packages: ['@jridgewell/trace-mapping'],
    builtins: 'all',
  },
  {
    files: 'src/search/',
    // Only simulations are made here.
    values: [
      ...base,
      ...registries,
      'nemeses/',
      'src/coverage/',
      'src/faults/assumptions.ts',
      'src/faults/plan/',
      'src/faults/possible.ts',
      'src/faults/vocabulary/',
      'src/history/',
      'src/run/',
      ...runtimeParts,
      // Passed to the simulator, which may not import it.
      'src/runtime/docker/extract/open-image.ts',
      'src/runtime/sim/',
    ],
    types: [
      'checkers/checker.ts',
      'src/generator/',
      'src/node/types.ts',
      'workloads/load-shape.ts',
    ],
    packages: ['p-limit'],
    builtins: 'all',
  },
  {
    // The main module of the simulated process that runs a system's client and hooks.
    files: 'src/search/hosted/client-main.ts',
    values: [...base, 'src/config/reopen-system.ts', 'src/search/hosted/'],
    types: [],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/campaign/',
    // Runs are made by src/run; runtimes other than the simulation are handed in.
    values: [
      ...base,
      ...registries,
      'checkers/elle/models.ts',
      'src/coverage/',
      'src/faults/assumptions.ts',
      'src/run/',
      'src/search/',
      'src/faults/vocabulary/point.ts',
      'src/history/text-lines.ts',
      'src/spec/choose-parts.ts',
      'src/sweep/',
    ],
    types: ['checkers/checker.ts', 'src/spec/request.ts', ...runtimeTypes],
    packages: ['ajv', 'p-limit', 'yaml'],
    builtins: 'all',
  },
  {
    // The cells of a campaign as tasks of a Docker Swarm.
    files: 'src/campaign/submit-swarm.ts',
    values: [...base, 'src/campaign/', 'src/runtime/docker/swarm-job.ts'],
    types: ['src/runtime/docker/engine.ts'],
    packages: [],
    builtins: 'all',
  },
  {
    // Judges histories that come as files, by whatever judges runs.
    files: 'src/check/',
    values: [...base, ...registries, 'checkers/', 'src/history/', 'src/run/'],
    types: ['workloads/'],
    packages: [],
    builtins: 'all',
  },
  {
    files: 'src/report/',
    // The records of kinds of faults hold the words and colours of each.
    values: [
      ...base,
      'checkers/index.ts',
      'checkers/group-by.ts',
      'checkers/operations.ts',
      'checkers/recovery.ts',
      'checkers/panic.ts',
      'checkers/restart.ts',
      'checkers/result-names.ts',
      'nemeses/index.ts',
      'src/coverage/',
      'src/faults/punctuality.ts',
      'src/run/attempt-results.ts',
      'src/spec/request-of-spec.ts',
      'src/spec/settings.ts',
    ],
    types: [
      'checkers/checker.ts',
      'src/campaign/',
      'src/faults/vocabulary/',
      'src/history/',
      'src/run/',
      'src/runtime/observation/message-trace.ts',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: [],
  },
  {
    // What a campaign came to, in every form that somebody reads.
    files: 'src/report/campaign/',
    values: [...base, 'src/coverage/', 'src/report/*', 'src/report/html/'],
    types: ['src/campaign/'],
    packages: [],
    builtins: [],
  },
  {
    // The results of a sweep, for terminals and browsers.
    files: 'src/report/sweep/',
    values: [
      ...base,
      'nemeses/parts/point-words.ts',
      'src/faults/vocabulary/point.ts',
      'src/report/*',
      'src/report/html/',
      'src/sweep/coverage-limits.ts',
      'src/sweep/point-labels.ts',
      'src/sweep/resumable.ts',
    ],
    types: ['src/sweep/types.ts'],
    packages: [],
    builtins: [],
  },
  {
    files: 'src/report/html/',
    values: [
      ...base,
      'src/report/*',
      'src/faults/punctuality.ts',
      'src/runtime/abilities/points.ts',
    ],
    types: [
      'checkers/checker.ts',
      'src/faults/vocabulary/',
      'src/history/',
      'src/run/',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: ['node:crypto'],
  },
  {
    // Runs in a browser: bundled into every page by scripts/build.mjs.
    files: 'src/report/html/app/',
    values: ['src/report/html/format/', 'src/base/text.ts'],
    types: ['src/report/html/'],
    packages: ['preact', 'uplot'],
    builtins: [],
  },
  {
    // Reads stored runs and writes their reports.
    files: 'src/report/stored/',
    values: [
      ...base,
      'src/report/*',
      'src/report/html/',
      'src/report/sweep/',
      'src/history/jsonl.ts',
      'src/history/op-shape.ts',
      'src/history/text-lines.ts',
      'src/run/stored-run.ts',
      'systems/index.ts',
    ],
    types: [
      'src/history/',
      'src/run/',
      'src/runtime/observation/message-trace.ts',
      'src/sweep/types.ts',
      ...runtimeTypes,
    ],
    packages: [],
    builtins: 'all',
  },
  {
    files: 'src/serve/',
    values: [
      ...base,
      'src/report/*',
      'src/report/html/',
      'src/report/stored/',
      'src/run/stored-json.ts',
      'src/run/stored-run.ts',
    ],
    types: ['src/run/', ...runtimeTypes],
    packages: [],
    builtins: 'all',
  },
  { files: 'src/serve/app/', values: [], types: ['src/serve/'], packages: [], builtins: [] },
  {
    files: 'src/cli/',
    values: ['src/', 'checkers/', 'nemeses/', 'systems/', 'workloads/'],
    types: [],
    packages: ['ajv', 'chalk', 'commander', 'execa', 'p-limit', 'yaml'],
    builtins: 'all',
  },
];
