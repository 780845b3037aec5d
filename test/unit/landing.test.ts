// A landing tests every feature within its budget, and the rotation reaches every other test.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaSync } from 'execa';
import { describe, expect, it } from 'vitest';
import { CYCLE_LANDINGS_MAX, LANDING_SECONDS_MAX } from '../../scripts/testing/budget.ts';
import { durations, recordedSeconds } from '../../scripts/testing/durations.ts';
import {
  changedFeatures,
  featureTasks,
  isTestOf,
  variantsFor,
} from '../../scripts/testing/feature-tasks.ts';
import { FEATURES } from '../../scripts/testing/features.ts';
import { isEndToEnd, isInFastTier } from '../../scripts/testing/file-groups.ts';
import { changedFiles } from '../../scripts/testing/git.ts';
import { landingSeconds, planLanding } from '../../scripts/testing/landing.ts';
import {
  advance,
  CURSOR_FILE,
  isCursorStale,
  readCursor,
  rotatedTasks,
  tasksAt,
} from '../../scripts/testing/rotation.ts';
import { hasSlowTests, isNightlyFile, testFiles } from '../../scripts/testing/tier-files.ts';
import { keepSelected } from '../../scripts/testing/titles.ts';
import { commands } from '../../src/cli/commands/index.ts';
import { runCommand } from '../../src/cli/commands/run.ts';
import { sweepLevels } from '../../src/run/points/types.ts';
import { productFolders, root, sourcesIn } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const files = testFiles();
const rotated = rotatedTasks();
const pathsOf = (tasks) => tasks.map(({ path }) => path);

/** The required tasks of this landing, and of the following ones. */
const landings = [];
for (
  let cursor = readCursor();
  landings.length < CYCLE_LANDINGS_MAX;
  cursor = advance(cursor, rotated)
) {
  landings.push([...featureTasks(), ...tasksAt(cursor, rotated)]);
}

describe('the features', () => {
  it.each([
    ['commands', commands.map(({ name }) => name)],
    ['runtimes', runCommand.options.runtime.choices().filter((name) => name !== 'auto')],
    ['levels', sweepLevels],
  ])('cover all %s', (field, names) => {
    expect(new Set(FEATURES.flatMap((feature) => feature[field] ?? []))).toEqual(new Set(names));
  });

  it.each(FEATURES)('have an end-to-end test of $name', ({ always, first = [] }) => {
    const pathOf = (name) => `test/${name}.test.ts`;
    const paths = Object.keys(always).map(pathOf);
    expect(paths.some(isEndToEnd)).toBe(true);
    expect([...paths, ...first.map(pathOf)].filter((path) => !files.includes(path))).toEqual([]);
  });

  it('cover every source folder', () => {
    const samples = new Map(productFolders.flatMap(sourcesIn).map((path) => [dirname(path), path]));
    expect([...samples.values()].filter((path) => changedFeatures([path]).length === 0)).toEqual(
      [],
    );
  });

  it('can each be selected by a change', () => {
    expect(changedFeatures([...productFolders.flatMap(sourcesIn), 'README.md'])).toEqual(FEATURES);
  });

  it('name every file that npm test leaves out', () => {
    const owners = FEATURES.map(isTestOf);
    expect(files.filter((path) => !isInFastTier(path) && !owners.some((has) => has(path)))).toEqual(
      [],
    );
  });

  it('fail if a selected title no longer exists', () => {
    const assertionResults = [{ fullName: 'a group one test' }, { fullName: 'another' }];
    const file = { status: 'passed', message: '', assertionResults };
    keepSelected(file, ['one test']);
    expect(file).toMatchObject({ status: 'passed', assertionResults: [assertionResults[0]] });
    keepSelected(file, ['one test', 'renamed']);
    expect(file).toMatchObject({ status: 'failed', message: expect.stringContaining('"renamed"') });
  });
});

