// The images and charts of deployed pods, which only a started cluster can report.

import type { JsonObject } from '../base/json.ts';
import type { PodSoftware } from './types.ts';

/** The union for the `facts` of these clusters. */
export function podSoftwareOf(facts: readonly JsonObject[]): PodSoftware {
  const textsOf = (field: keyof PodSoftware): readonly string[] =>
    facts.flatMap((each) => each[field] ?? []).map(String);
  // The same image has other prefixes in other registries and container runtimes.
  const images = textsOf('images').map((text) => text.replace(/=.*(?=sha256:)/, '='));
  return { images: [...new Set(images)].sort(), charts: [...new Set(textsOf('charts'))].sort() };
}

/** The names of the changed parts, such as `the image of the container db`. */
export function changedPods(before: PodSoftware, now: PodSoftware): readonly string[] {
  const changed = (field: keyof PodSoftware): readonly string[] => [
    ...new Set(before[field]).symmetricDifference(new Set(now[field])),
  ];
  const containers = new Set(changed('images').map((text) => text.split('=')[0]));
  const [old, current] = [before, now].map(({ charts }) => charts.join(', ') || 'none');
  return [
    ...[...containers].map((name) => `the image of the container ${name}`),
    ...(changed('charts').length > 0 ? [`the chart (from ${old} to ${current})`] : []),
  ];
}
