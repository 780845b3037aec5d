// The groups of test files: those of the fast tier, and those that may share the machine.

import picomatch from 'picomatch';

/** Files of nightly tests only. */
export const NIGHTLY_FILES = '**/*.nightly.test.ts';
export const CONFORMANCE_FILES = 'test/conformance/**';
export const BROWSER_FILES = 'test/browser/**/*.test.ts';
/** The tests of commands. All but `PARALLEL_COMMANDS` may start real clusters. */
export const COMMAND_FILES =
  'test/{end-to-end,cli,docker,installed,parity,platforms,sensitivity}/**/*.test.ts';
export const FAST_CLUSTERS = 'test/end-to-end/**/*.test.ts';

/** Files that only compute, but for too long for the fast tier. */
export const SLOW_FILES = [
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
export const FAST_COMMANDS = ['test/cli/check.test.ts', 'test/sensitivity/broken.test.ts'];

/** The tests of commands that start no real cluster, and can therefore share the machine. */
export const PARALLEL_COMMANDS = [
  ...FAST_COMMANDS,
  'test/cli/{check,simulated}-*.test.ts',
  'test/cli/{express-kv,simulation}-*.test.ts',
  'test/cli/{call-faults,sweep-files,bundled-sweeps}*.test.ts',
  'test/parity/sim.test.ts',
  'test/sensitivity/{accepting,cases,cases-*,correct,gate-steps,replicas,topology-broken,*.nightly}.test.ts',
  'test/sensitivity/{claims,stalled-disk,waiting}.test.ts',
  'test/sensitivity/{disguises,failovers}/*.test.ts',
  'test/cli/{code-coverage,coverage,express-kv,list,observe,report,workflows}.test.ts',
  'test/cli/{conclude,database-*,rule-evidence,service-lifetimes}.test.ts',
  'test/cli/{build,completion,formats,licence-notices,simulation,soak,tutorials,usage,validate}.test.ts',
];

/** Tests with real clusters mostly wait, so the other tests run beside them. */
export const LANES = ['clusters', 'computed'] as const;
export type Lane = (typeof LANES)[number];

/** Unlike picomatch's own function, the result ignores the index that `filter` passes. */
export function matcher(...globs: readonly string[]): (path: string) => boolean {
  const matches = picomatch([...globs]);
  return (path) => matches(path);
}

export const isEndToEnd = matcher(COMMAND_FILES, BROWSER_FILES);
export const isNightlyOnly = matcher(NIGHTLY_FILES);
const isParallel = matcher(...PARALLEL_COMMANDS, BROWSER_FILES);
const isFastCommand = matcher(...FAST_COMMANDS, FAST_CLUSTERS);
const isSlow = matcher(...SLOW_FILES, CONFORMANCE_FILES, NIGHTLY_FILES);

export function laneOf(path: string): Lane {
  return isEndToEnd(path) && !isParallel(path) ? 'clusters' : 'computed';
}

export function isInFastTier(path: string): boolean {
  return !isSlow(path) && (!isEndToEnd(path) || isFastCommand(path));
}
