// Chooses the faults of a footprint sweep. Each must affect exactly one request.

import type { PointEffect } from '../../../faults/vocabulary/point.ts';
import type { SeenPoint } from '../../../results/explored.ts';
import { CLIENT } from '../../../runtime/abilities/points.ts';
import { EXTENDED } from '../calls/possible-effects.ts';

/** Null for a call of Ordeal's client, of a background job or of a start. */
export function screen(seen: SeenPoint): SeenPoint | null {
  const { point } = seen;
  if (point.kind !== 'calls' || point.call.from === CLIENT) return null;
  if (point.phase !== 'action' && point.phase !== 'session') return null;
  // The other extended faults outlast their request.
  const effects = seen.effects.filter((each) => each === 'late-reply' || !EXTENDED.includes(each));
  if (seen.classes === undefined) return { ...seen, effects };
  // Kills follow `core`, which shows which writes the application treats as optional.
  const { kill, ...classes } = seen.classes;
  const isChosen = (effect: PointEffect): boolean =>
    (effect === 'kill' ? 'lost-reply' : effect) in classes ||
    // After a swallowed error at a later write, PostgreSQL turns the commit into a rollback.
    (!seen.isMinor && (effect === 'error' || effect === 'hold'));
  return { ...seen, classes, effects: effects.filter(isChosen) };
}
