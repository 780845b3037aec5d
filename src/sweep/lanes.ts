// Divides the actions of a footprint sweep among clusters. Its trials send one request at a time, so
// a single cluster leaves the other processors idle.

import type { SeenPoint } from '../results/explored.ts';

/** Fewer actions are not worth another start, unless they are so slow that their trials take minutes. */
const ACTIONS_MIN = { fast: 6, slow: 2 };

/** Whether a point belongs to this lane. Each point belongs to exactly one. */
export type Lane = (seen: SeenPoint) => boolean;

/** Empty if the actions are not divided. One of the `jobs` stays free for confirmations. */
export function lanesOf(
  points: readonly SeenPoint[],
  jobs: number,
  processors: number,
  areSlow = false,
): readonly Lane[] {
  const actions = [...new Set(points.flatMap((seen) => actionOf(seen) || []))];
  const actionsMin = areSlow ? ACTIONS_MIN.slow : ACTIONS_MIN.fast;
  const length = Math.min(jobs - 1, processors, Math.floor(actions.length / actionsMin));
  if (length < 2) return [];
  const indexOf = (seen: SeenPoint): number =>
    Math.max(0, actions.indexOf(actionOf(seen))) % length;
  return Array.from({ length }, (_, index) => (seen) => indexOf(seen) === index);
}

function actionOf({ point }: SeenPoint): string {
  return (point.kind === 'calls' && point.action) || '';
}
