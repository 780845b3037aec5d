// Records a long observation of a business rule as its changes since the previous one. A client
// cannot do this, because it does not know whether its result arrived in time to be recorded.

import { OBSERVE, OBSERVE_FINAL, OBSERVE_PROGRESS } from '../../../checkers/rules/rule.ts';
import type { Workload } from '../../../workloads/workload.ts';
import type { Json } from '../../base/json.ts';
import type { Recorder, Unplaced } from '../../history/recorder.ts';
import { changesBetween, type StoredChanges, savesSpace } from '../../history/row-changes.ts';
import type { Op } from '../../history/types.ts';

/** The returned events keep all rows, because a generator may not have seen the earlier ones. */
export function compactingObservations(
  recorder: Recorder,
  { operations }: Pick<Workload, 'operations'>,
): Recorder {
  // A custom workload may also have an operation named `observe`.
  if (!(OBSERVE_PROGRESS in operations)) return recorder;
  const latest = new Map<string | undefined, Op>();
  const gather = (event: Unplaced): Op => {
    const { type, f, key, value } = event;
    if (type !== 'ok' || (f !== OBSERVE && f !== OBSERVE_FINAL)) return recorder.gather(event);
    const rows = value as readonly Json[];
    const previous = latest.get(key);
    const stored = f === OBSERVE && previous !== undefined ? compacted(previous, rows) : rows;
    const op = { ...recorder.gather({ ...event, value: stored }), value: rows };
    latest.set(key, op);
    return op;
  };
  return {
    get history() {
      return recorder.history;
    },
    record(event) {
      const op = gather(event);
      recorder.handOver();
      return op;
    },
    gather,
    handOver: () => recorder.handOver(),
    close: () => recorder.close(),
  };
}

function compacted({ index, value }: Op, rows: readonly Json[]): StoredChanges | readonly Json[] {
  const changes = changesBetween(value as readonly Json[], rows);
  return savesSpace(changes, rows.length) ? { rows: rows.length, since: index, ...changes } : rows;
}
