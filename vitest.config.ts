// The test tiers, selected with --mode: fast (the default), full and nightly. See CONTRIBUTING.md.

import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import {
  BROWSER_FILES,
  COMMAND_FILES,
  CONFORMANCE_FILES,
  FAST_CLUSTERS,
  FAST_COMMANDS,
  NIGHTLY_FILES,
  PARALLEL_COMMANDS,
  SLOW_FILES,
} from './scripts/testing/file-groups.ts';
import { TitleSequencer } from './scripts/testing/titles.ts';

type Project = NonNullable<TestProjectInlineConfiguration['test']>;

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
    exclude: [COMMAND_FILES, BROWSER_FILES, ...exclude],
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
      computed([CONFORMANCE_FILES, ...SLOW_FILES]),
      { ...sharedModules, name: 'commands', include: FAST_COMMANDS },
      clusters([FAST_CLUSTERS]),
    ];
  }
  const hasRecordings = Boolean(process.env['ORDEAL_TEST_HISTORIES']);
  if (!hasRecordings) {
    process.stderr.write('test/conformance is not run: ORDEAL_TEST_HISTORIES is not set\n');
  }
  return [
    computed(hasRecordings ? [] : [CONFORMANCE_FILES]),
    { ...sharedModules, name: 'commands', include: PARALLEL_COMMANDS },
    clusters([COMMAND_FILES]),
    { name: 'browser', include: [BROWSER_FILES], sequence: { groupOrder: 2 } },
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
      exclude: [...(project.exclude ?? []), ...(tier === 'nightly' ? [] : [NIGHTLY_FILES])],
      setupFiles: [...(project.setupFiles ?? []), 'test/support/setup/clean-up.ts'],
    },
  }));
  return { test: { projects, sequence: { sequencer: TitleSequencer } } };
});
