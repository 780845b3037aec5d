// How a disk misbehaves, as data and in words, and what systems must bear of it.

import { formatDuration } from '../../src/base/duration.ts';
import { unreachable } from '../../src/base/errors.ts';
import type { DiskAsk } from '../../src/faults/vocabulary/asks.ts';
import type { Need } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { DiskDamage } from '../../src/runtime/abilities/disks.ts';
import type { DiskTolerance } from '../../src/runtime/types.ts';

/** For as long as the fault lasts, or (damage) from its injection on. */
export type DiskTrouble = Behaviour & {
  /** Glob patterns of the affected files; servers only. */
  readonly files?: readonly string[];
};

type Behaviour =
  /** Every sync takes so much longer. With `mayExit`, a node may exit because of that. */
  | { readonly type: 'slow'; readonly syncDelayMs: number; readonly mayExit?: boolean }
  /** Of every 100 syncs so many reject. With `dropsPages`, no later sync writes their data. */
  | ({
      readonly type: 'failing';
      readonly percent: number;
      readonly dropsPages?: boolean;
    } & Damaging)
  /** This percentage of reads, or of writes, fails with EIO. */
  | { readonly type: 'read-error' | 'write-error'; readonly percent: number }
  /** A file returns to an older state. */
  | ({ readonly type: 'restore' } & Damaging)
  /** Every sync rejects: nothing more fits. */
  | { readonly type: 'full' }
  /** Of every 100 syncs so many report success and keep nothing: a crash finds it out. */
  | ({ readonly type: 'lying'; readonly percent: number } & Damaging)
  /** One bit of synced data flips. */
  | ({ readonly type: 'bit-flip' } & Damaging)
  /** Some of the end of a synced file is gone. */
  | ({ readonly type: 'truncate' } & Damaging)
  /** The node is killed, and restarts on a new disk. */
  | ({ readonly type: 'wipe' } & Damaging);

interface Damaging {
  /**
   * Hits whichever nodes are targeted, though one of them may hold the last good copy of something.
   */
  readonly lastCopy?: boolean;
}

/** The part of a trouble that decides which tolerance it requires. */
export interface Variant {
  readonly type: DiskTrouble['type'];
  readonly dropsPages?: boolean;
}

/** Whether a system of so many nodes, with this tolerance, must bear it. */
export function isBearable(
  variant: Variant,
  nodes: readonly NodeId[],
  { damaged, forgotten, onlyCopies }: DiskTolerance,
): boolean {
  // A minority of one or two nodes is no node.
  const canSpare = nodes.length - (onlyCopies?.(nodes).length ?? 0) > 2;
  if (variant.type === 'bit-flip') return canSpare && damaged === 'minority';
  return !forgets(variant) || (canSpare && forgotten === 'minority');
}

function forgets({ type, dropsPages }: Variant): boolean {
  return ['lying', 'truncate', 'restore', 'wipe'].includes(type) || dropsPages === true;
}

export function needsOfTrouble(trouble: DiskTrouble): readonly Need[] {
  if (trouble.type === 'restore') return ['disk-faults', 'file-faults', 'restore-files'];
  if (trouble.type === 'wipe') return ['wipe-disks', 'kill'];
  const needsFiles =
    trouble.files !== undefined ||
    trouble.type === 'read-error' ||
    trouble.type === 'write-error' ||
    (trouble.type === 'failing' && trouble.dropsPages === true);
  return needsFiles ? ['disk-faults', 'file-faults'] : ['disk-faults'];
}

/** Whether a fault costs data that was synced. */
export function damages(
  trouble: DiskTrouble,
): trouble is Extract<DiskTrouble, { lastCopy?: boolean }> {
  return trouble.type === 'bit-flip' || forgets(trouble);
}

/** What is done to the data once; null where the disk goes on misbehaving instead. */
export function damageOf(trouble: DiskTrouble): DiskDamage | null {
  switch (trouble.type) {
    case 'bit-flip':
    case 'truncate':
    case 'restore':
    case 'wipe':
      return trouble;
    default:
      return null;
  }
}

/** What is asked of a disk while the fault is on; null where the damage is done once, and stays. */
export function troubleAsk(trouble: DiskTrouble): Omit<DiskAsk, 'node'> | null {
  switch (trouble.type) {
    case 'slow':
      return { syncDelayMs: trouble.syncDelayMs, ...(trouble.mayExit && { mayExit: true }) };
    case 'failing':
      return {
        syncFailPercent: trouble.percent,
        ...(trouble.dropsPages === true && {
          dropsPages: true,
          lastCopy: trouble.lastCopy === true,
        }),
      };
    case 'read-error':
      return { readFailPercent: trouble.percent };
    case 'write-error':
      return { writeFailPercent: trouble.percent };
    case 'full':
      return { full: true };
    case 'lying': {
      const lastCopy = trouble.lastCopy === true ? { lastCopy: true } : {};
      return { syncLiePercent: trouble.percent, ...lastCopy };
    }
    case 'bit-flip':
    case 'truncate':
    case 'restore':
    case 'wipe':
      return null;
    default:
      return unreachable(trouble);
  }
}

export function troubleText(trouble: DiskTrouble): string {
  switch (trouble.type) {
    case 'slow':
      return `slow by ${formatDuration(trouble.syncDelayMs)} per sync`;
    case 'failing':
      return `failing ${trouble.percent} % of syncs${trouble.dropsPages ? ' and dropping their pages' : ''}`;
    case 'read-error':
      return `failing ${trouble.percent} % of reads`;
    case 'write-error':
      return `failing ${trouble.percent} % of writes`;
    case 'lying':
      return `lying about ${trouble.percent} % of syncs`;
    case 'full':
    case 'bit-flip':
    case 'truncate':
    case 'restore':
    case 'wipe':
      return trouble.type;
    default:
      return unreachable(trouble);
  }
}
