// Relates the acknowledged writes of an anomaly to the unsynced data that a storage fault discarded.
// Ordeal does not know which file held a write, so it states both times and claims no cause.

import { filesOfFault } from '../../../nemeses/index.ts';
import { formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import { fileUnsyncedAt, lastSyncText } from '../../causes/unsynced-file.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { Op } from '../../history/types.ts';
import type { Operation } from '../operations.ts';

const NODES_SHOWN_MAX = 3;
/** Operations that show a loss; a history does not mark which operations write. */
const OBSERVING =
  /^(final-)?(read|get|observe|poll|drain|dequeue|take|receive|inspect|search|watch)\b/;

export interface LostWrite {
  /** When the data was lost, in nanoseconds. */
  readonly time: number;
  readonly text: string;
}

/** One entry for each node that lost data in the first fault that could have lost such a write. */
export function lostWrites(
  operations: readonly Operation[],
  faults: readonly FaultRecord[],
): readonly LostWrite[] {
  const completed = operations.filter(({ completion }) => completion?.type === 'ok');
  const writes = completed.filter(({ invoke }) => isWrite(invoke));
  const hasReads = writes.length < completed.length;
  const seenAt = hasReads ? Math.max(...completed.map(endOf)) : Number.POSITIVE_INFINITY;
  for (const fault of faults.toSorted((a, b) => a.injectedAt - b.injectedAt)) {
    const found = lostIn(fault, writes).filter(({ time }) => time <= seenAt);
    if (found.length > 0) return found.slice(0, NODES_SHOWN_MAX);
  }
  return [];
}

function lostIn(fault: FaultRecord, writes: readonly Operation[]): readonly LostWrite[] {
  return filesOfFault(fault).flatMap(({ node, model, losses }) =>
    losses.flatMap(({ time, files }) => {
      const write = writes.findLast(
        (each) => each.invoke.time <= time && endOf(each) <= fault.healedAt,
      );
      if (write === undefined) return [];
      const file = fileUnsyncedAt(files, endOf(write));
      if (file === undefined) return [];
      const { path, bytes } = file;
      const acknowledged = `the write #${write.invoke.index} was acknowledged at ${formatMoment(endOf(write))}`;
      const lost = `lost ${count(bytes, 'byte')} at ${formatMoment(time)} (${fault.id}, crash model ${model})`;
      return {
        time,
        text: `${acknowledged}; ${path} on ${node} was ${lastSyncText(file)}, and ${lost}`,
      };
    }),
  );
}

function endOf({ invoke, completion }: Operation): number {
  return (completion ?? invoke).time;
}

function isWrite({ f, value }: Op): boolean {
  if (f !== 'txn' || !Array.isArray(value)) return !OBSERVING.test(f);
  return value.some((step) => Array.isArray(step) && step[0] !== 'r');
}
