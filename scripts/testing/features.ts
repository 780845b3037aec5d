// The features of Ordeal, with their sources and tests. A landing runs every feature's `always`, and
// the variants of those whose sources changed. Selection is by folder, because the imports of a test
// that starts the binary do not show what it uses.

import type { SweepLevel } from '../../src/run/points/types.ts';
import type { RuntimeName } from '../../src/runtime/types.ts';

/** Tests are named by their path below `test/`, without `.test.ts`. */
export interface Feature {
  readonly name: string;
  /** Globs of folders or files. */
  readonly sources: readonly string[];
  /** Its cheapest end-to-end tests: for each file, parts of their titles, or `ALL`. */
  readonly always: Readonly<Record<string, readonly string[]>>;
  /** Globs of its other files. The rest of a file of `always` is a variant too. */
  readonly variants: readonly string[];
  /** Variants that take precedence over all others, because nothing else tests their subject. */
  readonly first?: readonly string[];
  /** The commands, runtimes and sweep levels that the tests of `always` use. */
  readonly commands?: readonly string[];
  readonly runtimes?: readonly RuntimeName[];
  readonly levels?: readonly SweepLevel[];
}

const ALL: readonly string[] = [];

export const FEATURES: readonly Feature[] = [
  {
    name: "a cluster's gate",
    sources: [
      'src/{results,sweep,verdict,verify}',
      'src/run/{capacity,scenarios}',
      'src/cli/{gate,sweep,verify}',
      'src/search/{shrink,trials}',
    ],
    always: {
      // The feature "charts and manifests" has a gate that fails, with its advice.
      'installed/gate': ['passes with the config', 'shrinks the finding', 'finds it'],
      'sensitivity/gate-steps': ALL,
    },
    variants: [
      'cli/{verify,verify-changed-cluster,real-failures,stored-scenario,gate-workloads}',
      'cli/simulated-{gate,lost-writes}',
      'docker/sweep-killed',
      'sensitivity/{accepting,topology-sweeps}',
      'unit/{sweep,verdict,verify}/**/*',
    ],
    commands: ['init', 'images', 'sweep', 'shrink', 'verify'],
    levels: ['scenarios'],
  },
  {
    name: 'runs of clusters',
    sources: [
      'src/{run,results,faults,generator,spec,system}',
      'src/cli/run',
      'nemeses',
      'workloads',
    ],
    always: {
      'end-to-end/run': ALL,
      'sensitivity/broken': [
        'split-brain',
        'early-acknowledgement',
        'deposed-leader-reads',
        'volatile-log',
      ],
      'sensitivity/correct': ALL,
      'sensitivity/topology-broken': ALL,
      'docker/panics': ALL,
      'cli/soak': ALL,
    },
    variants: [
      'installed/cluster',
      'sensitivity/{broken-*,cases*,correct-*,real,topology-correct}',
      'cli/{conclude,panics}',
      'cli/simulated-{moments,promises,replies,start}',
      'unit/{run,faults,generator,nemeses,spec,system,workloads}/**/*',
      'unit/fault-kinds',
    ],
    commands: ['run'],
  },
  {
    name: 'untested declarations',
    sources: ['src/verdict'],
    always: {
      'sensitivity/failovers/table': ALL,
      'sensitivity/claims': ALL,
      'sensitivity/disguises/disguises': ALL,
    },
    variants: ['sensitivity/{disguises,failovers}/*'],
  },
  {
    name: 'causes of findings',
    sources: ['src/causes'],
    always: { 'sensitivity/cases': ALL },
    variants: [],
  },
  {
    name: 'copies and rival leaders',
    sources: ['src/run/replicas'],
    always: { 'sensitivity/replicas': ['locate a stuck follower'] },
    variants: [],
  },
  {
    name: 'groups, hooks and guarantees',
    sources: ['src/config/groups', 'src/run/{topology,lifecycle}'],
    always: {
      'docker/groups': ALL,
      'cli/simulated-groups': ['the second group and the gateway', 'the lossy group none'],
      'cli/simulated-deployments': ALL,
      'cli/simulated-guarantee': ALL,
      'cli/simulated-lifecycle': ['unseals each incarnation', 'bootstraps the most advanced'],
      'sensitivity/waiting': ['once its peers vote'],
    },
    variants: ['cli/simulated-groups-derived'],
  },
  {
    name: 'sweeps of events',
    sources: ['src/sweep/events', 'src/run/{scenarios,topology}'],
    always: {
      'cli/simulated-events': ['completes core', 'names the scenario'],
      'cli/simulated-levels': ['of a cluster'],
      'sensitivity/stalled-disk': ['restarts a node'],
    },
    variants: ['sensitivity/events*', 'cli/{bundled-sweeps*,etcd-snapshot}'],
    levels: ['core', 'more-events', 'calls'],
  },
  {
    name: 'races',
    sources: ['src/sweep/races', 'src/runtime/sandbox/{functions,tracing}'],
    always: { 'docker/sweep-races': ALL },
    variants: ['docker/delay-functions', 'cli/etcd-delayed-snapshot'],
    levels: ['races'],
  },
  {
    name: 'runs of applications',
    sources: [
      'src/{clients,config}/{rules,steps,stubs,databases}',
      'src/run/recovery',
      'src/runtime/{http,lifecycle}',
      'checkers/rules',
      'examples/{shop,gitea}',
    ],
    always: {
      'cli/simulated-recovery': ALL,
      'cli/simulated-shop': ALL,
      'cli/simulated-outside-services': ALL,
    },
    variants: [
      'cli/{rule-evidence,service-lifetimes,database-steps}',
      'cli/simulated-{default-load,flows,late-effects,long-outage,one-config,recovery-*,requests,scarce}',
      'docker/{flows,gitea,outside-*,recovery,service-lifetimes,shop*,used-links}',
    ],
  },
  {
    name: 'sweeps of calls and files',
    sources: ['src/sweep/{*.ts,stored}', 'src/run/{capacity,points}', 'src/runtime/calls'],
    always: {
      'installed/shop': ['fails a sweep'],
      'cli/simulated-sweep': ALL,
      'cli/sweep-files': ALL,
      'cli/simulated-levels': ['of an application'],
    },
    variants: [
      'cli/{call-faults*,database-calls,simulated-sweep-*,sweep*}',
      'docker/{file-gate,gate,snapshot,sweep-levels}',
    ],
    levels: ['equivalent', 'second-faults', 'startup', 'files'],
  },
  {
    name: 'distributed transactions',
    sources: ['examples/transfer', 'src/run/points/calls/{commit-points,two-phase}.ts'],
    always: { 'cli/simulated-transfer': ALL },
    variants: [],
  },
  {
    name: "sweeps of a project's tests",
    sources: ['src/record', 'src/clients/{changes,footprints}', 'checkers/footprints'],
    always: { 'docker/sweep-command': ALL, 'cli/simulated-footprints': ALL },
    variants: ['cli/{database-changes,simulated-footprints-*}', 'unit/record/**/*'],
  },
  {
    name: 'containers',
    sources: ['src/runtime/docker', 'scripts/lab'],
    always: {
      'docker/nodes': ALL,
      'docker/tunnel': ALL,
      'docker/clean': ['what a killed harness left'],
    },
    first: ['platforms/current-docker'],
    variants: [
      'docker/{evidence,failures,image,node-program,private-registry,run,volumes}',
      'platforms/current-docker-*',
    ],
    commands: ['clean'],
    runtimes: ['docker'],
  },
  {
    name: 'local processes',
    sources: ['src/runtime/{*.ts,abilities,host,observation,process}', 'src/node'],
    always: { 'cli/servers': ['bear faults'] },
    variants: [
      'cli/{mac,messages,node-program,pause-during-spawn,run-process,your-system}',
      'docker/local-servers',
      'unit/{node,runtime}/**/*',
    ],
    runtimes: ['process'],
  },
  {
    name: 'network faults',
    sources: ['src/runtime/{links,sandbox}'],
    always: {
      'docker/links': ALL,
      'docker/packets': ALL,
      'docker/power-connections': ['in process, after power and a cut'],
    },
    variants: ['docker/connections', 'cli/simulated-network-faults'],
  },
  {
    name: 'clock faults',
    sources: ['src/runtime/clocks', 'src/runtime/sandbox/clock'],
    always: {
      'docker/clocks': ['jump by', 'leave the clock of this machine'],
      'cli/wrong-clocks': ALL,
      'cli/seized-writes': ALL,
    },
    variants: ['docker/server-clocks', 'platforms/arm64', 'platforms/unstable-kernel'],
  },
  {
    name: 'storage faults',
    sources: ['src/runtime/disk'],
    always: { 'docker/storage': ['lose unsynced writes'] },
    variants: ['cli/file-system/*', 'cli/plan-disk'],
  },
  {
    name: 'CPU and memory faults',
    sources: ['src/runtime/{docker,process}/*{group,limited}*'],
    always: { 'docker/pressure': ALL },
    variants: [],
  },
  {
    name: 'membership changes and upgrades',
    sources: ['src/faults/control', 'src/runtime/lifecycle'],
    always: {
      'docker/membership': ALL,
      'cli/node-program': ['through an upgrade in the process runtime'],
    },
    variants: ['docker/launches'],
  },
  {
    name: 'configs and Compose files',
    sources: ['src/{config,schema,yaml}', 'src/runtime/deployment', 'examples/compose'],
    always: { 'docker/compose': ALL, 'docker/health-checks': ALL, 'cli/validate': ALL },
    variants: ['docker/container-settings', 'parity/*', 'unit/{config,schema,yaml}/**/*'],
    commands: ['validate'],
  },
  {
    name: 'attached clusters',
    sources: ['src/{runtime,config}/attach', 'src/clients/tls'],
    always: { 'cli/attach-secured': ['is valid, and stores no secret'] },
    variants: ['cli/{attach*,https}', 'platforms/attach-*'],
    runtimes: ['attach'],
  },
  {
    name: 'charts and manifests',
    sources: ['src/runtime/attach/kubernetes', 'src/config/kubernetes', 'scripts/lab'],
    always: { 'platforms/deployed-patroni': ALL },
    variants: ['platforms/deployed-*'],
    runtimes: ['kubernetes'],
  },
  {
    name: 'clients and suites',
    sources: ['clients', 'suites', 'src/{clients,registry}'],
    always: { 'cli/clients/kits': ALL, 'docker/databases': ['stale-reads'] },
    variants: [
      'cli/clients/*',
      'cli/etcd-hashes',
      'docker/{bad-databases,nats-streams,suite*}',
      'docker/servers/*',
      'unit/{clients,registry,suites}/**/*',
    ],
  },
  {
    name: 'secrets',
    sources: ['src/{base,run}/secrets'],
    always: { 'cli/secrets': ['of a real run'] },
    variants: [],
  },
  {
    name: 'bundled systems',
    sources: ['systems'],
    always: {
      'installed/bundled': ['runs raft-kv with default flags', 'finds the bug in raft-kv'],
      'cli/simulation-selftest': ALL,
      'cli/observe': ['says who told of a fault'],
    },
    variants: ['simulation/*', 'unit/systems/**/*'],
    commands: ['selftest', 'observe'],
  },
  {
    name: 'simulation and search',
    sources: ['src/runtime/sim', 'src/{search,coverage}', 'src/cli/coverage'],
    always: {
      'cli/simulation': ['repeats a run byte for byte'],
      'cli/simulation-hunts': ['keeps a run that fails'],
      'cli/coverage': ALL,
    },
    variants: [
      'cli/{code-coverage,simulation-*}',
      'simulation/{*,tcp/*}',
      'unit/{coverage,search}/**/*',
    ],
    commands: ['replay', 'hunt', 'coverage'],
    runtimes: ['sim'],
  },
  {
    name: 'simulated Node.js programs',
    sources: [
      'src/runtime/sim/{files,nodejs,os,stepped,tcp}',
      'src/search/{call-sites,hosted}',
      'examples/express-kv',
    ],
    always: { 'cli/simulated-bundle': ALL, 'simulation/nodejs/conformance': ALL },
    variants: [
      'cli/express-kv*',
      'cli/simulated-{clients*,installations,lines,programs,replay-commands}',
      'docker/simulated-image',
      'simulation/nodejs/**/*',
    ],
  },
  {
    name: 'checkers and histories',
    sources: ['checkers', 'src/{check,history}', 'src/cli/check'],
    always: {
      'cli/check': ALL,
      'cli/check-contract': ALL,
      'conformance/elle': ALL,
      'conformance/jepsen': ALL,
      'conformance/linearizable': ALL,
      'conformance/reported': ALL,
    },
    variants: [
      'cli/{check-*,input-limits}',
      'conformance/*',
      'unit/{checkers,history}/**/*',
      'unit/parser-fuzz',
    ],
    commands: ['check'],
  },
  {
    name: 'Maelstrom',
    sources: ['{src/cli,src/config,suites,examples}/maelstrom', 'src/runtime/stdio'],
    always: { 'cli/maelstrom': ['is valid, and what nodes say'] },
    variants: ['cli/maelstrom-*'],
    commands: ['maelstrom'],
  },
  {
    name: 'campaigns',
    sources: ['src/{campaign,software}', 'src/cli/{campaign,submit}', 'Dockerfile'],
    always: {
      'installed/bundled': ['of correct systems passes'],
      'cli/campaign': [
        'reads blobs from a log',
        'are listed, filtered',
        'finds the first bad version',
      ],
      'cli/simulated-submit': ALL,
      'docker/swarm-hunt': ALL,
    },
    variants: [
      'cli/{campaign-*,simulated-submit-*,slurm-script}',
      'docker/swarm',
      'platforms/kubernetes*',
      'unit/{campaign,software}/**/*',
    ],
    commands: ['campaign', 'merge', 'runs', 'compare', 'bisect', 'submit', 'export'],
  },
  {
    name: 'reports',
    sources: ['src/{report,serve}'],
    always: {
      'browser/interaction': ALL,
      'browser/serve': ALL,
      'cli/report': ['ordeal report', 'ordeal explain', 'ordeal open'],
    },
    variants: ['browser/*', 'cli/licence-notices', 'unit/{report,serve}/**/*'],
    commands: ['report', 'explain', 'open', 'serve'],
  },
  {
    name: 'the command line',
    sources: ['bin', 'src/{base,cli,launch}'],
    always: { 'cli/list': ALL, 'cli/completion': ALL },
    variants: ['cli/{start-up,usage}', 'unit/{base,cli,launch}/**/*'],
    commands: ['list', 'doctor', 'completion'],
  },
  {
    name: 'the package and the library',
    sources: ['package*.json', 'scripts/*.{mjs,json}', 'src/{library,stack}'],
    always: {
      'cli/package': ALL,
      'installed/drivers': ['not installed', 'a global install'],
      'docker/stack': ['passes the vitest example'],
    },
    variants: ['cli/{build,package-*}', 'unit/library/*'],
  },
  {
    name: 'compatibility with the releases',
    sources: ['schemas', 'src/{config,library,results,run,sweep}'],
    always: {
      'cli/released': ALL,
      'cli/formats': ALL,
      'cli/simulated-released-examples': ALL,
      'cli/simulated-released-pages': ALL,
      'cli/simulated-released-systems': ALL,
      'unit/compatibility/released-configs': ALL,
      'unit/compatibility/public-surface': ALL,
      'unit/compatibility/released-data': ALL,
      'unit/compatibility/signatures': ALL,
    },
    variants: ['cli/{released-*,simulated-released-*}', 'unit/compatibility/*'],
  },
  {
    name: 'the manual and the rules for the code',
    sources: ['*.md', 'docs', 'examples', '.github', 'bench'],
    always: {
      'cli/readme': ALL,
      'unit/docs/snippets': ALL,
      'unit/fault-kinds': ALL,
      'unit/type-assertions': ALL,
    },
    variants: ['cli/{examples,tutorials,workflows,your-system}', 'unit/{docs,bench}/**/*'],
  },
];
