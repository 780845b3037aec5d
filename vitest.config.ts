// The test tiers, selected with --mode: fast (the default), full and nightly. See CONTRIBUTING.md.

import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { parseCLI } from 'vitest/node';

type Project = NonNullable<TestProjectInlineConfiguration['test']>;

/** Files that only compute, but for too long for the fast tier. */
const SLOW_FILES = [
  'test/unit/run/first-fault.test.ts',
  'test/unit/run/repeated-exits.test.ts',
  // Bundled systems rarely change, and history-hashes.test.ts runs one seed of each in the fast tier.
  'test/simulation/{two-phase-commit,job-runner,lock-server,log-broker}.test.ts',
  'test/simulation/{quorum-register,raft-core}.test.ts',
  'test/simulation/{saga-outbox,file-store,snapshot-bank,sharded-counter}.test.ts',
  'test/simulation/{checkpoint-pipeline,lookaside-cache}.test.ts',
  'test/simulation/{branches,fault-conditions,invariants,stop-on-violation,tcp/streams}.test.ts',
  'test/simulation/{failing-disks,library-run,sim-faults,sim-liveness}.test.ts',
  'test/simulation/nodejs/{built-projects,call-sites,conformance,preload,start-limit,tcp}.test.ts',
  'test/simulation/{long-run-confirm,nothing-tested,verdict-agreement}.test.ts',
  'test/simulation/{long-run-report,metrics,shrink-liveness,sim-other-node}.test.ts',
  'test/unit/{base/worker-pool,node/tcp-transport,schema/problem,search/open-corpus,software/compare}.test.ts',
  'test/unit/{campaign/kubernetes,sweep/reason-table,sweep/stuck-start}.test.ts',
  'test/unit/checkers/{elle/contradiction,elle/long-invalid,windows/against-whole}.test.ts',
  'test/unit/checkers/linearizable/{budgets,threads,decide/long,search/tables}.test.ts',
  'test/unit/cli/{damaged-runs,partial-run}.test.ts',
  'test/unit/{clients/mapping-property,history/import/extra-fields,workloads/own-clients}.test.ts',
  'test/unit/compatibility/*.test.ts',
  'test/unit/config/{mistakes,own-program,status}.test.ts',
  'test/unit/config/rules/{actions,observations,scripts}.test.ts',
  'test/unit/{coverage/chance,workloads/spreading}.test.ts',
  'test/unit/docs/snippets.test.ts',
  'test/unit/{faults/plan/draw-plan,run/storage-faults,run/wiped-node}.test.ts',
  'test/unit/runtime/{docker/clean,docker/image-failure,sandbox/tunnel,sim/copy-json}.test.ts',
  'test/unit/{run/seed-pool,spec/same-spec,workloads/operations}.test.ts',
  'test/unit/{fault-kinds,parser-fuzz,type-assertions}.test.ts',
];

/** The tests of commands that are part of the fast tier. */
const FAST_COMMANDS = ['test/cli/check.test.ts', 'test/sensitivity/broken.test.ts'];

/** The tests of commands that start no real cluster, and can therefore share the machine. */
const PARALLEL_COMMANDS = [
  ...FAST_COMMANDS,
  'test/cli/{check,simulated}-*.test.ts',
  'test/parity/sim.test.ts',
  'test/sensitivity/{accepting,cases,correct,gate-steps,topology-broken,*.nightly}.test.ts',
  'test/cli/{code-coverage,coverage,express-kv,list,observe,report,workflows}.test.ts',
  'test/cli/{conclude,database-*,rule-evidence,service-lifetimes}.test.ts',
  'test/cli/{build,completion,formats,licence-notices,simulation,soak,tutorials,usage,validate}.test.ts',
];

/** Set by scripts/testing/lanes.ts. */
const EXCLUDED: string[] = JSON.parse(process.env['ORDEAL_TEST_EXCLUDE'] ?? '[]');

/**
 * Workers are reused between files, and Node.js loads the product's modules itself: vitest's module
 * runner turns each use of an import into a property lookup, which slows simulations down.
 */
const sharedModules = {
  isolate: false,
  server: { deps: { external: [productModules()] } },
  setupFiles: ['test/support/setup/native-typescript.ts'],
};

function productModules(): RegExp {
  const root = import.meta.dirname.replace(/[^\w/]/g, '\\$&');
  return new RegExp(`^${root}/(src|systems|checkers|workloads|nemeses)/.*\\.ts$`);
}

/** Naming files selects a tier that has them, so that any file can be run without flags. */
function tierOf(mode: string): string {
  if (['fast', 'full', 'nightly'].includes(mode)) return mode;
  const { filter } = parseCLI(['vitest', ...process.argv.slice(2)]);
  if (filter.some((name) => name.includes('.nightly.'))) return 'nightly';
  return filter.length > 0 ? 'full' : 'fast';
}

function computed(exclude: string[]): Project {
  return {
    ...sharedModules,
    name: 'computed',
    include: ['test/**/*.test.ts'],
    exclude: [
      'test/{cli,docker,browser,end-to-end,installed,parity,platforms,sensitivity}/**',
      ...exclude,
    ],
    setupFiles: [...sharedModules.setupFiles, 'test/support/setup/fixed-seed.ts'],
  };
}

/** One file at a time: a cluster that is starved of processor time is a different experiment. */
function clusters(include: string[]): Project {
  return {
    // The relay in front of the engine belongs to one file.
    ...(process.env['ORDEAL_TEST_PROXIED'] === '1' ? {} : sharedModules),
    name: 'clusters',
    include,
    exclude: PARALLEL_COMMANDS,
    maxWorkers: 1,
    sequence: { groupOrder: 1 },
  };
}

function projectsOf(tier: string): Project[] {
  if (tier === 'fast') {
    return [
      computed(['test/conformance/**', ...SLOW_FILES]),
      { ...sharedModules, name: 'commands', include: FAST_COMMANDS },
      clusters(['test/end-to-end/**/*.test.ts']),
    ];
  }
  const hasRecordings = Boolean(process.env['ORDEAL_TEST_HISTORIES']);
  if (!hasRecordings) {
    process.stderr.write('test/conformance is not run: ORDEAL_TEST_HISTORIES is not set\n');
  }
  return [
    computed(hasRecordings ? [] : ['test/conformance/**']),
    { ...sharedModules, name: 'commands', include: PARALLEL_COMMANDS },
    clusters(['test/{end-to-end,cli,docker,installed,parity,platforms,sensitivity}/**/*.test.ts']),
    { name: 'browser', include: ['test/browser/**/*.test.ts'], sequence: { groupOrder: 2 } },
  ];
}

export default defineConfig(({ mode }) => {
  const tier = tierOf(mode);
  const projects = projectsOf(tier).map((project) => ({
    test: {
      testTimeout: 300_000,
      hookTimeout: 300_000,
      // With the default of one second, a poll would test the speed of the machine.
      expect: { poll: { timeout: 60_000 } },
      // By default, vitest leaves one processor idle.
      maxWorkers: availableParallelism(),
      env: { ORDEAL_TEST_TIER: tier },
      ...project,
      exclude: [
        ...(project.exclude ?? []),
        ...EXCLUDED,
        ...(tier === 'nightly' ? [] : ['**/*.nightly.test.ts']),
      ],
      setupFiles: [...(project.setupFiles ?? []), 'test/support/setup/clean-up.ts'],
    },
  }));
  return { test: { projects } };
});
