// Identifies what pods run, which a tag or the name of a chart does not.

import { lastingStatuses, type Pod, type Workload } from './pods.ts';

/** `images` has `CONTAINER=IMAGE_ID`, and `charts` the names with their versions. Both are sorted. */
export function softwareOf(
  pods: readonly Pod[],
  workloads: readonly Workload[],
): Record<'images' | 'charts', string[]> {
  const images = pods
    .flatMap(lastingStatuses)
    .flatMap(({ name, imageID }) => (imageID ? `${name}=${imageID}` : []));
  const charts = [...pods, ...workloads].flatMap(
    ({ metadata: { labels = {} } }) => labels['helm.sh/chart'] ?? labels['chart'] ?? [],
  );
  return { images: [...new Set(images)].sort(), charts: [...new Set(charts)].sort() };
}