describe('the recorded durations', () => {
  it('include every end-to-end file', () => {
    const missing = [...featureTasks(), ...rotated].filter(
      (task) => isEndToEnd(task.path) && recordedSeconds(task) === undefined,
    );
    expect(pathsOf(missing), 'run: npm run test:nightly -- --record FILE').toEqual([]);
  });

  it('are of existing files only', () => {
    expect(
      Object.values(durations)
        .flatMap(Object.keys)
        .filter((path) => !files.includes(path)),
    ).toEqual([]);
  });

  it('keep every landing within the budget', () => {
    const seconds = landings.map((required) => landingSeconds(planLanding(required, []).tasks));
    expect(Math.max(...seconds)).toBeLessThanOrEqual(LANDING_SECONDS_MAX);
  });

  it('keep a change of all tests within the budget', () => {
    const { tasks, postponed } = planLanding(landings[0], variantsFor(files));
    expect(postponed).not.toEqual([]);
    expect(landingSeconds(tasks)).toBeLessThanOrEqual(LANDING_SECONDS_MAX);
    expect(new Set(pathsOf(tasks)).size).toBe(tasks.length);
  });
});

describe('the rotation', () => {
  it(`runs all tests of every file within ${CYCLE_LANDINGS_MAX} landings`, () => {
    const complete = landings
      .flat()
      .filter(({ path, tier, titles }) => !titles && (tier !== 'full' || !isNightlyFile(path)));
    const reached = new Set(pathsOf(complete));
    const beyondFast = files.filter((path) => hasSlowTests(path) || isNightlyFile(path));
    expect(beyondFast.filter((path) => !reached.has(path))).toEqual([]);
  });

  it('skips no file when the files of the previous turn are removed', () => {
    const start = { after: '', last: '' };
    const first = advance({ clusters: start, computed: start }, rotated);
    const rest = rotated.filter((task) => tasksAt(first, [task]).length === 0);
    expect(tasksAt(advance(first, rest), rest)).toEqual(tasksAt(advance(first, rotated), rotated));
  });

  it('has advanced since the previous landing', () => {
    expect(isCursorStale(root), `run \`npm run test:rotate\`, and commit ${CURSOR_FILE}`).toBe(
      false,
    );
  });
});

describe('a change', () => {
  const git = (cwd, line) =>
    execaSync(
      'git',
      ['-c', 'user.name=Test', '-c', 'user.email=test@example.invalid', ...line.split(' ')],
      { cwd },
    ).stdout;

  function commit(cwd, path) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), path);
    git(cwd, 'add .');
    git(cwd, 'commit --no-gpg-sign -m Test');
    return git(cwd, 'rev-parse HEAD');
  }

  function repository() {
    const folder = temporaryFolder('repository');
    git(folder, 'init --initial-branch=main');
    const base = commit(folder, 'old');
    commit(folder, 'committed');
    return { folder, base };
  }

  it('selects the variants of its features only', () => {
    const paths = pathsOf(variantsFor(['src/runtime/disk/daemon/daemon-main.ts']));
    expect(paths).toContain('test/cli/file-system/engines.test.ts');
    expect(paths.filter((path) => !/file-system|storage|disk/.test(path))).toEqual([]);
    expect(variantsFor([])).toEqual([]);
  });

  it('of the Docker runtime runs the test of containerd first', () => {
    const [first] = variantsFor([
      'src/run/run.ts',
      'src/runtime/docker/engine/engine.ts',
      files[0],
    ]);
    expect(first.path).toBe('test/platforms/current-docker.test.ts');
  });

  it('includes committed, moved and untracked files', () => {
    const { folder, base } = repository();
    git(folder, 'mv old moved');
    writeFileSync(join(folder, 'new file'), '');
    expect(changedFiles(folder, base)).toEqual(['committed', 'moved', 'old', 'new file']);
  });

  it('is unknown in a shallow clone and without a repository', () => {
    const { folder, base } = repository();
    const clone = temporaryFolder('clone');
    expect([changedFiles(clone, base), isCursorStale(clone)]).toEqual([null, false]);
    git(clone, `clone --depth=1 file://${folder} .`);
    expect([changedFiles(clone, base), isCursorStale(clone)]).toEqual([null, false]);
  });

  it('must advance the cursor, with or without a remote', () => {
    const { folder } = repository();
    const clone = temporaryFolder('clone');
    git(clone, `clone ${folder} .`);
    commit(clone, 'local');
    for (const checkout of [clone, folder]) {
      expect(isCursorStale(checkout)).toBe(true);
      commit(checkout, CURSOR_FILE);
      expect(isCursorStale(checkout)).toBe(false);
    }
  });
});
