// From a seed to a fault plan. Counterpart: jepsen.nemesis.combined's packages, with data where
// they have generators.

import { UsageError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultFields, FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { DiskTolerance } from '../../runtime/types.ts';
import { type FaultWindow, type Nemesis, NO_TOLERANCE } from '../vocabulary/nemesis.ts';
import type { FaultIntensity } from './intensity.ts';
import { markMayMiss } from './may-miss.ts';
import { drawSequentialWindows } from './sequential-windows.ts';
import { drawWindows } from './windows.ts';

export interface PlanOptions {
  readonly random: Random;
  readonly nodes: readonly NodeId[];
  readonly stubs?: readonly NodeId[];
  /** Length of the main phase. */
  readonly timeLimitMs: number;
  readonly nemeses: readonly Nemesis[];
  /** What the system says of damaged disks; absent: it bears no damage. */
  readonly tolerance?: DiskTolerance;
  /** Absent: all nemeses take part, as hard as usual. */
  readonly intensity?: FaultIntensity;
  /** Whether the nemeses take turns, instead of each keeping its own schedule. */
  readonly isSequential?: boolean;
  /** What faults of this intensity may lie in wait for, by name; absent: nothing. */
  readonly moments?: readonly string[];
}

/**
 * Draws the faults of all nemeses for one run. Unless they take turns, each family draws from
 * streams of its own, so its faults are the same whichever other families take part; only the ids,
 * which number all faults in order of `at`, differ.
 *
 * A run of less than about a second has no faults. Throws a `UsageError` where a nemesis has
 * nothing to disturb in so few nodes.
 */
export function planFaults(options: PlanOptions): FaultPlan {
  for (const nemesis of options.nemeses) requireNodes(nemesis, options.nodes.length);
  const { intensity, random, timeLimitMs, isSequential = false } = options;
  const nemeses = options.nemeses.filter(({ name }) => intensity?.nemeses.includes(name) ?? true);
  const turns = isSequential
    ? drawSequentialWindows(random.fork('turns'), timeLimitMs, nemeses)
    : null;
  const drawn = nemeses
    .flatMap((nemesis) => drawFamily(nemesis, options, turns?.get(nemesis.name)))
    .sort((a, b) => a.window.at - b.window.at || compare(a.kind, b.kind));
  return atOnce(drawn, intensity?.atOnceMax ?? null).map(({ kind, window, fields }, index) => ({
    id: `f${index + 1}`,
    ...window,
    kind,
    ...fields,
  }));
}

function requireNodes({ name, nodesMin = 1 }: Nemesis, count: number): void {
  if (count >= nodesMin) return;
  throw new UsageError({
    message: `nemesis ${name} needs at least ${nodesMin} nodes, got ${count}`,
    hint: `use more nodes, or remove ${name} from the nemeses`,
  });
}

interface Drawn {
  readonly kind: string;
  readonly window: FaultWindow;
  readonly fields: FaultFields & Pick<PlannedFault, 'moment'>;
}

function drawFamily(
  nemesis: Nemesis,
  options: PlanOptions,
  turns: readonly FaultWindow[] | undefined,
): readonly Drawn[] {
  const { tolerance = NO_TOLERANCE } = options;
  const random = options.random.fork(nemesis.name);
  const windows =
    turns ?? drawWindows(random.fork('windows'), options.timeLimitMs, nemesis, options.intensity);
  // A stream for each fault: a fault that draws more than before changes no other.
  return windows.map((window, index) => {
    const draws = random.fork(`action ${index}`);
    const hasLinks = options.nodes.length + (options.stubs?.length ?? 0) > 1;
    const alternates = options.isSequential === true && hasLinks && index % 2 === 1;
    const alternate = alternates ? nemesis.drawAlternate?.(draws) : undefined;
    const fields = {
      ...(alternate ?? nemesis.draw(draws, options.nodes, tolerance, options.stubs)),
      ...markMayMiss(nemesis, tolerance),
    };
    return {
      kind: nemesis.kind ?? nemesis.name,
      window,
      // The first comes for certain: a run without faults shows nothing.
      fields: index === 0 ? fields : inWait(fields, random.fork(`moment ${index}`), options),
    };
  });
}

/** The same fault, or one that lies in wait for a moment. */
function inWait(
  fields: FaultFields,
  random: Random,
  { intensity, moments = [] }: PlanOptions,
): Drawn['fields'] {
  const { momentPercent = 0 } = intensity ?? {};
  if (moments.length === 0 || !random.chance(momentPercent, 100)) return fields;
  return inWaitFor(moments, fields, random);
}

/**
 * A fault that waits for one of these moments. Most often it then hits the node at which that
 * comes, if it hits nodes.
 */
function inWaitFor<Fault extends FaultFields>(
  moments: readonly string[],
  fields: Fault,
  random: Random,
): Fault & { readonly moment: string } {
  const moment = random.pick(moments);
  const isThere = fields.targets !== undefined && random.chance(2, 3);
  return isThere ? { ...fields, moment, targets: { select: 'there' } } : { ...fields, moment };
}

/** Leaves out the faults that would begin while `limit` others are on. */
function atOnce(drawn: readonly Drawn[], limit: number | null): readonly Drawn[] {
  if (limit === null) return drawn;
  const kept: Drawn[] = [];
  let active: Drawn[] = [];
  for (const fault of drawn) {
    active = active.filter(({ window }) => window.until > fault.window.at);
    if (active.length >= limit) continue;
    active.push(fault);
    kept.push(fault);
  }
  return kept;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
