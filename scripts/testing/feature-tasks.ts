// The tests that the table of features selects: always, and for a change.

import { secondsOf, type Task, wholeFile } from './durations.ts';
import { FEATURES, type Feature } from './features.ts';
import { isInFastTier, isNightlyOnly, matcher } from './file-groups.ts';
import { hasSlowTests, testFiles } from './tier-files.ts';

/** The tests that these features run at every landing, apart from those that `npm test` runs. */
export function featureTasks(features: readonly Feature[] = FEATURES): Task[] {
  const rows = features.flatMap(({ always }) => Object.entries(always));
  return [...new Set(rows.map(([name]) => name))].flatMap((name): Task | [] => {
    const path = `test/${name}.test.ts`;
    const lists = rows.filter(([other]) => other === name).map(([, titles]) => titles);
    if (lists.every((titles) => titles.length > 0))
      return { path, tier: 'full', titles: lists.flat() };
    return isInFastTier(path) ? [] : { path, tier: 'full' };
  });
}

export function changedFeatures(changed: readonly string[]): Feature[] {
  return FEATURES.filter(({ sources }) =>
    changed.some(matcher(...sources, ...sources.map((source) => `${source}/**`))),
  );
}

/**
 * The tests for a change, the most relevant first: each feature's `first`, the changed test files, their
 * nightly tests, and then one variant of each changed feature in turn, so that a large feature cannot
 * displace the others.
 */
export function variantsFor(changed: readonly string[]): Task[] {
  const files = testFiles().filter(hasSlowTests);
  const features = changedFeatures(changed);
  const first = features
    .flatMap((feature) => feature.first ?? [])
    .map((name) => `test/${name}.test.ts`);
  const inTurn = features
    .flatMap((feature) => [...shortestFirst(files.filter(isTestOf(feature))).entries()])
    .sort(([a], [b]) => a - b)
    .map(([, task]) => task);
  const edited = files.filter((path) => changed.includes(path));
  const complete = edited.map(wholeFile).sort(bySeconds);
  const tasks = [...shortestFirst(first), ...shortestFirst(edited), ...complete, ...inTurn];
  return [...new Map(tasks.map((task) => [`${task.tier} ${task.path}`, task])).values()];
}

export function isTestOf({ always, first = [], variants }: Feature): (path: string) => boolean {
  const names = [...Object.keys(always), ...first, ...variants];
  return matcher(...names.map((name) => `test/${name}{,.nightly}.test.ts`));
}

function shortestFirst(paths: readonly string[]): Task[] {
  return paths
    .map((path): Task => ({ path, tier: isNightlyOnly(path) ? 'nightly' : 'full' }))
    .sort(bySeconds);
}

function bySeconds(a: Task, b: Task): number {
  return secondsOf(a) - secondsOf(b);
}
