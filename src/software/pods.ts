// The images, charts and definitions of deployed pods, which only a started cluster can report.

import type { JsonObject } from '../base/json.ts';
import type { PodSoftware } from './types.ts';

/** The union for the `facts` of these clusters. */
export function podSoftwareOf(facts: readonly JsonObject[]): PodSoftware {
  const textsOf = (field: keyof PodSoftware): readonly string[] =>
    facts.flatMap((each) => each[field] ?? []).map(String);
  // The same image has other prefixes in other registries and container runtimes.
  const images = textsOf('images').map((text) => text.replace(/=.*(?=sha256:)/, '='));
  return {
    images: union(images),
    charts: union(textsOf('charts')),
    definitions: union(textsOf('definitions')),
  };
}

function union(...lists: readonly (readonly string[])[]): readonly string[] {
  return [...new Set(lists.flat())].sort();
}

/**
 * A chart may generate values, so a definition that differs between two clusters does not end a sweep.
 * Two digests suffice to make every later comparison fail.
 */
export function withDefinitionsOf(before: PodSoftware, now: PodSoftware): PodSoftware {
  const all = union(before.definitions ?? [], now.definitions ?? []);
  const byName = Map.groupBy(all, nameOf).values();
  return { ...now, definitions: [...byName.flatMap((digests) => digests.slice(0, 2))] };
}

function nameOf(entry: string): string {
  return entry.split('=')[0] as string;
}

/** The names of the changed parts, such as `the image of the container db`. */
export function changedPods(before: PodSoftware, now: PodSoftware): readonly string[] {
  const changed = (field: keyof PodSoftware): readonly string[] => [
    ...new Set(before[field]).symmetricDifference(new Set(now[field])),
  ];
  const containers = new Set(changed('images').map(nameOf));
  const [old, current] = [before, now].map(({ charts }) => charts.join(', ') || 'none');
  return [
    ...[...containers].map((name) => `the image of the container ${name}`),
    ...(changed('charts').length > 0 ? [`the chart (from ${old} to ${current})`] : []),
    ...new Set(changed('definitions').map((entry) => `the deployed ${nameOf(entry)}`)),
  ];
}
